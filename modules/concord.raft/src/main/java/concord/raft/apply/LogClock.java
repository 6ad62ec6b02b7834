package concord.raft.apply;

import concord.core.spi.Surroundings;
import java.util.concurrent.TimeUnit;

/// Log time: the clock by which keys and leases expire.
///
/// It follows the monotonic clock, so that neither a wall clock jump nor a new leader whose clock
/// is hours off changes a TTL. Every member tracks the offset between its monotonic clock and the
/// leader's log time, and continues from there when elected. A member elected before it has heard
/// from any leader asks the others, and falls back to its wall clock only if none of them knows. On
/// the leader, log time slews towards the wall clock by at most 0.1 % of elapsed time.
///
/// Log time never goes back.
public final class LogClock {

    /// Elapsed milliseconds per millisecond of correction towards the wall clock.
    private static final long SLEW = 1_000;

    private final Surroundings surroundings;

    /// Log time minus monotonic time, in ms; valid only when `known`.
    private long offset;

    private boolean known;
    private long newest;
    private long slewedAt;

    public LogClock(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    private long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(surroundings.nanoTime());
    }

    /// This member's estimate of the current log time.
    public synchronized long now() {
        return Math.max(
                newest, known ? offset + monotonicMillis() : surroundings.wallClock().millis());
    }

    /// Whether log time comes from a leader, or from having led, rather than from the wall clock
    /// alone.
    public synchronized boolean isKnown() {
        return known;
    }

    /// Records the time of an applied entry.
    synchronized void applied(long logTimeMillis) {
        newest = Math.max(newest, logTimeMillis);
        if (known) {
            offset = Math.max(offset, logTimeMillis - monotonicMillis());
        }
    }

    /// Adopts the time that the leader has just reported.
    public synchronized void heard(long logTimeMillis) {
        offset = logTimeMillis - monotonicMillis();
        known = true;
    }

    /// Adopts the time that another member has just reported, unless log time is already known.
    public synchronized void told(long logTimeMillis) {
        if (!known) {
            heard(logTimeMillis);
        }
    }

    /// On the leader: the timestamp for a new entry.
    public synchronized long stamp() {
        if (!known) {
            lead();
        }
        slew(monotonicMillis());
        newest = now();
        return newest;
    }

    private void slew(long monotonic) {
        long most = (monotonic - slewedAt) / SLEW;
        if (most > 0) {
            long ahead = surroundings.wallClock().millis() - (offset + monotonic);
            offset += Math.clamp(ahead, -most, most);
            slewedAt = monotonic;
        }
    }

    /// Called when this member becomes leader: log time now follows its monotonic clock.
    public synchronized void lead() {
        long monotonic = monotonicMillis();
        if (!known) {
            offset = now() - monotonic;
            known = true;
        }
        slewedAt = monotonic;
    }
}
