package concord.core.machine;

import concord.core.Operation;
import concord.core.Result;
import concord.core.Txn;
import concord.core.TxnResult;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/// The path that a transaction takes. It is decided as a whole before any operation runs.
///
/// @param succeeded whether all compares held
/// @param operations the operations of the chosen branch
/// @param nested the paths of the transactions among them, in order
record Branch(boolean succeeded, List<Operation> operations, List<Branch> nested) {

    /// Evaluates the compares at a revision and a log time.
    static Branch of(
            Txn txn, Entries entries, long revision, long time, ConditionEvaluator conditions) {
        boolean succeeded = true;
        for (Txn.Compare compare : txn.compares()) {
            succeeded = succeeded && holds(compare, entries, revision, time, conditions);
        }
        List<Operation> operations = succeeded ? txn.success() : txn.failure();
        List<Branch> nested = new ArrayList<>();
        for (Operation operation : operations) {
            if (operation instanceof Txn inner) {
                nested.add(of(inner, entries, revision, time, conditions));
            }
        }
        return new Branch(succeeded, operations, nested);
    }

    private static boolean holds(
            Txn.Compare compare,
            Entries entries,
            long revision,
            long time,
            ConditionEvaluator conditions) {
        Iterator<Chain> chains = new Scan(entries, compare.range(), revision, time).chains();
        boolean holds = chains.hasNext() || conditions.holds(compare.condition(), null);
        while (holds && chains.hasNext()) {
            holds = conditions.holds(compare.condition(), chains.next().aliveAt(revision, time));
        }
        return holds;
    }

    /// The operations in the order of execution, with nested transactions replaced by theirs.
    List<Operation> steps() {
        if (nested.isEmpty()) {
            return operations;
        }
        Iterator<Branch> inner = nested.iterator();
        List<Operation> steps = new ArrayList<>();
        operations.forEach(
                it -> steps.addAll(it instanceof Txn ? inner.next().steps() : List.of(it)));
        return steps;
    }

    /// Arranges the results of [#steps] in the shape of the transaction.
    TxnResult result(Iterator<Result> steps, long revision) {
        Iterator<Branch> inner = nested.iterator();
        List<Result> results = new ArrayList<>(operations.size());
        operations.forEach(it ->
                results.add(
                        it instanceof Txn ? inner.next().result(steps, revision) : steps.next()));
        return new TxnResult(succeeded, revision, results);
    }
}
