package concord.simulation.check;

import concord.simulation.Goal;
import concord.simulation.Outcome;
import concord.simulation.kernel.Scheduler;
import concord.simulation.weave.MutantSwitch;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/// What has happened in one simulation, for a person to read, and its verdict.
public final class Timeline {

    private final List<String> lines = new ArrayList<>();
    private final Set<Goal> reached = new HashSet<>();
    private final Set<String> unchecked = new TreeSet<>();
    private String failure = "";
    private long endNanos = Long.MAX_VALUE;
    private boolean hasOneHistory = true;

    /// Adds a line, with the time and the caller's machine.
    public void note(String text) {
        Scheduler scheduler = Scheduler.get();
        long millis = scheduler.now() / 1_000_000;
        lines.add(
                String.format(
                        Locale.ROOT,
                        "%3d.%03d %-4s%s",
                        millis / 1000,
                        millis % 1000,
                        scheduler.process().host(),
                        text));
    }

    public void reach(Goal goal) {
        reached.add(goal);
    }

    /// Records that a check cannot be made in this simulation.
    public void skip(String what) {
        if (unchecked.add(what)) {
            note("not checked: " + what);
        }
    }

    /// Records that the cluster gets a second history, in which the usual invariants do not hold.
    public void fork() {
        hasOneHistory = false;
    }

    /// Leaves the rest out of the simulated time, since no member runs in it.
    public void stopClock() {
        endNanos = Scheduler.get().now();
    }

    /// Ends the simulation with a broken invariant. Only the first one counts.
    public void fail(String invariant) {
        if (hasOneHistory) {
            failInAnyHistory(invariant);
        }
    }

    /// Like [#fail(String)], for an invariant that also holds after a [#fork].
    public void failInAnyHistory(String invariant) {
        if (failure.isEmpty()) {
            failure = invariant;
            note("FAILED: " + invariant);
            Scheduler.get().stop();
        }
    }

    public void fail(String what, Throwable cause) {
        StringWriter stack = new StringWriter();
        cause.printStackTrace(new PrintWriter(stack));
        fail(what + ": " + stack);
    }

    public Outcome outcome(long seed, Scheduler ended) {
        return new Outcome(
                seed,
                ended.trace(),
                Math.min(ended.now(), endNanos) / 1_000_000,
                failure,
                reached,
                unchecked,
                MutantSwitch.reached(),
                lines);
    }
}
