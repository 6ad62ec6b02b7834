package concord.cli.doctor;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;

/// The lock that a running member holds on its data directory.
///
/// @param state the state of the lock
/// @param holder the id of the holding process, if known
record DataLock(State state, OptionalLong holder) {

    /// The observed state of the lock.
    enum State {
        FREE,
        HELD,
        /// The lock file is not accessible.
        HIDDEN
    }

    static DataLock of(Path data) {
        Path file = data.resolve("lock");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            return isFree(channel)
                    ? new DataLock(State.FREE, OptionalLong.empty())
                    : new DataLock(State.HELD, holder(file));
        } catch (NoSuchFileException e) {
            return new DataLock(State.FREE, OptionalLong.empty());
        } catch (IOException e) {
            return new DataLock(State.HIDDEN, OptionalLong.empty());
        }
    }

    /// Briefly takes a shared lock, which succeeds only if no member holds the exclusive one.
    private static boolean isFree(FileChannel channel) throws IOException {
        try (FileLock shared = channel.tryLock(0, Long.MAX_VALUE, true)) {
            return shared != null;
        } catch (OverlappingFileLockException e) {
            return false; // held by this very process
        }
    }

    private static OptionalLong holder(Path file) throws IOException {
        String text = Files.readString(file).strip();
        return text.matches("\\d{1,18}")
                ? OptionalLong.of(Long.parseLong(text))
                : OptionalLong.empty();
    }

    boolean isHeld() {
        return state == State.HELD;
    }

    /// Describes the holder, for messages.
    String member() {
        return "the running member"
                + (holder.isPresent() ? " (process " + holder.getAsLong() + ")" : "");
    }
}
