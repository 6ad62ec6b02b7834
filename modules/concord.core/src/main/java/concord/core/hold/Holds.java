package concord.core.hold;

import concord.core.Delete;
import concord.core.Operation;
import concord.core.Result;
import concord.core.Store;
import concord.core.Touch;
import concord.core.facade.StoreFacade;
import concord.core.request.HoldRequest;
import concord.core.request.KeyRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/// What one write has found of several [Hold]s. Its store is that of a member in this process.
///
/// @param held those that lasted until the write
/// @param lost those that had expired, or whose keys had been deleted
public record Holds(List<Hold> held, List<Hold> lost) {

    /// Starts the TTL of each hold again.
    public static Holds renew(Store store, List<Hold> holds) {
        return whileHeld(store, holds, it -> Touch.of(it.key(), it.ttl()), HoldRequest.Renew::new);
    }

    /// Ends each hold, which wakes the next waiter.
    public static Holds release(Store store, List<Hold> holds) {
        return whileHeld(store, holds, it -> Delete.of(it.key()), HoldRequest.Release::new);
    }

    private static Holds whileHeld(
            Store store,
            List<Hold> holds,
            Function<Hold, Operation> write,
            Function<KeyRequest.ExecuteAll, HoldRequest<List<Result>>> request) {
        var found = new Holds(new ArrayList<>(), new ArrayList<>());
        if (!holds.isEmpty()) {
            List<Operation> writes =
                    holds.stream().<Operation>map(it -> it.fence().then(write.apply(it))).toList();
            List<Result> results =
                    ((StoreFacade) store).ask(request.apply(new KeyRequest.ExecuteAll(writes)));
            for (int i = 0; i < holds.size(); i++) {
                (Fence.hasPassed(results.get(i)) ? found.held : found.lost).add(holds.get(i));
            }
        }
        return found;
    }

    /// Returns how long all renewed holds are valid, counted from when their caller sent its
    /// request.
    public Duration validFor() {
        return Validity.of(
                held.stream().map(Hold::ttl).min(Comparator.naturalOrder()).orElse(Duration.ZERO));
    }
}
