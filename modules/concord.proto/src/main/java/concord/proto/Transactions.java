package concord.proto;

import concord.core.Operation;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.request.KeyRequest;
import concord.proto.v1.Compare;
import concord.proto.v1.TxnRequest;
import concord.proto.v1.TxnResponse;
import java.util.List;
import java.util.Optional;

/// Transactions and their results.
public final class Transactions {

    private Transactions() {}

    /// A transaction as a message.
    public static TxnRequest message(Txn txn) {
        return builder(txn).build();
    }

    private static TxnRequest.Builder builder(Txn txn) {
        var request = TxnRequest.newBuilder();
        txn.success().forEach(it -> request.addSuccess(Operations.message(it)));
        txn.failure().forEach(it -> request.addFailure(Operations.message(it)));
        for (Txn.Compare compare : txn.compares()) {
            // A condition that always holds is omitted.
            Conditions.message(compare.condition())
                    .ifPresent(condition ->
                            request.addCompares(
                                    Compare.newBuilder()
                                            .setKey(Entries.bytes(compare.key()))
                                            .setCondition(condition)));
        }
        txn.idempotencyKey().ifPresent(request::setIdempotencyKey);
        return request;
    }

    /// A request as a message.
    public static TxnRequest message(KeyRequest.Execute request) {
        return builder(request.txn()).setBulk(request.isBulk()).build();
    }

    /// The request that a message has.
    public static KeyRequest.Execute request(TxnRequest message) {
        Txn txn = txn(message);
        boolean isPlain = txn.compares().isEmpty() && txn.failure().isEmpty();
        if (message.getBulk() && !isPlain) {
            throw Unknown.request(
                    "a bulk has compares or a failure branch; leave them out, or send a transaction");
        }
        return new KeyRequest.Execute(txn, message.getBulk());
    }

    /// The transaction that a message has.
    public static Txn txn(TxnRequest request) {
        return new Txn(
                request.getComparesList().stream()
                        .map(it ->
                                new Txn.Compare(
                                        Entries.key(it.getKey()),
                                        Conditions.condition(it.getCondition())))
                        .toList(),
                operations(request.getSuccessList()),
                operations(request.getFailureList()),
                request.hasIdempotencyKey()
                        ? Optional.of(request.getIdempotencyKey())
                        : Optional.empty());
    }

    private static List<Operation> operations(List<concord.proto.v1.Operation> operations) {
        return operations.stream().map(Operations::operation).toList();
    }

    /// The result of a transaction as a message.
    public static TxnResponse message(Txn txn, TxnResult result) {
        var response =
                TxnResponse.newBuilder()
                        .setSucceeded(result.succeeded())
                        .setRevision(result.revision());
        List<Operation> executed = result.succeeded() ? txn.success() : txn.failure();
        for (int i = 0; i < result.results().size(); i++) {
            response.addResults(Operations.message(executed.get(i), result.results().get(i)));
        }
        return response.build();
    }

    /// Reads the result of a transaction from a message.
    public static TxnResult result(TxnResponse response) {
        return new TxnResult(
                response.getSucceeded(),
                response.getRevision(),
                response.getResultsList().stream().map(Operations::result).toList());
    }
}
