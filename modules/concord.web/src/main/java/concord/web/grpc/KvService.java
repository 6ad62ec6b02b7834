package concord.web.grpc;

import concord.core.Deleted;
import concord.core.Entry;
import concord.core.ErrorCode;
import concord.core.Key;
import concord.core.Outcome;
import concord.core.Range;
import concord.core.Result;
import concord.core.Store;
import concord.core.Touched;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Written;
import concord.core.facade.StoreFacade;
import concord.core.request.KeyRequest;
import concord.proto.Entries;
import concord.proto.Operations;
import concord.proto.Ranges;
import concord.proto.Transactions;
import concord.proto.v1.BatchDeleteRequest;
import concord.proto.v1.BatchDeleteResponse;
import concord.proto.v1.BatchGetRequest;
import concord.proto.v1.BatchGetResponse;
import concord.proto.v1.BatchPutRequest;
import concord.proto.v1.BatchPutResponse;
import concord.proto.v1.BatchTouchRequest;
import concord.proto.v1.BatchTouchResponse;
import concord.proto.v1.CompactRequest;
import concord.proto.v1.CompactResponse;
import concord.proto.v1.CountResponse;
import concord.proto.v1.DeleteRequest;
import concord.proto.v1.DeleteResponse;
import concord.proto.v1.GetRequest;
import concord.proto.v1.GetResponse;
import concord.proto.v1.KvGrpc;
import concord.proto.v1.PutRequest;
import concord.proto.v1.PutResponse;
import concord.proto.v1.RangeRequest;
import concord.proto.v1.RangeResponse;
import concord.proto.v1.TouchRequest;
import concord.proto.v1.TouchResponse;
import concord.proto.v1.TxnRequest;
import concord.proto.v1.TxnResponse;
import concord.web.grpc.wire.Call;
import concord.web.grpc.wire.Method;
import concord.web.grpc.wire.Refusal;
import concord.web.http.Pages;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Keys and their values.
final class KvService {

    private final CallResolver resolver;

    KvService(CallResolver resolver) {
        this.resolver = resolver;
    }

    List<Method<?, ?>> methods() {
        return List.of(
                Method.single(KvGrpc.getGetMethod(), this::get),
                Method.single(KvGrpc.getPutMethod(), this::put),
                Method.single(KvGrpc.getDeleteMethod(), this::delete),
                Method.single(KvGrpc.getTouchMethod(), this::touch),
                Method.single(KvGrpc.getBatchPutMethod(), this::batchPut),
                Method.single(KvGrpc.getBatchGetMethod(), this::batchGet),
                Method.single(KvGrpc.getBatchDeleteMethod(), this::batchDelete),
                Method.single(KvGrpc.getBatchTouchMethod(), this::batchTouch),
                Method.single(KvGrpc.getTxnMethod(), this::txn),
                Method.streamed(KvGrpc.getRangeMethod(), Method.StallLimit.A_MINUTE, this::range),
                Method.single(KvGrpc.getCountMethod(), this::count),
                Method.single(KvGrpc.getCompactMethod(), this::compact));
    }

    private GetResponse get(Call call, GetRequest request) {
        Key key = Entries.key(request.getKey());
        Store store = resolver.store(call, request.getConsistency());
        Optional<Entry> entry =
                call.read(
                        () ->
                                request.hasRevision()
                                        ? store.get(key, request.getRevision())
                                        : store.get(key),
                        it -> it.map(Txn::resultBytes).orElse(0L));
        return GetResponse.newBuilder()
                .setEntry(
                        entry.map(Entries::message)
                                .orElseThrow(() ->
                                        Refusal.of(ErrorCode.NOT_FOUND, "the key does not exist")
                                                .exception()))
                .build();
    }

    private PutResponse put(Call call, PutRequest request) {
        Written written = resolver.store(call).put(Operations.put(request));
        requireDone(written.outcome(), written.revision());
        var response = PutResponse.newBuilder().setRevision(written.revision());
        written.previous().ifPresent(it -> response.setPrevious(previous(call, it)));
        return response.build();
    }

    private DeleteResponse delete(Call call, DeleteRequest request) {
        Deleted deleted = resolver.store(call).delete(Operations.delete(request));
        if (request.hasCondition() || deleted.outcome() == Outcome.CONDITION_FAILED) {
            requireDone(deleted.outcome(), deleted.revision());
        }
        var response =
                DeleteResponse.newBuilder()
                        .setDeleted(deleted.existed())
                        .setRevision(deleted.revision());
        deleted.previous().ifPresent(it -> response.setPrevious(previous(call, it)));
        return response.build();
    }

