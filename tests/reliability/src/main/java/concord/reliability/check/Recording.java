package concord.reliability.check;

import concord.reliability.check.Tenures.Tenure;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// The history of all clients in a period.
public final class Recording {

    /// A key with a TTL, written once.
    ///
    /// @param end the response time of the put; the maximum value without a response
    /// @param revision the acknowledged revision, or 0
    public record Mortal(
            String key, String value, long ttlMillis, long start, long end, long revision) {

        boolean isAcknowledged() {
            return end != Long.MAX_VALUE;
        }
    }

    /// A strong read of such a key.
    ///
    /// @param through the member that was asked
    public record Look(String key, String through, long start, long end, boolean isThere) {}

    private final Queue<Recorded> calls = new ConcurrentLinkedQueue<>();
    private final Queue<Mortal> mortals = new ConcurrentLinkedQueue<>();
    private final Queue<Look> looks = new ConcurrentLinkedQueue<>();
    private final Queue<Tenure> tenures = new ConcurrentLinkedQueue<>();

    /// Adds a call.
    public void add(Recorded call) {
        calls.add(call);
    }

    /// Adds a call without an answer.
    public void addUnknown(String client, String object, String kind, long start, Cells.Ask ask) {
        calls.add(Recorded.unknown(client, object, kind, start, ask));
    }

    /// Adds a key with a time to live.
    public void add(Mortal mortal) {
        mortals.add(mortal);
    }

    /// Adds a read of a key with a time to live.
    public void add(Look look) {
        looks.add(look);
    }

    /// Adds a grant of a lock or a leadership, once it has ended.
    public void add(Tenure tenure) {
        tenures.add(tenure);
    }

    /// The grants that have ended.
    public List<Tenure> tenures() {
        return List.copyOf(tenures);
    }

    /// The calls so far.
    public List<Recorded> calls() {
        return List.copyOf(calls);
    }

    /// The keys with a time to live.
    public List<Mortal> mortals() {
        return List.copyOf(mortals);
    }

    /// The reads of keys with a time to live.
    public Collection<Look> looks() {
        return List.copyOf(looks);
    }
}
