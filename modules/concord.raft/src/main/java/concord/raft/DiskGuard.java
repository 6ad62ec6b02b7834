package concord.raft;

import concord.core.ConcordException;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.raft.Admission.Refused;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Keeps the disk from filling up, so that low space causes a clean error instead of a crash.
///
/// The log is compacted first, while there is still space for a snapshot. Then writes are rejected
/// at the thresholds of [DiskRoom], and accepted again when space is freed.
final class DiskGuard {

    /// A smaller log is not worth a snapshot, because only whole segments are deleted.
    private static final long MIN_LOG_BYTES = 8L << 20;

    /// Data may shrink while the disk is full, and only a snapshot reclaims the space. Attempts are
    /// at least this far apart, and at least ten times the duration of a snapshot.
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

    /// Checks the free space. Called periodically by one thread.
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
            refused = null; // after resuming, so a caller that sees this status is accepted
            observer.on(new Event.DiskFreed(directory, usable));
            return;
        }
        pending.pause(Admission.Guard.DISK, now, () -> new ConcordException.Unavailable(message()));
        refused = now; // after pausing, so a caller that sees this status is rejected
        if (before == null) {
            observer.on(new Event.DiskFull(directory, usable, room.reserveBytes()));
        }
    }

    private @Nullable Refused refusedAt(long usable) {
        if (usable < room.reserveBytes() / 2) {
            return Refused.ALL;
        }
        // A snapshot in progress is about to free space.
        boolean isFull = usable < room.reserveBytes() && (isFull() || !snapshots.isWriting());
        return isFull ? Refused.GROWTH : null;
    }

    /// Triggers a snapshot while there is still space for one, if it replaces enough log.
    ///
    /// @return whether a snapshot is in progress and may free enough space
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
