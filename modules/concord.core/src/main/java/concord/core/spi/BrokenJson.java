package concord.core.spi;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.Arrays;
import java.util.regex.Pattern;

/// What is said of JSON that cannot be read: the cause, without advice for programmers of the
/// parser.
public final class BrokenJson {

    /// How Jackson writes a second place into a message.
    private static final Pattern SOURCE =
            Pattern.compile("\\[Source: [^;]*; (line: \\d+, column: \\d+)]");

    private static final Pattern ADVICE = Pattern.compile("(, from|: enable) `[^`]*`( to allow)?");
    private static final Pattern NO_NUMBER = Pattern.compile("Non-standard token '([^']+)'.*");

    /// The end of an object or an array, where another part of it should be.
    private static final Pattern END =
            Pattern.compile(
                    "Unexpected character \\('([}\\]])'.*(field name|valid value).*",
                    Pattern.DOTALL);

    private BrokenJson() {}

    /// Why a text is no JSON.
    public static String why(JsonProcessingException e) {
        String message = SOURCE.matcher(e.getOriginalMessage()).replaceAll("$1");
        if (message.contains("Invalid UTF-8")) {
            return "it is not text in UTF-8; save it as UTF-8";
        }
        if (message.contains("ALLOW_COMMENTS") || message.contains("ALLOW_YAML_COMMENTS")) {
            return "JSON has no comments; leave them out";
        }
        if (message.startsWith("Unexpected character ('`'")) {
            return "a Markdown code fence is not JSON; remove the lines with ```";
        }
        var end = END.matcher(message);
        if (end.matches()) {
            return "there is a trailing comma before '" + end.group(1) + "'";
        }
        var number = NO_NUMBER.matcher(message);
        return number.matches()
                ? "JSON has no " + number.group(1) + "; use a string or null instead"
                : ADVICE.matcher(message).replaceAll("");
    }

    /// How many bytes the byte-order mark has with which some editors and shells begin a file.
    public static int markLength(byte[] utf8) {
        return utf8.length >= 3
                        && utf8[0] == (byte) 0xef
                        && utf8[1] == (byte) 0xbb
                        && utf8[2] == (byte) 0xbf
                ? 3
                : 0;
    }

    /// Makes white space of a byte-order mark, so that every other byte keeps its place.
    public static void clearMark(byte[] utf8) {
        Arrays.fill(utf8, 0, markLength(utf8), (byte) ' ');
    }
}
