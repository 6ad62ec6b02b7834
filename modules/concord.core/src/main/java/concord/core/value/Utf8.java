package concord.core.value;

import concord.core.ConcordException;
import java.nio.charset.StandardCharsets;

/// Encodes text without loss. `String.getBytes` writes an unpaired surrogate as `?`, so that two
/// strings would become one, and a command would differ from its bytes.
public final class Utf8 {

    private Utf8() {}

    /// Encodes a string.
    ///
    /// @param what the name of the text, for the message
    /// @throws ConcordException.InvalidRequest if the text has an unpaired surrogate
    public static byte[] of(String what, String text) {
        for (int i = 0; i < text.length(); ) {
            int point = text.codePointAt(i);
            if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
                throw new ConcordException.InvalidRequest(
                        what
                                + " has an unpaired surrogate at index "
                                + i
                                + ", which is not valid Unicode. Was it cut within a character?");
            }
            i += Character.charCount(point);
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
