package concord.raft;

import concord.core.ConcordException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Whether the heap holds the data that a start reads. When it does not, the start ends with what
/// they need, before the JVM ends the process and a supervisor begins anew what cannot succeed.
final class StartRoom {

    /// With less left a member that reads its data does not come to its end, nor serve them.
    private static final int EXHAUSTED_PERCENT = 90;

    private static final long MIB = 1 << 20;

    private final long maxBytes;
    private final LongSupplier used;
    private final BooleanSupplier collect;
    private final long exhausted;
    private volatile long lookAt;

    StartRoom() {
        this(HeapUse.maxBytes(), StartRoom::usedBytes, StartRoom::collectGarbage);
    }

    /// @param used how many bytes are in use, garbage included
    /// @param collect takes the garbage away, or says that it cannot
    StartRoom(long maxBytes, LongSupplier used, BooleanSupplier collect) {
        this.maxBytes = maxBytes;
        this.used = used;
        this.collect = collect;
        this.exhausted = maxBytes / 100 * EXHAUSTED_PERCENT;
        this.lookAt = exhausted;
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static boolean collectGarbage() {
        long before = collections();
        System.gc();
        return collections() > before; // an option of the JVM may forbid it
    }

    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                .sum();
    }

    /// Goes on only if there is room.
    ///
    /// @param loaded how much of the data is in memory, from 0 to 1
    /// @throws ConcordException.OpenFailed caused by an [OutOfMemoryError]
    void require(double loaded) {
        if (used.getAsLong() <= lookAt || !collect.getAsBoolean()) {
            return;
        }
        long left = used.getAsLong();
        if (left > exhausted) {
            long needed = Math.max(maxBytes, (long) (left / Math.max(loaded, 0.01))) / MIB;
            throw new ConcordException.OpenFailed(
                    "the data does not fit in the heap: it needs about "
                            + needed
                            + " MiB, and the heap has "
                            + maxBytes / MIB
                            + " MiB. Nothing is lost; start with more heap, such as"
                            + " CONCORD_JAVA_OPTS=-Xmx"
                            + 2 * needed
                            + "m",
                    new OutOfMemoryError("the data does not fit in the heap"));
        }
        lookAt = Math.max(exhausted, left + maxBytes / 50); // not for each byte that comes
    }
}
