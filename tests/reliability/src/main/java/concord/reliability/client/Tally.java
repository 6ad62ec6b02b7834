package concord.reliability.client;

import concord.reliability.world.Machine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;

/// Counts calls by kind and outcome, and collects unexpected errors.
public final class Tally {

    private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();
    private final Queue<String> unexpected = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();

    void count(String kind, String outcome) {
        counts.computeIfAbsent(kind + " " + outcome, _ -> new LongAdder()).increment();
    }

    /// Records an error. Faults may cause unavailability, but never an internal error.
    void refused(String kind, String code, String message) {
        count(kind, code.toLowerCase(Locale.ROOT));
        switch (code) {
            case "CLUSTER_UNAVAILABLE", "TIMEOUT", "OVERLOADED" -> {}
            default -> unexpected(kind + " was answered with " + code + ": " + message);
        }
    }

    /// Records an error that no fault excuses.
    void unexpected(String text) {
        unexpected.add(text);
    }

    /// Records a call that failed, unless its member was told to end. Only a fault excuses it.
    void failed(Machine at, String kind, Object why) {
        if (!at.isExpectedToEnd()) {
            failures.add("%s at %s, %s: %s".formatted(kind, at.name(), Instant.now(), why));
        }
    }

    /// Returns the counts by kind and outcome.
    public Map<String, Long> counts() {
        Map<String, Long> all = new TreeMap<>();
        counts.forEach((name, count) -> all.put(name, count.sum()));
        return all;
    }

    /// Returns and clears the unexpected errors.
    public List<String> takeUnexpected() {
        return take(unexpected);
    }

    /// Returns and clears the calls that failed at running members.
    public List<String> takeFailures() {
        return take(failures);
    }

    private static List<String> take(Queue<String> queue) {
        List<String> all = new ArrayList<>();
        for (String one = queue.poll(); one != null; one = queue.poll()) {
            all.add(one);
        }
        return all;
    }
}
