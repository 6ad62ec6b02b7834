package concord.etcd;

import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Get;
import concord.core.Key;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Range;
import concord.core.Txn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/// The keys that operations may put and delete. etcd rejects a transaction that could put a key
/// twice, or both put and delete it. It overlooks a range without an end, with which clients
/// replace all keys.
final class WriteSet {

    private final NavigableSet<Key> puts = new TreeSet<>();
    private final List<Range> deletes = new ArrayList<>();

    private WriteSet() {}

    static void requireNoConflict(Txn txn) {
        of(txn);
    }

    private static WriteSet of(Operation operation) {
        WriteSet set = new WriteSet();
        switch (operation) {
            case Delete delete -> set.deletes.add(Range.closed(delete.key(), delete.key()));
            case DeleteRange delete -> set.deletes.add(delete.range());
            case Mutation<?> put -> set.puts.add(put.key());
            case Txn txn -> { // only one branch runs, so the two cannot conflict
                set.add(of(txn.success()));
                set.add(of(txn.failure()));
            }
            case Get get -> {}
            case Range range -> {}
            case CountedRange countedRange -> {}
        }
        return set;
    }

    private static WriteSet of(List<Operation> branch) {
        WriteSet all = new WriteSet();
        for (Operation operation : branch) {
            WriteSet next = of(operation);
            EtcdError.DUPLICATE_KEY.throwIf(
                    !Collections.disjoint(all.puts, next.puts)
                            || all.putsWithin(next.deletes)
                            || next.putsWithin(all.deletes));
            all.add(next);
        }
        return all;
    }

    private void add(WriteSet other) {
        puts.addAll(other.puts);
        deletes.addAll(other.deletes);
    }

    private boolean putsWithin(List<Range> ranges) {
        for (Range range : ranges) {
            Key first = puts.ceiling(range.from().orElseThrow());
            int order = first == null ? 1 : range.to().map(first::compareTo).orElse(1);
            if (order < 0 || (order == 0 && range.toInclusive())) {
                return true;
            }
        }
        return false;
    }
}
