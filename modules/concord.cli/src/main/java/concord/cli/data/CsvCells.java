package concord.cli.data;

import com.fasterxml.jackson.dataformat.csv.CsvFactory;
import com.fasterxml.jackson.dataformat.csv.CsvGenerator;
import com.fasterxml.jackson.dataformat.csv.CsvSchema;
import concord.cli.keys.ValueArgument;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Value;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Converts between entries and CSV cells. As with `put`, a value is JSON or else a string.
///
/// Text that a spreadsheet would evaluate as a formula is prefixed with `'`, which import removes.
final class CsvCells {

    static final List<String> COLUMNS =
            List.of("key", "value", "expires_at", "encoding", "key_encoding", "lease");

    private static final Pattern FORMULA = Pattern.compile("'*[=+\\-@\\t\\r].*", Pattern.DOTALL);
    private static final Pattern BOOLEAN = Pattern.compile("true|false", Pattern.CASE_INSENSITIVE);
    private static final String BASE64 = "base64";
    private static final String TEXT = "text";

    private CsvCells() {}

    /// Formats an entry as a CSV row, without a line terminator.
    ///
    /// @param rawAsText whether raw values that are text get the encoding `text`
    static String row(Entry entry, boolean rawAsText) throws IOException {
        Key key = entry.key();
        Value value = entry.value();
        Optional<String> text = rawAsText ? value.rawText().map(CsvCells::shown) : Optional.empty();
        return row(
                List.of(
                        key.text()
                                .map(CsvCells::shown)
                                .orElseGet(() -> Base64.getEncoder().encodeToString(key.bytes())),
                        value.isJson()
                                ? of(value)
                                : text.orElseGet(
                                        () -> Base64.getEncoder().encodeToString(value.bytes())),
                        entry.expiresAt().map(Object::toString).orElse(""),
                        value.isJson() ? "" : text.isPresent() ? TEXT : BASE64,
                        key.text().isPresent() ? "" : BASE64,
                        entry.lease().isPresent() ? Long.toString(entry.lease().getAsLong()) : ""));
    }

    /// Formats cells as a CSV row, without a line terminator.
    static String row(List<String> cells) throws IOException {
        StringWriter line = new StringWriter();
        try (CsvGenerator csv = new CsvFactory().createGenerator(line)) {
            csv.setSchema(CsvSchema.emptySchema().withLineSeparator(""));
            csv.writeStartArray();
            for (String cell : cells) {
                csv.writeString(cell);
            }
            csv.writeEndArray();
        }
        return line.toString();
    }

    /// Formats a JSON value as a cell.
    static String of(Value json) {
        if (json.json().isTextual()) {
            String text = shown(json.json().textValue());
            return value(text).equals(json) ? text : json.toString();
        }
        return json.toString();
    }

    /// Parses a cell as a value. Spreadsheets save `true` as `TRUE`, so its case does not matter.
    static Value value(String cell) {
        if (BOOLEAN.matcher(cell).matches()) {
            return Value.json(cell.toLowerCase(Locale.ROOT));
        }
        return isShown(cell) ? Value.of(text(cell)) : ValueArgument.jsonOrText(cell);
    }

    /// Rewrites a row with the encoding `text` to base64, the only encoding of JSON.
    static void textToBase64(Map<String, String> cells) {
        if (cells.replace("encoding", TEXT, BASE64)) {
            cells.computeIfPresent(
                    "value",
                    (_, cell) ->
                            Base64.getEncoder()
                                    .encodeToString(text(cell).getBytes(StandardCharsets.UTF_8)));
        }
    }

    /// Returns the unescaped text of a cell.
    static String text(String cell) {
        return isShown(cell) ? cell.substring(1) : cell;
    }

    private static boolean isShown(String cell) {
        return cell.startsWith("'") && FORMULA.matcher(cell).matches();
    }

    private static String shown(String text) {
        return FORMULA.matcher(text).matches() ? "'" + text : text;
    }
}
