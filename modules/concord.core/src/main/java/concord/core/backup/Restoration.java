package concord.core.backup;

import concord.core.ConcordException;
import concord.core.command.Reply;
import concord.core.command.RestoreCommand;
import concord.core.store.Calls;
import concord.core.value.StoredValue;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/// Replicates a backup through the log in chunks; a final entry replaces the state. Only one chunk
/// is in flight at a time, so other writes can interleave.
final class Restoration {

    /// Small enough to hold other writes up for a few milliseconds only.
    private static final int PIECE_BYTES = 1 << 18;

    private static final int LEVEL = 1;

    /// Matches the time after which members discard an abandoned restore.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /// The last entry builds the whole state, on every member.
    private static final Duration COMMIT_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration ABORT_TIMEOUT = Duration.ofSeconds(1);

    private final Calls calls;
    private final long size;
    private final long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);

    /// @param size the file size
    Restoration(Calls calls, long size) {
        this.calls = calls;
        this.size = size;
    }

    /// Restores a file that was checked before.
    ///
    /// @param check runs before each later step, while no other restore can, and aborts by
    ///   throwing. It may return a revision that the store must still have at the end
    Reply.Counted run(InputStream file, Supplier<OptionalLong> check) throws IOException {
        Reply begun = calls.write(new RestoreCommand.Begin(id, size), reply -> reply, TIMEOUT);
        if (!(begun instanceof Reply.Done)) {
            throw new ConcordException.Internal(
                    "unexpected reply to the start of a restore: " + begun, null);
        }
        try {
            for (long offset = 0; offset < size; ) {
                var _ = check.get();
                byte[] piece = file.readNBytes(PIECE_BYTES);
                if (piece.length == 0) {
                    throw new ConcordException.InvalidRequest(
                            "the backup was truncated while it was being read; nothing was"
                                    + " changed");
                }
                calls.write(
                        new RestoreCommand.Append(
                                id, offset, StoredValue.raw(piece).deflatedSelectively(LEVEL)),
                        reply -> reply,
                        TIMEOUT);
                offset += piece.length;
            }
            return calls.write(
                    new RestoreCommand.Commit(id, check.get()),
                    reply -> (Reply.Counted) reply,
                    COMMIT_TIMEOUT);
        } catch (Throwable e) {
            abort(e);
            throw e;
        }
    }

    /// Asks the members to discard the chunks now, on a best-effort basis.
    private void abort(Throwable why) {
        boolean interrupted = Thread.interrupted(); // send the abort even if interrupted
        try {
            calls.write(new RestoreCommand.Abort(id), reply -> reply, ABORT_TIMEOUT);
        } catch (RuntimeException e) {
            why.addSuppressed(e); // the chunks will expire
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
