package concord.core.machine;

import concord.core.ConcordException;
import concord.core.WriteOutcome;
import concord.core.command.Codec;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.snapshot.SnapshotFormat;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;

/// Encodes the replies that the state keeps for retries.
///
/// A refusal is kept without its message. Members of different releases must have the same bytes,
/// so a message in the state could never be reworded.
final class KeptReplies {

    private KeptReplies() {}

    /// Returns a reply without the message of a refusal.
    static Reply unworded(Reply reply) {
        return reply instanceof Reply.Refused refused
                ? new Reply.Refused(refused.reason(), "")
                : reply;
    }

    static byte[] encode(Reply reply) {
        ByteBuffer encoded = ByteBuffer.allocate(Codec.length(reply));
        Codec.write(encoded, reply);
        return encoded.array();
    }

    /// Returns the reply for a retry.
    static Reply decode(byte[] kept) {
        Reply reply = Codec.readReply(ByteBuffer.wrap(kept));
        return reply instanceof Reply.Refused(Reply.Reason reason, String message)
                        && message.isEmpty()
                ? new Reply.Refused(reason, message(reason))
                : reply;
    }

    /// Returns the exception for a command that has failed.
    ///
    /// A transaction whose idempotency key was executed before, with a result too large to be kept,
    /// is refused as invalid. Once a session has kept that refusal, only its reason is left.
    static ConcordException exception(Command command, Reply.Failure failure) {
        Reply.Reason invalid = Reply.Reason.INVALID_REQUEST;
        if (!isKeyedInSession(command)
                || !failure.equals(new Reply.Refused(invalid, message(invalid)))) {
            return failure.exception();
        }
        return new ConcordException.InvalidRequest(
                        "an earlier attempt was refused, either as invalid or because the transaction"
                                + " of its idempotency key was executed before: read the keys")
                .withOutcome(WriteOutcome.UNKNOWN);
    }

    private static boolean isKeyedInSession(Command command) {
        return command instanceof Command.Permitted permitted
                ? isKeyedInSession(permitted.command())
                : command instanceof Command.Numbered(var ticket, Command.Transact it)
                        && it.txn().idempotencyKey().isPresent();
    }

    private static String message(Reply.Reason reason) {
        return reason == Reply.Reason.RESULT_NOT_KEPT
                ? "an earlier attempt of this write was executed, but its result was too large to be"
                        + " kept: a strong read shows whether it has changed anything"
                : "an earlier attempt of this write was refused ("
                        + reason
                        + "), and nothing was written. To try again, make a new call, with a new"
                        + " idempotency key if it has one";
    }

    static void save(byte[] kept, DataOutput out) throws IOException {
        out.writeInt(kept.length);
        out.write(kept);
    }

    /// Reads what [#save] wrote.
    ///
    /// @throws ConcordException.Damaged if the bytes are not exactly one reply
    static byte[] load(DataInput in) throws IOException {
        byte[] kept = SnapshotFormat.readBytes(in, in.readInt());
        ByteBuffer encoded = ByteBuffer.wrap(kept);
        Codec.readReply(encoded);
        if (encoded.hasRemaining()) {
            throw new ConcordException.Damaged("a kept reply is followed by other bytes");
        }
        return kept;
    }
}
