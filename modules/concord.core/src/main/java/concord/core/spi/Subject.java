package concord.core.spi;

import concord.core.CountedRange;
import concord.core.DeleteRange;
import concord.core.Get;
import concord.core.Key;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Range;
import concord.core.Txn;
import concord.core.auth.Secrets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The subject of an operation: keys, or a named object.
///
/// @param key the first key, or the lower bound of a range
/// @param keys the number of keys named; 0 for a range
/// @param name the index, member, token, role, backup or lease, as the caller named it
public record Subject(Optional<Key> key, int keys, Optional<String> name) {

    /// No valid name is longer, but a request is observed before it is validated.
    private static final int NAME_MAX = 255;

    /// Nothing in particular.
    public static final Subject NONE = new Subject(Optional.empty(), 0, Optional.empty());

    /// One key.
    public static Subject of(Key key) {
        return new Subject(Optional.of(key), 1, Optional.empty());
    }

    /// Some keys.
    public static Subject of(Collection<Key> keys) {
        return new Subject(keys.stream().findFirst(), keys.size(), Optional.empty());
    }

    /// All keys of a range.
    public static Subject of(Range range) {
        return new Subject(range.from(), 0, Optional.empty());
    }

    /// The keys of a list of operations.
    public static Subject ofOperations(List<? extends Operation> operations) {
        return new Subject(first(operations), operations.size(), Optional.empty());
    }

    /// The keys of a transaction's compares and of both branches.
    public static Subject of(Txn txn) {
        Optional<Key> first =
                txn.compares().isEmpty()
                        ? first(txn.success()).or(() -> first(txn.failure()))
                        : Optional.of(txn.compares().getFirst().key());
        return new Subject(
                first,
                txn.compares().size() + txn.success().size() + txn.failure().size(),
                Optional.empty());
    }

    private static Optional<Key> first(List<? extends Operation> operations) {
        for (Operation operation : operations) {
            Optional<Key> key = key(operation);
            if (key.isPresent()) {
                return key;
            }
        }
        return Optional.empty();
    }

    private static Optional<Key> key(Operation operation) {
        return switch (operation) {
            case Mutation<?> mutation -> Optional.of(mutation.key());
            case Get get -> Optional.of(get.key());
            case Range range -> range.from();
            case CountedRange(Range range) -> range.from();
            case DeleteRange(Range range, var returnsPrevious) -> range.from();
            case Txn nested -> of(nested).key();
        };
    }

    /// A named object. An overlong name is truncated with `…`, and token secrets are masked to keep
    /// them out of logs.
    public static Subject named(String name) {
        return new Subject(Optional.empty(), 0, Optional.of(cut(Secrets.hidden(name))));
    }

    private static String cut(String name) {
        if (name.length() <= NAME_MAX) {
            return name;
        }
        boolean isWithinOne = Character.isHighSurrogate(name.charAt(NAME_MAX - 1));
        return name.substring(0, isWithinOne ? NAME_MAX - 1 : NAME_MAX) + "…";
    }
}
