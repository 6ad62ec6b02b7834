package concord.core;

import java.time.Duration;

/// The lifetime of a key: unlimited, limited by a time to live (TTL), or tied to a lease.
public sealed interface Lifetime {

    /// The maximum TTL: 100 years of 365 days.
    Duration LONGEST_TTL = Duration.ofDays(36_500);

    /// The lifetime of a key that never expires.
    Lifetime UNLIMITED = new Unlimited();

    /// Returns a lifetime that ends `ttl` after the write, rounded up to whole milliseconds.
    ///
    /// @throws ConcordException.InvalidRequest if `ttl` is not positive or exceeds [#LONGEST_TTL]
    static Lifetime ttl(Duration ttl) {
        return new Ttl(ttl);
    }

    /// Returns a lifetime tied to the given lease.
    ///
    /// @throws ConcordException.InvalidRequest if `id` is not positive
    static Lifetime lease(long id) {
        if (id < 1) {
            throw new ConcordException.InvalidRequest(
                    "lease is " + id + "; the id of a lease is positive");
        }
        return new Leased(id);
    }

    /// Validates a TTL and rounds it up to whole milliseconds, as the store does.
    ///
    /// @throws ConcordException.InvalidRequest if `ttl` is not positive or exceeds [#LONGEST_TTL]
    static Duration checked(Duration ttl) {
        if (!ttl.isPositive() || ttl.compareTo(LONGEST_TTL) > 0) {
            throw new ConcordException.InvalidRequest(
                    "ttl is "
                            + ttl
                            + "; it must be positive and at most "
                            + LONGEST_TTL.toDays()
                            + " days");
        }
        return Duration.ofMillis(ttl.plusNanos(999_999).toMillis());
    }

    /// The key lives until it is deleted.
    record Unlimited() implements Lifetime {}

    /// The key expires a fixed time after the write.
    ///
    /// @param ttl the time to live, in whole milliseconds
    record Ttl(Duration ttl) implements Lifetime {

        /// Rounds up to whole milliseconds.
        public Ttl {
            ttl = checked(ttl);
        }
    }

    /// The key lives as long as a lease.
    ///
    /// @param id the id of the lease
    record Leased(long id) implements Lifetime {

        /// Rejects the id 0. Only a lease with a chosen id can be negative.
        public Leased {
            if (id == 0) {
                throw new ConcordException.InvalidRequest("lease is 0, which stands for no lease");
            }
        }
    }
}
