package concord.etcd;

import com.google.protobuf.ByteString;
import concord.core.Amend;
import concord.core.Comparison;
import concord.core.Compression;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Key;
import concord.core.Lifetime;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Put;
import concord.core.Txn;
import concord.core.Value;
import concord.core.Written;
import concord.etcd.pb.Compare;
import concord.etcd.pb.DeleteRangeRequest;
import concord.etcd.pb.PutRequest;
import concord.etcd.pb.RequestOp;
import concord.etcd.pb.TxnRequest;
import java.util.Optional;
import java.util.function.Function;

/// Converts etcd's writes and transactions to operations.
final class KvRequests {

    private KvRequests() {}

    static Mutation<Written> put(PutRequest put) {
        Key key = Keys.key(put.getKey());
        EtcdError.VALUE_PROVIDED.throwIf(put.getIgnoreValue() && !put.getValue().isEmpty());
        EtcdError.LEASE_PROVIDED.throwIf(put.getIgnoreLease() && put.getLease() != 0);
        Value value = Keys.value(put.getValue());
        Lifetime lifetime =
                put.getLease() == 0 ? Lifetime.UNLIMITED : new Lifetime.Leased(put.getLease());
        if (put.getIgnoreValue() || put.getIgnoreLease()) {
            return new Amend(
                    key,
                    put.getIgnoreValue() ? Optional.empty() : Optional.of(value),
                    put.getIgnoreLease() ? Optional.empty() : Optional.of(lifetime),
                    put.getPrevKv());
        }
        return new Put(key, value, lifetime, Condition.ALWAYS, Compression.AUTO, put.getPrevKv());
    }

    static Operation delete(DeleteRangeRequest delete) {
        return delete.getRangeEnd().isEmpty() && delete.getKey().size() <= Key.MAX_BYTES
                ? new Delete(Keys.key(delete.getKey()), Condition.ALWAYS, delete.getPrevKv())
                : new DeleteRange(
                        Keys.range(delete.getKey(), delete.getRangeEnd()), delete.getPrevKv());
    }

    /// @param opsMax the limit for the longest list of each level, summed over the levels
    static Txn txn(TxnRequest txn, int opsMax, Compaction compaction) {
        int left =
                opsMax
                        - Math.max(
                                txn.getCompareCount(),
                                Math.max(txn.getSuccessCount(), txn.getFailureCount()));
        EtcdError.TOO_MANY_OPS.throwIf(left < 0);
        Function<RequestOp, Operation> operation =
                op ->
                        switch (op.getRequestCase()) {
                            case REQUEST_RANGE ->
                                    new CountedRange(
                                            new RangeQuery(op.getRequestRange()).range(compaction));
                            case REQUEST_PUT -> put(op.getRequestPut());
                            case REQUEST_DELETE_RANGE -> delete(op.getRequestDeleteRange());
                            case REQUEST_TXN -> txn(op.getRequestTxn(), left, compaction);
                            case REQUEST_NOT_SET -> throw EtcdError.KEY_NOT_FOUND.exception();
                        };
        return new Txn(
                txn.getCompareList().stream().map(KvRequests::compare).toList(),
                txn.getSuccessList().stream().map(operation).toList(),
                txn.getFailureList().stream().map(operation).toList(),
                Optional.empty());
    }

    private static Txn.Compare compare(Compare compare) {
        Comparison comparison =
                switch (compare.getResult()) {
                    case EQUAL -> Comparison.EQUAL;
                    case GREATER -> Comparison.GREATER;
                    case LESS -> Comparison.LESS;
                    case NOT_EQUAL -> Comparison.NOT_EQUAL;
                    case UNRECOGNIZED ->
                            throw new ConcordException.InvalidRequest(
                                    "a compare has an unknown result");
                };
        Condition each =
                switch (compare.getTarget()) {
                    case VERSION ->
                            new Condition.Numbered(
                                    Condition.Target.VERSION, comparison, compare.getVersion());
                    case CREATE ->
                            new Condition.Numbered(
                                    Condition.Target.CREATE_REVISION,
                                    comparison,
                                    compare.getCreateRevision());
                    case MOD ->
                            new Condition.Numbered(
                                    Condition.Target.MOD_REVISION,
                                    comparison,
                                    compare.getModRevision());
                    case LEASE ->
                            new Condition.Numbered(
                                    Condition.Target.LEASE, comparison, compare.getLease());
                    case VALUE ->
                            new Condition.Bytewise(comparison, Keys.value(compare.getValue()));
                    case UNRECOGNIZED ->
                            throw new ConcordException.InvalidRequest(
                                    "a compare has an unknown target");
                };
        ByteString end = compare.getRangeEnd();
        return new Txn.Compare(
                Keys.key(compare.getKey()),
                end.isEmpty() ? each : new Condition.UpTo(Keys.end(end), each));
    }
}
