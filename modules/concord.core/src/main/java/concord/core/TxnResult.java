package concord.core;

import java.util.List;
import java.util.Optional;

/// The result of a [Txn].
///
/// @param succeeded whether all compares held
/// @param revision the store's revision after it
/// @param results the results of the executed branch, in order
public record TxnResult(boolean succeeded, long revision, List<Result> results) {

    /// Keeps a copy of the list.
    public TxnResult {
        results = List.copyOf(results);
    }

    /// The size of its entries, as counted against [Txn#RESULTS_MAX_BYTES].
    public long bytes() {
        return results.stream().mapToLong(TxnResult::bytes).sum();
    }

    private static long bytes(Result result) {
        return switch (result) {
            case Got got -> bytes(got.entry());
            case Mutation.Effect effect -> bytes(effect.previous());
            case Page page -> page.entries().stream().mapToLong(Txn::resultBytes).sum();
        };
    }

    private static long bytes(Optional<Entry> entry) {
        return entry.map(Txn::resultBytes).orElse(0L);
    }
}
