package concord.core.recipe;

import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Entry;
import concord.core.Put;
import concord.core.Store;
import concord.core.Value;
import java.time.Duration;
import java.util.Optional;

/// A distributed rate limiter with one limit per subject, shared by all processes. A subject that
/// has been idle for a whole period may use its full limit in a burst.
///
/// It implements the generic cell rate algorithm (ITU-T I.371). Each subject has one key with its
/// theoretical arrival time, which is advanced by compare-and-set and expires once that time has
/// passed.
public final class RateLimiter {

    private final Store store;
    private final String prefix;
    private final long perMillis;
    private final double intervalMillis;

    /// Creates a handle to the named limiter.
    ///
    /// @param name the name; its keys are stored under `rates/NAME/`
    /// @param limit the number of permits per period
    /// @param per the period
    /// @throws ConcordException.InvalidRequest if the limit or the period is not positive
    public RateLimiter(Store store, String name, int limit, Duration per) {
        if (limit < 1 || per.toMillis() < 1) {
            throw new ConcordException.InvalidRequest(
                    "the limit is " + limit + " in " + per + "; both must be positive");
        }
        this.store = store;
        this.prefix = "rates/" + name + "/";
        this.perMillis = per.toMillis();
        this.intervalMillis = (double) perMillis / limit;
    }

    /// Acquires a permit for a subject if one is available.
    ///
    /// @return zero on success, otherwise the time to wait before retrying
    public Duration tryAcquire(String subject) {
        // With a slash of its own, a subject could have the key of a limiter with a longer name.
        String key = prefix + subject.replace("%", "%25").replace("/", "%2F");
        while (true) {
            Optional<Entry> entry = store.get(key);
            double now = store.now().toEpochMilli();
            double usedUntil =
                    Math.max(now, entry.map(it -> it.value().as(Double.class)).orElse(now));
            double next = usedUntil + intervalMillis;
            double excess = next - now - perMillis;
            // An excess below one millisecond is rounding error.
            if (excess >= 1) {
                return Duration.ofMillis((long) Math.ceil(excess));
            }
            Condition unchanged =
                    entry.map(it -> Condition.modRevision(it.modRevision()))
                            .orElse(Condition.ABSENT);
            Put put =
                    Put.of(key, Value.of(next))
                            .ttl(Duration.ofMillis((long) Math.ceil(next - now)))
                            .when(unchanged);
            if (store.put(put).done()) {
                return Duration.ZERO;
            }
        }
    }
}
