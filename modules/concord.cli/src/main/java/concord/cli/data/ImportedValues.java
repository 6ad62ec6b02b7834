package concord.cli.data;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/// Splits a file into JSON values, which may be one per line, span lines or form an array.
///
/// If the first value fills exactly one line, the file is read as JSON Lines, so that a malformed
/// value cannot swallow the following ones.
final class ImportedValues implements ImportSource {

    private final InputStream in;
    private boolean isFirst = true;
    private boolean inArray;
    private boolean isClosed;
    private boolean hasLines;
    private long line = 1;
    private long begun = 1;

    /// @param in a stream that supports `mark`
    ImportedValues(InputStream in) {
        this.in = in;
    }

    @Override
    public long line() {
        return begun;
    }

    @Override
    public byte @Nullable [] next() throws IOException, ImportedLine.WrongException {
        int first = read();
        while (isBetween(first)) {
            first = read();
        }
        if (first < 0 && (!inArray || isClosed)) {
            return null;
        }
        begun = line;
        if (first < 0) {
            throw new ImportedLine.WrongException("the file is cut off: its array has no ']'");
        }
        isClosed = false;
        ByteArrayOutputStream value = new ByteArrayOutputStream();
        if (hasLines) {
            restOfLine(first, value);
            return value.toByteArray();
        }
        value(first, value);
        if (isFirst && !inArray && begun == line) {
            hasLines = true;
            restOfLine(read(), value); // trailing text makes the value invalid
        }
        isFirst = false;
        return value.toByteArray();
    }

    /// Whether the byte separates values. This includes the brackets of an enclosing array.
    private boolean isBetween(int b) {
        if (b == '[' && isFirst && !inArray) {
            inArray = true;
            return true;
        }
        isClosed |= b == ']';
        return b == ' '
                || b == '\t'
                || b == '\n'
                || b == '\r'
                || (inArray && (b == ',' || b == ']'));
    }

    private void restOfLine(int first, ByteArrayOutputStream value) throws IOException {
        for (int b = first; b >= 0 && b != '\n' && b != '\r'; b = read()) {
            value.write(b);
        }
    }

    /// Reads to the end of the object, array or scalar that starts here.
    private void value(int first, ByteArrayOutputStream value) throws IOException {
        int depth = 0;
        boolean isText = false;
        for (int b = first; b >= 0; b = read()) {
            value.write(b);
            if (isText) {
                if (b == '\\') {
                    value.write(Math.max(read(), 0));
                }
                isText = b != '"';
            } else if (b == '"') {
                isText = true;
            } else if (b == '{' || b == '[') {
                depth++;
            } else if (b == '}' || b == ']') {
                depth--;
            }
            if (!isText && depth <= 0 && (b == '}' || b == ']' || b == '"' || isEndOfWord())) {
                return;
            }
        }
    }

    /// Whether a number or literal ends here.
    private boolean isEndOfWord() throws IOException {
        in.mark(1);
        int b = in.read();
        in.reset();
        return b < 0 || b <= ' ' || b == ',' || b == ']' || b == '}';
    }

    /// A line ends with LF, CR LF or, from old spreadsheets, CR alone.
    private int read() throws IOException {
        int b = in.read();
        if (b == '\r') {
            in.mark(1);
            if (in.read() == '\n') {
                b = '\n';
            } else {
                in.reset();
            }
        }
        if (b == '\n' || b == '\r') {
            line++;
        }
        return b;
    }
}
