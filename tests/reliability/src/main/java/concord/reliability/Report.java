package concord.reliability;

import concord.reliability.client.Tally;
import concord.reliability.fault.FaultKind;
import concord.reliability.fault.Journal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Prints events and anomalies as they occur, and a summary at the end.
final class Report implements Journal {

    private final long start = System.nanoTime();
    private final Tally tally = new Tally();
    private final Map<String, Integer> faults = new TreeMap<>();
    private final Map<String, Integer> memberChanges = new TreeMap<>();
    private final List<String> anomalies = new ArrayList<>();
    private final List<Long> recoveries = new ArrayList<>();
    private final Map<String, Integer> others = new TreeMap<>();
    private final Map<String, Long> longestMillis = new TreeMap<>();
    private int periods;
    private long checkedCalls;
    private int stateComparisons;

    /// Counts calls.
    Tally tally() {
        return tally;
    }

    @Override
    public void event(String text) {
        IO.println("%7.1f s  %s".formatted((System.nanoTime() - start) / 1e9, text));
    }

    @Override
    public synchronized void fault(FaultKind kind) {
        faults.merge(kind.toString(), 1, Integer::sum);
    }

    @Override
    public synchronized void memberChange(String outcome) {
        memberChanges.merge(outcome, 1, Integer::sum);
    }

    @Override
    public synchronized void anomaly(String text) {
        anomalies.add(text);
        event("ANOMALY " + text);
    }

    @Override
    public synchronized void note(String what) {
        others.merge(what, 1, Integer::sum);
    }

    /// Keeps the longest of the times with this name.
    void longest(String name, Duration time) {
        longestMillis.merge(name, time.toMillis(), Math::max);
    }

    void recovered(Duration time) {
        recoveries.add(time.toMillis());
    }

    void period(int calls) {
        periods++;
        checkedCalls += calls;
    }

    void statesCompared() {
        stateComparisons++;
    }

    /// Whether no anomaly was found.
    synchronized boolean isClean() {
        return anomalies.isEmpty();
    }

    private long count(String calls) {
        return tally.counts().getOrDefault(calls, 0L);
    }

    private String describe(Plan plan) {
        if (plan.applications().isPresent()) {
            return "applications";
        }
        String cluster = plan.autopilot().isPresent() ? "autopilot" : plan.members() + " members";
        return cluster + ", " + periods + " periods";
    }

    /// Prints the summary.
    void printSummary(Plan plan) {
        StringBuilder text = new StringBuilder();
        text.append(
                "%nseed %d, %s, %d s%n"
                        .formatted(
                                plan.seed(),
                                describe(plan),
                                (System.nanoTime() - start) / 1_000_000_000));
        section(text, "calls", tally.counts());
        section(text, "faults", faults);
        section(text, "member changes", memberChanges);
        others.forEach((name, count) -> text.append("%-42s %,9d%n".formatted(name, count)));
        longestMillis.forEach(
                (name, millis) -> text.append("longest %-34s %,9d ms%n".formatted(name, millis)));
        if (plan.applications().isEmpty()) {
            text.append(
                    "lock grants %,d, leader terms %,d%n"
                            .formatted(
                                    count("lock granted") + count("reentrant lock granted"),
                                    count("leader granted")));
            text.append(
                    "calls checked %,d, states compared %,d%n"
                            .formatted(checkedCalls, stateComparisons));
        }
        List<Long> sorted = recoveries.stream().sorted().toList();
        if (!sorted.isEmpty()) {
            text.append(
                    "once open, all served after %,d ms (median), %,d ms (longest)%n"
                            .formatted(sorted.get(sorted.size() / 2), sorted.getLast()));
        }
        text.append("anomalies %,d%n".formatted(anomalies.size()));
        IO.print(text);
    }

    private static void section(
            StringBuilder text, String title, Map<String, ? extends Number> counts) {
        if (!counts.isEmpty()) {
            text.append(title).append('\n');
            counts.forEach((name, count) -> text.append("  %-32s %,9d%n".formatted(name, count)));
        }
    }
}
