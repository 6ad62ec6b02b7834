package concord.client;

import concord.client.policy.Repeat;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Operation;
import concord.core.Page;
import concord.core.Plan;
import concord.core.Predicate;
import concord.core.Query;
import concord.core.Range;
import concord.core.Result;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.request.Changed;
import concord.core.request.KeyRequest;
import concord.proto.Entries;
import concord.proto.Ranges;
import concord.proto.Transactions;
import concord.proto.v1.BatchGetRequest;
import concord.proto.v1.CompactRequest;
import concord.proto.v1.ExplainResponse;
import concord.proto.v1.GetRequest;
import concord.proto.v1.KvGrpc;
import concord.proto.v1.QueryGrpc;
import concord.proto.v1.QueryRequest;
import concord.proto.v1.QueryResponse;
import concord.proto.v1.RangeRequest;
import concord.proto.v1.RangeResponse;
import concord.proto.v1.TxnRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/// Sends requests about keys to a server.
///
/// @param remote the servers, with the options of the request
record RemoteKeys(Remote remote) {

    private static final ResumableEntries.Kind<RangeRequest, RangeResponse> RANGE =
            new ResumableEntries.Kind<>(
                    KvGrpc.getRangeMethod(),
                    RangeResponse::getEntriesList,
                    RangeResponse::getRevision,
                    ResumeRequests::of);

    private static final ResumableEntries.Kind<QueryRequest, QueryResponse> QUERY =
            new ResumableEntries.Kind<>(
                    QueryGrpc.getQueryMethod(),
                    QueryResponse::getEntriesList,
                    QueryResponse::getRevision,
                    ResumeRequests::of);

    Object answer(KeyRequest<?> request) {
        return switch (request) {
            case KeyRequest.Update<?> write -> result(write, execute(txn(write)));
            case KeyRequest.Read(Key key) -> read(key, OptionalLong.empty(), remote.budget());
            case KeyRequest.ExecuteAll(var operations) -> execute(operations);
            case KeyRequest.ReadAt(Key key, long revision) ->
                    read(key, OptionalLong.of(revision), remote.budget());
            case KeyRequest.ReadAll(List<Key> keys) -> readAll(keys);
            case KeyRequest.ListRange(Range range) -> list(range);
            case KeyRequest.StreamRange(Range range) ->
                    ResumableEntries.stream(remote, RANGE, message(range));
            case KeyRequest.CountRange(Range range) ->
                    remote.read(KvGrpc.getCountMethod(), message(range)).getCount();
            case KeyRequest.Find(Query query) -> find(query);
            case KeyRequest.StreamFound(Query query) ->
                    ResumableEntries.stream(remote, QUERY, message(query));
            case KeyRequest.CountFound(Query query) ->
                    remote.read(QueryGrpc.getCountMethod(), message(query)).getCount();
            case KeyRequest.DeleteFound(Query query) ->
                    new Changed(
                            remote.write(
                                            QueryGrpc.getDeleteMethod(),
                                            Ranges.message(query).setAll(query.isWhole()).build())
                                    .getDeleted(),
                            0);
            case KeyRequest.Explain(Query query) -> explain(query);
            case KeyRequest.Follow(var watch) -> RemoteWatcher.begin(remote, watch);
            case KeyRequest.Compact(long revision) ->
                    new KeyRequest.Compacted(
                            remote.write(
                                            KvGrpc.getCompactMethod(),
                                            CompactRequest.newBuilder()
                                                    .setRevision(revision)
                                                    .build())
                                    .getOldestRevision(),
                            0);
        };
    }

    private RangeRequest message(Range range) {
        return Ranges.message(range).setConsistency(remote.consistency()).build();
    }

    private QueryRequest message(Query query) {
        return Ranges.message(query).setConsistency(remote.consistency()).build();
    }

    Optional<Entry> read(Key key, OptionalLong revision, Budget budget) {
        var request = GetRequest.newBuilder().setKey(Entries.bytes(key));
        request.setConsistency(remote.consistency());
        revision.ifPresent(request::setRevision);
        try {
            return Optional.of(
                    Entries.entry(
                            remote.calls()
                                    .ask(
                                            KvGrpc.getGetMethod(),
                                            request.build(),
                                            Repeat.READ,
                                            budget)
                                    .getEntry()));
        } catch (ConcordException.NotFound e) {
            return Optional.empty();
        }
    }

    /// Queues an asynchronous write.
    CompletableFuture<Object> begin(KeyRequest.Update<?> write, Budget budget) {
        return remote.async().write(txn(write), budget, it -> result(write, it));
    }

    /// A write of one key is sent as a bulk, whose response has room for a failed condition.
    private static KeyRequest.Execute txn(KeyRequest.Update<?> write) {
        return switch (write) {
            case KeyRequest.Write<?>(var mutation) ->
                    new KeyRequest.Execute(Txn.of(mutation), true);
            case KeyRequest.Execute execute -> execute;
        };
    }

    private static Object result(KeyRequest.Update<?> write, TxnResult result) {
        return write instanceof KeyRequest.Write ? result.results().getFirst() : result;
    }

    private List<Result> execute(List<Operation> operations) {
        if (operations.isEmpty()) {
            return List.of(); // nothing to do takes no revision, and no wait
        }
        Txn txn = Txn.of(operations.toArray(Operation[]::new));
        return execute(new KeyRequest.Execute(txn, true)).results();
    }

    private TxnResult execute(KeyRequest.Execute execute) {
        TxnRequest request = Transactions.message(execute);
        return Transactions.result(
                execute.txn().onlyReads()
                        ? remote.read(KvGrpc.getTxnMethod(), request)
                        : remote.write(KvGrpc.getTxnMethod(), request));
    }

    private Map<Key, Entry> readAll(List<Key> keys) {
        var request =
                BatchGetRequest.newBuilder()
                        .addAllKeys(keys.stream().map(Entries::bytes).toList())
                        .setConsistency(remote.consistency())
                        .build();
        Map<Key, Entry> found = new LinkedHashMap<>();
        remote.read(KvGrpc.getBatchGetMethod(), request)
                .getEntriesList()
                .forEach(message -> {
                    Entry entry = Entries.entry(message);
                    found.put(entry.key(), entry);
                });
        return found;
    }

    private Page list(Range range) {
        Range limited = range.limit().isPresent() ? range : range.limit(Range.PAGE_ENTRIES);
        var parts = remote.all(KvGrpc.getRangeMethod(), message(limited));
        List<Entry> entries = new ArrayList<>();
        parts.forEach(part -> entries.addAll(Entries.entries(part.getEntriesList())));
        var last = parts.getLast();
        return new Page(entries, Entries.key(last.hasNext(), last.getNext()), last.getRevision());
    }

    private Page find(Query query) {
        Query limited = query.limit().isPresent() ? query : query.limit(Range.PAGE_ENTRIES);
        var parts = remote.all(QueryGrpc.getQueryMethod(), message(limited));
        List<Entry> entries = new ArrayList<>();
        parts.forEach(part -> entries.addAll(Entries.entries(part.getEntriesList())));
        var last = parts.getLast();
        return new Page(entries, Entries.key(last.hasNext(), last.getNext()), last.getRevision());
    }

    private Plan explain(Query query) {
        ExplainResponse plan = remote.read(QueryGrpc.getExplainMethod(), message(query));
        return new Plan(
                plan.hasIndex() ? Optional.of(plan.getIndex()) : Optional.empty(),
                plan.hasPredicate()
                        ? Optional.of(Predicate.parse(plan.getPredicate()))
                        : Optional.empty(),
                Ranges.range(plan.getRange()));
    }
}
