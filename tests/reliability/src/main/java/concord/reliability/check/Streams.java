package concord.reliability.check;

import concord.reliability.check.Recording.Mortal;
import concord.reliability.check.Stream.Change;
import concord.reliability.check.Stream.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Checks that watch streams are ordered, complete, free of duplicates, atomic per revision and
/// identical, regardless of the members used and the number of reconnects.
public final class Streams {

    private static final int SHOWN = 5;

    private final List<Recorded> calls;
    private final Map<String, Entry> last;
    private final List<String> faults = new ArrayList<>();

    private Streams(List<Recorded> calls, Map<String, Entry> last) {
        this.calls = calls;
        this.last = last;
    }

    /// Checks all streams.
    ///
    /// @param streams begins with one that is not compacted
    /// @param mortals the TTL keys, which every stream must include
    /// @param upTo a revision that every stream has reached, unless it is compacted
    /// @param last the final state
    /// @return the violations
    public static List<String> check(
            List<Stream> streams,
            List<Recorded> calls,
            List<Mortal> mortals,
            Map<String, Entry> last,
            long upTo) {
        Streams check = new Streams(calls, last);
        var first = new TreeMap<Long, Map<String, Change>>();
        for (Stream stream : streams) {
            check.faults.addAll(stream.faults());
            check.ordered(stream);
            Map<Long, Map<String, Change>> steps = new TreeMap<>();
            stream.steps().stream()
                    .filter(step -> step.revision() <= upTo)
                    .forEach(step -> steps.put(step.revision(), step.changes()));
            if (stream.name().equals(streams.getFirst().name())) {
                first.putAll(steps);
            } else {
                var expected = first.headMap(stream.completeTo(upTo), true);
                check.same(streams.getFirst().name(), expected, stream.name(), steps);
            }
        }
        check.complete(first);
        check.born(first, mortals);
        check.once(first);
        check.endsWith(first);
        return check.faults.size() <= SHOWN ? check.faults : check.faults.subList(0, SHOWN);
    }

    private void ordered(Stream stream) {
        long before = 0;
        for (Step step : stream.steps()) {
            if (step.revision() <= before) {
                faults.add(
                        stream.name()
                                + " received revision "
                                + step.revision()
                                + " after "
                                + before);
            }
            before = step.revision();
        }
    }

    private void same(
            String one,
            Map<Long, Map<String, Change>> ones,
            String other,
            Map<Long, Map<String, Change>> others) {
        Set<Long> all = new HashSet<>(ones.keySet());
        all.addAll(others.keySet());
        for (long revision : all) {
            Map<String, Change> a = ones.getOrDefault(revision, Map.of());
            Map<String, Change> b = others.getOrDefault(revision, Map.of());
            if (!a.equals(b)) {
                faults.add(
                        "revision %d was received by %s as %s, by %s as %s"
                                .formatted(revision, one, a, other, b));
            }
        }
    }

    /// Each acknowledged write is exactly the content of its revision.
    private void complete(Map<Long, Map<String, Change>> steps) {
        for (Recorded call : calls) {
            if (call.isAcknowledgedWrite()) {
                Map<String, String> heard = new HashMap<>();
                steps.getOrDefault(call.revision(), Map.of())
                        .forEach((key, change) -> heard.put(key, change.value()));
                if (!heard.equals(call.ask().writes())) {
                    faults.add(
                            "revision %d is %s, but watchers received %s"
                                    .formatted(call.revision(), call.ask().writes(), heard));
                }
            }
        }
    }

    /// Each acknowledged put with a TTL appears at its revision.
    private void born(Map<Long, Map<String, Change>> steps, List<Mortal> mortals) {
        for (Mortal mortal : mortals) {
            if (mortal.isAcknowledged()) {
                Change heard = steps.getOrDefault(mortal.revision(), Map.of()).get(mortal.key());
                if (!new Change("PUT", mortal.value()).equals(heard)) {
                    faults.add(
                            "revision %d is the put of %s with a ttl, but watchers received %s"
                                    .formatted(mortal.revision(), mortal.key(), heard));
                }
            }
        }
    }

    /// No write took effect twice or partially.
    private void once(Map<Long, Map<String, Change>> steps) {
        Map<String, Long> revisions = new HashMap<>();
        steps.forEach((revision, changes) ->
                changes.values().stream()
                        .map(Change::value)
                        .filter(value -> !value.equals(Cells.ABSENT))
                        .forEach(value -> {
                            Long before = revisions.put(value, revision);
                            if (before != null) {
                                faults.add(
                                        "value %s was written at revisions %d and %d"
                                                .formatted(value, before, revision));
                            }
                        }));
        for (Recorded call : calls) {
            if (call.told().isEmpty() && call.ask().writes().size() > 1) {
                Set<Long> at = new HashSet<>();
                call.ask()
                        .writes()
                        .values()
                        .forEach(value -> at.add(revisions.getOrDefault(value, 0L)));
                if (at.size() > 1) {
                    faults.add(
                            "%s took effect in part, at revisions %s"
                                    .formatted(call.ask().writes(), at));
                }
            }
        }
    }

    /// Replaying all changes yields the final state.
    private void endsWith(Map<Long, Map<String, Change>> steps) {
        Map<String, Entry> state = new HashMap<>();
        steps.forEach((revision, changes) ->
                changes.forEach((key, change) -> {
                    if (change.type().equals("PUT")) {
                        state.put(key, new Entry(change.value(), revision));
                    } else {
                        state.remove(key);
                    }
                }));
        Set<String> keys = new HashSet<>(state.keySet());
        keys.addAll(last.keySet());
        for (String key : keys) {
            Entry heard = state.get(key);
            Entry there = last.get(key);
            if (heard == null || !heard.equals(there)) {
                faults.add("%s holds %s, but the watches imply %s".formatted(key, there, heard));
            }
        }
    }
}
