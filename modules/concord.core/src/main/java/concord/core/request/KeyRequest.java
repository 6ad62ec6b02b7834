package concord.core.request;

import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Page;
import concord.core.Plan;
import concord.core.Query;
import concord.core.Range;
import concord.core.Result;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.query.KeyFilter;
import concord.core.query.Trivial;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Requests about keys and their history.
public sealed interface KeyRequest<R> extends Request<R> {

    /// A write that is one entry of the log.
    sealed interface Update<R> extends KeyRequest<R>, Pipelined<R> {}

    /// Writes one key.
    record Write<R extends Mutation.Effect>(Mutation<R> mutation) implements Update<R> {}

    /// Reads a key.
    record Read(Key key) implements KeyRequest<Optional<Entry>>, Pipelined<Optional<Entry>> {}

    /// Executes a transaction.
    ///
    /// @param isBulk whether the writes of its branch may fail one by one
    record Execute(Txn txn, boolean isBulk) implements Update<TxnResult> {

        /// Executes a transaction whole or not at all.
        public Execute(Txn txn) {
            this(txn, false);
        }
    }

    /// Carries out several operations as one.
    record ExecuteAll(List<Operation> operations) implements KeyRequest<List<Result>> {

        /// Copies the list, so that it cannot change after authorisation.
        public ExecuteAll {
            operations = List.copyOf(operations);
        }
    }

    /// Reads a key as of a past revision.
    record ReadAt(Key key, long revision) implements KeyRequest<Optional<Entry>> {}

    /// Reads several keys of one revision.
    record ReadAll(List<Key> keys) implements KeyRequest<Map<Key, Entry>> {

        /// Copies the list, so that it cannot change after authorisation.
        public ReadAll {
            keys = List.copyOf(keys);
        }
    }

    /// Lists a range, a page of it.
    record ListRange(Range range) implements KeyRequest<Page> {}

    /// Reads all of a range.
    record StreamRange(Range range) implements KeyRequest<Stream<Entry>>, Streamed {}

    /// Counts a range.
    record CountRange(Range range) implements KeyRequest<Long> {}

    /// Finds entries, a page of them.
    record Find(Query query) implements KeyRequest<Page> {}

    /// Reads all that a query finds.
    record StreamFound(Query query) implements KeyRequest<Stream<Entry>>, Streamed {}

    /// Counts the matches of a query.
    record CountFound(Query query) implements KeyRequest<Long> {}

    /// Deletes the matches of a query.
    record DeleteFound(Query query) implements KeyRequest<Changed> {

        /// Refuses a query that does not delete what it says.
        public DeleteFound {
            if (query.offset() > 0
                    || query.limit().isPresent()
                    || query.after().isPresent()
                    || query.revision().isPresent()) {
                throw new ConcordException.InvalidRequest(
                        "a delete by query removes all current matches: it must not have an offset,"
                                + " limit, cursor or revision");
            }
            Trivial.refuseToDelete(query);
        }
    }

    /// Returns the plan of a query.
    record Explain(Query query) implements KeyRequest<Plan> {}

    /// Watches a range.
    record Follow(Watch watch) implements KeyRequest<Watcher> {}

    /// Forgets history before a revision.
    record Compact(long revision) implements KeyRequest<Compacted> {}

    /// History was forgotten.
    ///
    /// @param oldest the oldest revision that is left
    /// @param revision the store's revision
    record Compacted(long oldest, long revision) {}

    /// All keys that a query can find, whatever else it asks of them.
    static Range range(Query query) {
        return KeyFilter.of(query).range();
    }

    /// The operation that a transaction merely wraps, or else the transaction itself.
    static Operation only(Txn txn) {
        return txn.compares().isEmpty() && txn.failure().isEmpty() && txn.success().size() == 1
                ? txn.success().getFirst()
                : txn;
    }
}
