package concord.raft.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Recognises and refuses a member of 0.3.0 or earlier. Those releases speak gRPC, so their first
/// eight bytes are those of HTTP/2 (RFC 9113, §3.4).
public final class OldRelease {

    private static final String ADVICE = "upgrade every member to 0.4.0 first";

    /// The reason with which such a connection ends.
    static final String REASON =
            "it speaks HTTP/2, like a member of 0.3.0 or earlier, which cannot run beside this release; "
                    + ADVICE;

    private static final long CLIENT_PREFACE =
            ByteBuffer.wrap("PRI * HT".getBytes(StandardCharsets.US_ASCII)).getLong();
    private static final int HEADER_BYTES = 9;
    private static final int SETTINGS = 4;
    private static final int GOAWAY = 7;
    private static final int REFUSED_STREAM = 7;

    private OldRelease() {}

    /// Whether the message of a failed call or connection says that the other side is such a
    /// member.
    public static boolean isCauseOf(String failure) {
        return failure.endsWith(REASON);
    }

    static boolean callsWith(long firstBytes) {
        return firstBytes == CLIENT_PREFACE;
    }

    /// A server begins with a short frame of settings. The mask hides its length.
    static boolean answersWith(long firstBytes) {
        return (firstBytes & 0xffff_00ff_ffff_ffffL) == (long) SETTINGS << Integer.SIZE;
    }

    /// Empty settings, and a GOAWAY frame with the reason as its debug data.
    static ByteBuffer refusal() {
        byte[] text =
                ("this member cannot run beside 0.3.0 or earlier; " + ADVICE)
                        .getBytes(StandardCharsets.US_ASCII);
        int length = 2 * Integer.BYTES + text.length;
        return ByteBuffer.allocate(2 * HEADER_BYTES + length)
                .put(header(SETTINGS, 0))
                .put(header(GOAWAY, length))
                .putInt(0) // no stream was processed
                .putInt(REFUSED_STREAM)
                .put(text)
                .flip();
    }

    private static ByteBuffer header(int type, int length) {
        return ByteBuffer.allocate(HEADER_BYTES).putInt(0, (length << Byte.SIZE) | type);
    }
}
