package concord.telemetry.metrics;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;

/// An exact counter for operations of about 100 ns, where a 10 ns atomic increment is too costly.
/// Each platform thread has its own single-writer cell. Virtual threads, which can number a million
/// and are rarely as latency-sensitive, share a [StripedCounter].
final class ReadCounter {

    /// Pads each cell to avoid false sharing.
    private static final int LENGTH = 32;

    private static final int AT = 16;

    /// The count of one thread.
    private record Cell(Thread thread, AtomicLongArray number) {}

    private final ThreadLocal<AtomicLongArray> own = ThreadLocal.withInitial(this::register);
    private final StripedCounter shared = new StripedCounter();
    private final List<Cell> cells = new ArrayList<>();

    /// The total of terminated threads.
    private long left;

    /// Increments the counter.
    ///
    /// @return the previous value of this thread's cell or stripe
    long next() {
        if (Thread.currentThread().isVirtual()) {
            return shared.next();
        }
        AtomicLongArray number = own.get();
        long before = number.getPlain(AT);
        number.setOpaque(AT, before + 1);
        return before;
    }

    private synchronized AtomicLongArray register() {
        AtomicLongArray number = new AtomicLongArray(LENGTH);
        forgetTheDead();
        cells.add(new Cell(Thread.currentThread(), number));
        return number;
    }

    private void forgetTheDead() {
        cells.removeIf(cell -> {
            boolean ended = !cell.thread().isAlive();
            if (ended) {
                left += cell.number().get(AT);
            }
            return ended;
        });
    }

    synchronized long sum() {
        forgetTheDead();
        long sum = left + shared.sum();
        for (Cell cell : cells) {
            sum += cell.number().getOpaque(AT);
        }
        return sum;
    }
}