    private static concord.proto.v1.Entry previous(Call call, Entry entry) {
        call.holdWritten(Txn.resultBytes(entry));
        return Entries.message(entry);
    }

    private TouchResponse touch(Call call, TouchRequest request) {
        Touched touched = resolver.store(call).touch(Operations.touch(request));
        requireDone(touched.outcome(), touched.revision());
        return TouchResponse.newBuilder().setRevision(touched.revision()).build();
    }

    /// A single write that took no effect is an error, by the same table as everywhere.
    private static void requireDone(Outcome outcome, long revision) {
        switch (outcome) {
            case DONE -> {}
            case NOT_FOUND ->
                    throw Refusal.of(ErrorCode.NOT_FOUND, "the key does not exist")
                            .with(Refusal.REVISION, Long.toString(revision))
                            .exception();
            case CONDITION_FAILED ->
                    throw Refusal.of(
                                    ErrorCode.CONDITION_FAILED,
                                    "the condition does not hold for this key")
                            .with(Refusal.REVISION, Long.toString(revision))
                            .exception();
        }
    }

    private BatchPutResponse batchPut(Call call, BatchPutRequest request) {
        var puts = request.getPutsList().stream().map(Operations::put).toList();
        var response = BatchPutResponse.newBuilder();
        for (Result result : resolver.store(call).bulk(puts)) {
            response.addResults(Operations.message((Written) result));
        }
        return response.build();
    }

    private BatchGetResponse batchGet(Call call, BatchGetRequest request) {
        List<Key> keys = request.getKeysList().stream().map(Entries::key).toList();
        var response = BatchGetResponse.newBuilder();
        Store store = resolver.store(call, request.getConsistency());
        var found =
                call.read(
                        () -> store.getAll(keys).values(),
                        it -> it.stream().mapToLong(Txn::resultBytes).sum());
        found.forEach(entry -> response.addEntries(Entries.message(entry)));
        return response.build();
    }

    private BatchDeleteResponse batchDelete(Call call, BatchDeleteRequest request) {
        var deletes = request.getDeletesList().stream().map(Operations::delete).toList();
        var response = BatchDeleteResponse.newBuilder();
        for (Result result : resolver.store(call).bulk(deletes)) {
            response.addResults(Operations.message((Deleted) result));
        }
        return response.build();
    }

    private BatchTouchResponse batchTouch(Call call, BatchTouchRequest request) {
        var touches = request.getTouchesList().stream().map(Operations::touch).toList();
        var response = BatchTouchResponse.newBuilder();
        for (Result result : resolver.store(call).bulk(touches)) {
            response.addResults(Operations.message((Touched) result));
        }
        return response.build();
    }

    private TxnResponse txn(Call call, TxnRequest request) {
        KeyRequest.Execute execute = Transactions.request(request);
        Txn txn = execute.txn();
        StoreFacade store = (StoreFacade) resolver.store(call);
        TxnResult result;
        if (txn.onlyReads()) {
            result = call.read(() -> store.txn(txn), TxnResult::bytes);
        } else {
            result = store.handler().handle(execute, store.context());
            call.holdWritten(result.bytes());
        }
        return Transactions.message(txn, result);
    }

    private void range(Call call, RangeRequest request, Consumer<RangeResponse> answers) {
        Range range = Ranges.range(request);
        Store store = resolver.store(call, request.getConsistency());
        Pages pages = new Pages(store, range);
        EntryBatcher parts =
                new EntryBatcher(
                        call,
                        range.keysOnly(),
                        entries ->
                                answers.accept(
                                        RangeResponse.newBuilder()
                                                .addAllEntries(entries)
                                                .setRevision(pages.revision())
                                                .build()));
        while (pages.hasNext()) {
            call.check();
            parts.add(pages.next());
        }
        var last =
                RangeResponse.newBuilder()
                        .addAllEntries(parts.rest())
                        .setRevision(pages.revision());
        pages.cursor().ifPresent(key -> last.setNext(Entries.bytes(key)));
        answers.accept(last.build());
    }

    private CountResponse count(Call call, RangeRequest request) {
        Store store = resolver.store(call, request.getConsistency());
        return CountResponse.newBuilder().setCount(store.count(Ranges.range(request))).build();
    }

    private CompactResponse compact(Call call, CompactRequest request) {
        long oldest = resolver.store(call).compact(request.getRevision());
        return CompactResponse.newBuilder().setOldestRevision(oldest).build();
    }
}
