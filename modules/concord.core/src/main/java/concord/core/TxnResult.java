package concord.core;

import java.util.List;
import java.util.Optional;

/// The result of a [Txn].
///
/// @param succeeded whether all compares held
/// @param revision the store's revision after it
/// @param results the results of the executed branch, in order
public record TxnResult(boolean succeeded, long revision, List<Result> results) implements Result {

    /// Keeps a copy of the list.
    public TxnResult {
        results = List.copyOf(results);
    }

    /// The size of its entries, as counted against [Txn#RESULTS_MAX_BYTES].
    public long bytes() {
        return results.stream().mapToLong(it -> bytes(it)).sum();
    }

    private static long bytes(Result result) {
        return switch (result) {
            case Got got -> bytes(got.entry());
            case Mutation.Effect effect -> bytes(effect.previous());
            case Page page -> bytes(page.entries());
            case CountedPage page -> bytes(page.entries());
            case DeletedRange deleted -> bytes(deleted.previous());
            case TxnResult nested -> nested.bytes();
        };
    }

    private static long bytes(Optional<Entry> entry) {
        return entry.map(Txn::resultBytes).orElse(0L);
    }

    private static long bytes(List<Entry> entries) {
        return entries.stream().mapToLong(Txn::resultBytes).sum();
    }
}
