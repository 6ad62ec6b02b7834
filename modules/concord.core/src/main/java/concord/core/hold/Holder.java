package concord.core.hold;

import concord.core.Entry;
import concord.core.Range;
import concord.core.Store;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The head of the queue of a lock or an election.
///
/// @param name the name that it has given itself; empty if it has given none
/// @param token its fencing token
/// @param waiters the number of keys behind it
public record Holder(String name, long token, int waiters) {

    /// Reads the queue under a prefix, and returns empty if it has no key.
    public static Optional<Holder> of(Store store, String prefix) {
        try (Stream<Entry> entries = store.stream(Range.prefix(prefix))) {
            List<Entry> queue = entries.filter(it -> Layout.belongsTo(prefix, it)).toList();
            return Layout.first(queue)
                    .map(it -> {
                        String name = Layout.LOCK.holderIn(it.value());
                        return new Holder(name, it.createRevision(), queue.size() - 1);
                    });
        }
    }
}
