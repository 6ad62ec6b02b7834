package concord.core.query;

import concord.jackson.JsonParser;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/// The strings of a JSON document as UTF-8. They are taken from the document's bytes, because a
/// `String` from the parser takes five times their length on its way.
final class Texts {

    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    /// The length of `\` `u` and four digits.
    private static final int UNICODE_BYTES = 6;

    private Texts() {}

    /// Returns the current string of a parser of `json`.
    static byte[] current(byte[] json, JsonParser parser) throws IOException {
        int start = (int) parser.currentTokenLocation().getByteOffset() + 1;
        boolean isPlain = true;
        int end = start;
        for (; end < json.length && json[end] != '"'; end++) {
            if (json[end] == '\\') {
                isPlain = false;
                end++;
            }
        }
        if (end >= json.length) {
            throw new IOException("a string does not end");
        }
        try {
            return isPlain ? Arrays.copyOfRange(json, start, end) : unescaped(json, start, end);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("a string has a malformed escape", e);
        }
    }

    private static byte[] unescaped(byte[] json, int start, int end) {
        ByteBuffer out = ByteBuffer.allocate(end - start);
        for (int at = start; at < end; ) {
            if (json[at] != '\\') {
                out.put(json[at++]);
            } else if (json[at + 1] != 'u') {
                out.put((byte) ESCAPED.charAt(ESCAPES.indexOf(json[at + 1])));
                at += 2;
            } else {
                StringBuilder run = new StringBuilder(); // may hold surrogate pairs
                for (; json[at] == '\\' && json[at + 1] == 'u'; at += UNICODE_BYTES) {
                    String digits = new String(json, at + 2, 4, StandardCharsets.ISO_8859_1);
                    run.append((char) HexFormat.fromHexDigits(digits));
                }
                out.put(run.toString().getBytes(StandardCharsets.UTF_8));
            }
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /// Finds a substring in linear time (Knuth, Morris and Pratt), unlike `String.contains`.
    static final class Search {
        private final byte[] part;

        /// For each length of a partial match, the length to continue with after a mismatch.
        private final int[] fallback;

        Search(byte[] part) {
            this.part = part;
            this.fallback = new int[part.length + 1];
            for (int i = 1; i < part.length; i++) {
                fallback[i + 1] = extended(fallback[i], part[i]);
            }
        }

        private int extended(int matched, byte next) {
            int length = matched;
            while (length > 0 && part[length] != next) {
                length = fallback[length];
            }
            return part[length] == next ? length + 1 : 0;
        }

        boolean isIn(byte[] text) {
            int matched = 0;
            for (int i = 0; i < text.length && matched < part.length; i++) {
                matched = extended(matched, text[i]);
            }
            return matched == part.length;
        }
    }
}
