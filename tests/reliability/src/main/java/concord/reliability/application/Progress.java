package concord.reliability.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/// The rule for applications: each step of their work succeeds within [#LIMIT], during a fault too.
///
/// A *stall* is the time from the first attempt at a step to its success. A step that has not yet
/// succeeded counts with its age, so work that hangs cannot hide.
final class Progress {

    /// The longest stall that is allowed.
    static final Duration LIMIT = Duration.ofSeconds(10);

    /// What one work of one application did in some time.
    ///
    /// @param steps the number of steps that succeeded
    /// @param failures the number of attempts that threw
    /// @param failure the last of those exceptions, or the empty string
    record Stall(
            Way way, String work, Duration longest, long steps, long failures, String failure) {

        /// Whether it breaks the rule. Work that did nothing has shown no progress.
        boolean isViolation() {
            return steps == 0 || longest.compareTo(LIMIT) > 0;
        }

        @Override
        public String toString() {
            return "%s: %,d ms, %d steps".formatted(work, longest.toMillis(), steps)
                    + (failures == 0
                            ? ""
                            : ", %d exceptions, last %s".formatted(failures, failure));
        }
    }

    /// Measures the steps of one work, which follow each other.
    final class Meter {
        private final Way way;
        private final String work;
        private boolean isPending;
        private long begun;
        private long longestNanos;
        private long steps;
        private long failures;
        private String failure = "";

        private Meter(Way way, String work) {
            this.way = way;
            this.work = work;
        }

        synchronized void begin() {
            isPending = true;
            begun = clock.getAsLong();
        }

        synchronized void failed(RuntimeException why) {
            failures++;
            failure = why.getClass().getSimpleName() + ": " + why.getMessage();
        }

        synchronized void succeeded() {
            longestNanos = Math.max(longestNanos, ageNanos());
            isPending = false;
            steps++;
        }

        private long ageNanos() {
            return isPending ? clock.getAsLong() - begun : 0;
        }

        private synchronized boolean isPast(long time, Duration patience) {
            return (steps > 0 && (!isPending || begun - time > 0))
                    || ageNanos() > patience.toNanos();
        }

        private synchronized Stall take() {
            Duration longest = Duration.ofNanos(Math.max(longestNanos, ageNanos()));
            Stall stall = new Stall(way, work, longest, steps, failures, failure);
            longestNanos = 0;
            steps = 0;
            failures = 0;
            failure = "";
            return stall;
        }
    }

    private final LongSupplier clock;
    private final List<Meter> meters = new ArrayList<>();

    /// @param clock gives nanoseconds
    Progress(LongSupplier clock) {
        this.clock = clock;
    }

    /// Adds a work.
    Meter meter(Way way, String work) {
        Meter meter = new Meter(way, work);
        meters.add(meter);
        return meter;
    }

    /// Whether each work has made a step, and finished any that it began by the given time, or has
    /// used up the patience.
    boolean isPast(long time, Duration patience) {
        return meters.stream().allMatch(it -> it.isPast(time, patience));
    }

    /// Returns what each work has done since the last call.
    List<Stall> take() {
        return meters.stream().map(Meter::take).toList();
    }
}
