package concord.simulation;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Prints the outcomes of a run in the order of its seeds, and then the totals.
final class Summary {

    /// A run of this many seeds must reach every [Goal].
    private static final int LONG_RUN_SEEDS = 2_000;

    private final Consumer<Outcome> printer;
    private final Map<Long, Outcome> early = new HashMap<>();
    private final Map<Goal, Integer> reached = new HashMap<>();
    private final Map<String, Integer> unchecked = new TreeMap<>();
    private final long begunNanos = System.nanoTime();
    private long seeds;
    private long failures;
    private long millis;

    Summary(Consumer<Outcome> printer) {
        this.printer = printer;
    }

    /// @param position the number of seeds before this one
    synchronized void add(long position, Outcome outcome) {
        failures += outcome.isClean() ? 0 : 1;
        millis += outcome.millis();
        outcome.reached().forEach(it -> reached.merge(it, 1, Integer::sum));
        outcome.unchecked().forEach(it -> unchecked.merge(it, 1, Integer::sum));
        early.put(position, outcome);
        for (Outcome next = early.remove(seeds); next != null; next = early.remove(++seeds)) {
            printer.accept(next);
        }
    }

    synchronized boolean hasFailures() {
        return failures > 0;
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - begunNanos);
    }

    /// Returns whether the run has passed.
    synchronized boolean finish(PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "%d seeds, %d failed: %.2f virtual hours in %d s.%n",
                seeds,
                failures,
                millis / 3.6e6,
                elapsed().toSeconds());
        if (seeds > 1) {
            for (Goal goal : Goal.all()) {
                out.printf("%7d reached: %s%n", reached.getOrDefault(goal, 0), goal);
            }
        }
        unchecked.forEach((what, count) -> out.printf("%7d not checked: %s%n", count, what));
        boolean isTame = seeds >= LONG_RUN_SEEDS && reached.size() < Goal.all().size();
        if (isTame) {
            out.println(
                    "The run fails, because no seed reached one of the rare states or bounds. Widen the faults, or shrink the bound.");
        }
        return failures == 0 && !isTame;
    }
}
