package concord.raft.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// One step of a call between two members.
///
/// @param kind [#MESSAGE], [#ANSWER], [#END], or the [number][PeerCall#number] of the call that it
///   opens, with a [Request] as its body
/// @param call identifies the call on its connection; the caller chooses it
/// @param body not copied
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Frame(byte kind, int call, byte[] body) {

    /// A message of a stream, in either direction.
    public static final byte MESSAGE = -1;

    /// The answer to a question, which ends its call.
    public static final byte ANSWER = -2;

    /// Ends a call from either side. The body is the reason.
    public static final byte END = -3;

    /// The number that no call has.
    public static final int NO_CALL = 0;

    /// The length of the body (4 bytes), the call (4) and the kind (1).
    static final int HEADER_BYTES = 9;

    /// A larger body is sent from its own array.
    private static final int COPIED_BYTES = 16 << 10;

    /// The frame that ends a call.
    public static Frame end(int call, String why) {
        return new Frame(END, call, why.getBytes(StandardCharsets.UTF_8));
    }

    /// The reason in an [#END].
    public String reason() {
        return new String(body, StandardCharsets.UTF_8);
    }

    /// The wire form.
    ByteBuffer[] encoded() {
        boolean isCopied = body.length <= COPIED_BYTES;
        ByteBuffer head =
                ByteBuffer.allocate(HEADER_BYTES + (isCopied ? body.length : 0))
                        .putInt(body.length)
                        .putInt(call)
                        .put(kind);
        return isCopied
                ? new ByteBuffer[] {head.put(body).flip()}
                : new ByteBuffer[] {head.flip(), ByteBuffer.wrap(body)};
    }
}
