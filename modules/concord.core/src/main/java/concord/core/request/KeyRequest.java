package concord.core.request;

import concord.core.CountedRange;
import concord.core.DeleteRange;
import concord.core.Entry;
import concord.core.Get;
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
import concord.core.spi.OperationKind;
import concord.core.spi.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Requests about keys and their history.
public sealed interface KeyRequest<R> extends Request<R> {

    /// A write that is one entry of the log.
    sealed interface Update<R> extends KeyRequest<R>, Pipelined<R> {}

    /// Writes one key.
    record Write<R extends Mutation.Effect>(Mutation<R> mutation) implements Update<R> {
        @Override
        public OperationKind kind() {
            return OperationKind.of(mutation);
        }

        @Override
        public Subject subject() {
            return Subject.of(mutation.key());
        }
    }

    /// Reads a key.
    record Read(Key key) implements KeyRequest<Optional<Entry>>, Pipelined<Optional<Entry>> {
        @Override
        public OperationKind kind() {
            return OperationKind.KV_GET;
        }

        @Override
        public Subject subject() {
            return Subject.of(key);
        }
    }

    /// Executes a transaction.
    record Execute(Txn txn) implements Update<TxnResult> {

        /// A transaction of one write is reported as that write: the remote client wraps each write
        /// in a transaction, so that it can be retried.
        @Override
        public OperationKind kind() {
            return switch (only(txn)) {
                case Mutation<?> mutation -> OperationKind.of(mutation);
                case DeleteRange deleteRange -> OperationKind.KV_DELETE_RANGE;
                case Get get -> OperationKind.KV_TXN;
                case Range range -> OperationKind.KV_TXN;
                case CountedRange countedRange -> OperationKind.KV_TXN;
                case Txn txn -> OperationKind.KV_TXN;
            };
        }

        @Override
        public Subject subject() {
            return Subject.of(txn);
        }
    }

    /// Carries out several operations as one.
    record ExecuteAll(List<Operation> operations) implements KeyRequest<List<Result>> {

        /// Copies the list, so that it cannot change after authorisation.
        public ExecuteAll {
            operations = List.copyOf(operations);
        }

        @Override
        public OperationKind kind() {
            return OperationKind.KV_BULK;
        }

        @Override
        public Subject subject() {
            return Subject.ofOperations(operations);
        }
    }

    /// Reads a key as of a past revision.
    record ReadAt(Key key, long revision) implements KeyRequest<Optional<Entry>> {
        @Override
        public OperationKind kind() {
            return OperationKind.KV_GET;
        }

        @Override
        public Subject subject() {
            return Subject.of(key);
        }
    }

    /// Reads several keys of one revision.
    record ReadAll(List<Key> keys) implements KeyRequest<Map<Key, Entry>> {

        /// Copies the list, so that it cannot change after authorisation.
        public ReadAll {
            keys = List.copyOf(keys);
        }

        @Override
        public OperationKind kind() {
            return OperationKind.KV_GET_ALL;
        }

        @Override
        public Subject subject() {
            return Subject.of(keys);
        }
    }

    /// Lists a range, a page of it.
    record ListRange(Range range) implements KeyRequest<Page> {
        @Override
        public OperationKind kind() {
            return OperationKind.KV_LIST;
        }

        @Override
        public Subject subject() {
            return Subject.of(range);
        }
    }

    /// Reads all of a range.
    record StreamRange(Range range) implements KeyRequest<Stream<Entry>>, Streamed {
        @Override
        public OperationKind kind() {
            return OperationKind.KV_STREAM;
        }

        @Override
        public Subject subject() {
            return Subject.of(range);
        }
    }

    /// Counts a range.
    record CountRange(Range range) implements KeyRequest<Long> {
        @Override
        public OperationKind kind() {
            return OperationKind.KV_COUNT;
        }

        @Override
        public Subject subject() {
            return Subject.of(range);
        }
    }

    /// Finds entries, a page of them.
    record Find(Query query) implements KeyRequest<Page> {
        @Override
        public OperationKind kind() {
            return OperationKind.QUERY_LIST;
        }

        @Override
        public Subject subject() {
            return Subject.of(range(query));
        }
    }

    /// Reads all that a query finds.
    record StreamFound(Query query) implements KeyRequest<Stream<Entry>>, Streamed {
        @Override
        public OperationKind kind() {
            return OperationKind.QUERY_STREAM;
        }

        @Override
        public Subject subject() {
            return Subject.of(range(query));
        }
    }

    /// Counts the matches of a query.
    record CountFound(Query query) implements KeyRequest<Long> {
        @Override
        public OperationKind kind() {
            return OperationKind.QUERY_COUNT;
        }

        @Override
        public Subject subject() {
            return Subject.of(range(query));
        }
    }

    /// Deletes the matches of a query.
    record DeleteFound(Query query) implements KeyRequest<Changed> {
        @Override
        public OperationKind kind() {
            return OperationKind.QUERY_DELETE;
        }

        @Override
        public Subject subject() {
            return Subject.of(range(query));
        }
    }

    /// Returns the plan of a query.
    record Explain(Query query) implements KeyRequest<Plan> {
        @Override
        public OperationKind kind() {
            return OperationKind.QUERY_EXPLAIN;
        }

        @Override
        public Subject subject() {
            return Subject.of(range(query));
        }
    }

    /// Watches a range.
    record Follow(Watch watch) implements KeyRequest<Watcher> {
        @Override
        public OperationKind kind() {
            return OperationKind.WATCH_OPEN;
        }

        @Override
        public Subject subject() {
            return Subject.of(watch.range());
        }
    }

    /// Forgets history before a revision.
    record Compact(long revision) implements KeyRequest<Compacted> {
        @Override
        public OperationKind kind() {
            return OperationKind.HISTORY_COMPACT;
        }
    }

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
