package concord.telemetry.tracing;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// What to add to a reading of the monotonic clock to get the time since the epoch.
///
/// A thread can pause between reading the two clocks, so a measurement only bounds the offset. It
/// starts low and moves no further than those bounds demand, which keeps spans in their order.
final class EpochOffset {

    private final InstantSource wall;
    private final LongSupplier monotonic;
    private final AtomicLong offset = new AtomicLong(Long.MIN_VALUE);

    EpochOffset(InstantSource wall, LongSupplier monotonic) {
        this.wall = wall;
        this.monotonic = monotonic;
    }

    long nanos() {
        long before = monotonic.getAsLong();
        Instant instant = wall.instant();
        long after = monotonic.getAsLong();
        long now = ChronoUnit.NANOS.between(Instant.EPOCH, instant);
        return offset.updateAndGet(known -> Math.min(Math.max(known, now - after), now - before));
    }
}
