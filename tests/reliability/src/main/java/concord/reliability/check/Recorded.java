package concord.reliability.check;

import java.util.Map;
import java.util.Optional;

/// A call as its client observed it. Times are from this machine's monotonic clock.
///
/// @param client the caller
/// @param object the group of keys that is checked as one sequential object
/// @param kind the kind of call
/// @param start the invocation time
/// @param end the response time; the maximum value without a response
/// @param ask the input
/// @param told the output; empty if the outcome is unknown
/// @param revision the store revision after a successful write, otherwise 0
/// @param seenRevisions the revisions of the values read, by key
public record Recorded(
        String client,
        String object,
        String kind,
        long start,
        long end,
        Cells.Ask ask,
        Optional<Cells.Told> told,
        long revision,
        Map<String, Long> seenRevisions) {

    /// Keeps a copy.
    public Recorded {
        seenRevisions = Map.copyOf(seenRevisions);
    }

    /// Returns a call with an unknown outcome.
    static Recorded unknown(String client, String object, String kind, long start, Cells.Ask ask) {
        return new Recorded(
                client, object, kind, start, Long.MAX_VALUE, ask, Optional.empty(), 0, Map.of());
    }

    /// Whether this is a write that was acknowledged as applied.
    public boolean isAcknowledgedWrite() {
        return told.isPresent() && told.get().done() && !ask.writes().isEmpty();
    }
}
