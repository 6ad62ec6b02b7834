package concord.raft;

import concord.core.ConcordException;
import org.jspecify.annotations.Nullable;

/// Refuses what adds data, and new watches, while the heap is nearly full of what is in use, so
/// that a full heap is an answer and not the end of the process, and accepts them again when there
/// is room.
///
/// What the store may hold has a bound of its own, which is met first: this one is for all else,
/// such as requests, watches, and the application around an embedded member.
final class HeapGuard implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    private static final int FULL_PERCENT = 85;
    private static final int FREE_PERCENT = 75;

    /// How long it waits for a collection that shows room before it asks for one.
    private static final long PATIENCE_NANOS = 10_000_000_000L;

    /// A collection is asked for as seldom as keeps it to a fiftieth of the time.
    private static final int PAUSE_PER_COLLECTION = 50;

    private static final long MIB = 1 << 20;

    private final PendingRoom pending;
    private final HeapUse heap;
    private long askAt;

    /// Why things are refused, or null while there is room.
    private volatile @Nullable String full;

    HeapGuard(PendingRoom pending) {
        this.pending = pending;
        this.heap = new HeapUse(this::collected);
    }

    /// After a collection. Only a full one says that there is no room, and any that there is.
    synchronized void collected(HeapUse.Left left) {
        if (left.full()) {
            askAt =
                    System.nanoTime()
                            + Math.max(
                                    PATIENCE_NANOS,
                                    left.millis() * 1_000_000 * PAUSE_PER_COLLECTION);
        }
        if (full == null && left.full() && left.isAbove(FULL_PERCENT)) {
            String why = message(left.bytes());
            full = why;
            pending.pause(
                    Admission.Guard.HEAP,
                    Admission.Refused.GROWTH,
                    () -> new ConcordException.Overloaded(why));
            LOG.log(System.Logger.Level.WARNING, "Rejecting writes that add data: " + why);
        } else if (full != null && !left.isAbove(FREE_PERCENT)) {
            full = null;
            pending.resume(Admission.Guard.HEAP);
            LOG.log(
                    System.Logger.Level.INFO,
                    "Heap usage has dropped: accepting all writes again.");
        }
    }

    private static String message(long bytes) {
        return "the heap is full: "
                + bytes / MIB
                + " of "
                + HeapUse.maxBytes() / MIB
                + " MiB are in use. Nothing was written or started. Delete unneeded keys"
                + " (deletes are always accepted), close watches, or give the member more heap,"
                + " such as CONCORD_JAVA_OPTS=-Xmx2g";
    }

    /// @throws ConcordException.Overloaded while the heap is full
    void requireRoom() {
        String why = full;
        if (why != null) {
            throw new ConcordException.Overloaded(why);
        }
    }

    /// Called in short intervals by one thread. A member that refuses writes may have too little to
    /// do for a collection to come by itself, and would never learn that there is room.
    void check() {
        boolean ask;
        synchronized (this) {
            ask = full != null && System.nanoTime() - askAt > 0;
        }
        if (ask) {
            System.gc();
        }
    }

    @Override
    public void close() {
        heap.close();
    }
}
