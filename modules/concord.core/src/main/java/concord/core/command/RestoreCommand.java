package concord.core.command;

import concord.core.Value;
import java.util.OptionalLong;

/// The steps of a restore. The backup goes through the log in pieces, which every member stages.
/// The last step replaces the whole state with it.
public sealed interface RestoreCommand extends Command {

    /// The most bytes of a file in one step.
    int PIECE_MAX_BYTES = 1 << 20;

    /// Starts a restore.
    ///
    /// @param id a random id, chosen by the proposing member
    /// @param size the size of the file in bytes
    record Begin(long id, long size) implements RestoreCommand {}

    /// Adds a piece of the file. A repeated piece changes nothing.
    ///
    /// @param id of the restore
    /// @param offset of the piece in the file
    /// @param piece its bytes
    record Append(long id, long offset, Value piece) implements RestoreCommand {}

    /// Replaces the state with the file's, or changes nothing.
    ///
    /// @param onlyAt the revision that the store must have, so that no write is overwritten unseen
    record Commit(long id, OptionalLong onlyAt) implements RestoreCommand {

        /// Replaces whatever the store holds.
        public Commit(long id) {
            this(id, OptionalLong.empty());
        }

        @Override
        public int format() {
            return onlyAt.isPresent() ? Codec.WHOLE_FORMAT : 0;
        }
    }

    /// Forgets the pieces.
    record Abort(long id) implements RestoreCommand {}
}
