package concord.raft;

import concord.core.ConcordException;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.raft.Admission.Refused;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Keeps the disk from becoming full, so that a full disk is an answer and not an accident.
///
/// Old log goes first: a snapshot takes its place while there is still room for one. Then writes
/// are refused as [DiskRoom] says, and accepted again when there is room.
final class DiskGuard {

    /// Less log is not worth a snapshot: it is cut by whole files.
    private static final long MIN_LOG_BYTES = 8L << 20;

    /// While the disk is full the data may become less, and only a snapshot shows it. They are so
    /// far apart at least, and ten times as far as one takes.
    private static final long TRY_EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Path directory;
    private final DiskRoom room;
    private final PendingRoom pending;
    private final Snapshots snapshots;
    private final LogMachine machine;
    private final Observer observer;
    private long nextTry = System.nanoTime();
    private volatile @Nullable Refused refused;

    DiskGuard(
            Path directory,
            DiskRoom room,
            PendingRoom pending,
            Snapshots snapshots,
            LogMachine machine,
            Observer observer) {
        this.directory = directory;
        this.room = room;
        this.pending = pending;
        this.snapshots = snapshots;
        this.machine = machine;
        this.observer = observer;
    }

    boolean isFull() {
        return refused != null;
    }

    String message() {
        return "the disk of data.dir "
                + directory
                + " has less than "
                + room.reserveBytes()
                + " bytes free (limits.disk-reserve). Nothing was written; free some disk space"
                + " or delete keys, and writes will be accepted again";
    }

    /// Looks at the disk. Called in short intervals by one thread.
    void check() throws IOException {
        long usable = room.usableBytes();
        if (makeRoom(usable)) {
            return;
        }
        @Nullable Refused before = refused;
        @Nullable Refused now = refusedAt(usable);
        if (now == before) {
            return;
        }
        if (now == null) {
            pending.resume(Admission.Guard.DISK);
            refused = null; // who sees that there is room is accepted
            observer.on(new Event.DiskFreed(directory, usable));
            return;
        }
        pending.pause(Admission.Guard.DISK, now, () -> new ConcordException.Unavailable(message()));
        refused = now; // who sees that it is full is refused
        if (before == null) {
            observer.on(new Event.DiskFull(directory, usable, room.reserveBytes()));
        }
    }

    private @Nullable Refused refusedAt(long usable) {
        if (usable < room.reserveBytes() / 2) {
            return Refused.ALL;
        }
        // A snapshot that is being written is about to make room.
        boolean isFull = usable < room.reserveBytes() && (isFull() || !snapshots.isWriting());
        return isFull ? Refused.GROWTH : null;
    }

    /// Has a snapshot made before there is no room for one, if the log that it replaces is worth
    /// it.
    ///
    /// @return whether that is under way, and may suffice
    private boolean makeRoom(long usable) {
        long log = snapshots.logBytes();
        long next = Math.max(log, snapshots.lastBytes());
        long reserve = room.reserveBytes();
        boolean isTime =
                usable - next < reserve - reserve / 4 && log > Math.max(MIN_LOG_BYTES, next / 4);
        boolean mayHelp = usable < reserve && log > 0 && System.nanoTime() - nextTry >= 0;
        if (isTime || mayHelp) {
            machine.makeSnapshot();
            nextTry = System.nanoTime() + Math.max(TRY_EVERY_NANOS, 10 * snapshots.lastNanos());
            return usable >= reserve / 2;
        }
        return false;
    }
}
