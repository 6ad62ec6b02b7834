package concord.reliability.check;

import concord.reliability.check.Cells.Told;
import concord.reliability.check.Stream.Change;
import concord.reliability.check.Stream.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Resolves indeterminate writes from the watch streams, which is possible because written values
/// are unique. Otherwise the linearizability search would have to try every position for each of
/// them, and its omission.
///
/// This masks no bugs: an applied write that no watcher saw appears as an unexplained value, and a
/// watched write that was not applied appears as lost.
public final class IndeterminateWrites {

    private record Heard(long revision, long time) {}

    private IndeterminateWrites() {}

    /// Returns the calls that completed or took effect; the latter complete when a watcher saw
    /// them. Deletes write no value and are left unchanged.
    ///
    /// @param streams complete watch streams
    public static List<Recorded> known(List<Recorded> calls, List<Stream> streams) {
        Map<String, Heard> heard = new HashMap<>();
        for (Stream stream : streams) {
            for (Step step : stream.steps()) {
                for (Change change : step.changes().values()) {
                    heard.merge(
                            change.value(),
                            new Heard(step.revision(), step.heard()),
                            (a, b) -> a.time <= b.time ? a : b);
                }
            }
        }
        List<Recorded> known = new ArrayList<>();
        for (Recorded call : calls) {
            Optional<String> value =
                    call.ask().writes().values().stream()
                            .filter(it -> !it.equals(Cells.ABSENT))
                            .findFirst();
            if (call.told().isPresent() || value.isEmpty()) {
                known.add(call);
            } else if (heard.containsKey(value.get())) {
                known.add(answered(call, heard.get(value.get())));
            }
        }
        return known;
    }

    private static Recorded answered(Recorded call, Heard heard) {
        return new Recorded(
                call.client(),
                call.object(),
                call.kind(),
                call.start(),
                Math.max(heard.time, call.start()),
                call.ask(),
                Optional.of(new Told(true, Map.of())),
                heard.revision,
                Map.of());
    }
}
