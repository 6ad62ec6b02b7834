package concord.web.grpc.frame;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Encodes `grpc-message`: UTF-8, with everything except printable ASCII percent-encoded.
final class PercentEncoded {

    /// Clients fail the whole call if a header block exceeds 8 KiB.
    private static final int LONGEST_BYTES = 2 << 10;

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private PercentEncoded() {}

    static String of(String message) {
        byte[] utf8 = message.getBytes(StandardCharsets.UTF_8);
        StringBuilder encoded = new StringBuilder(utf8.length);
        for (byte it : utf8) {
            if (it >= ' ' && it <= '~' && it != '%') {
                encoded.append((char) it);
            } else {
                encoded.append('%').append(HEX.toHexDigits(it));
            }
            if (encoded.length() > LONGEST_BYTES) {
                return encoded.append("...").toString();
            }
        }
        return encoded.toString();
    }
}
