package concord.core.command;

import concord.core.Condition;
import concord.core.DeleteRange;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Touch;
import concord.core.Txn;
import concord.core.query.TimeFilter;
import java.util.List;
import java.util.function.Predicate;

/// Searches an operation, with all branches and nested transactions.
public final class Steps {

    private Steps() {}

    /// Whether an operation, or one within it, passes a test.
    public static boolean any(Operation operation, Predicate<Operation> test) {
        return count(operation, test) > 0;
    }

    private static int count(Operation operation, Predicate<Operation> test) {
        return (test.test(operation) ? 1 : 0)
                + (operation instanceof Txn txn
                        ? count(txn.success(), test) + count(txn.failure(), test)
                        : 0);
    }

    private static int count(List<Operation> operations, Predicate<Operation> test) {
        int count = 0;
        for (Operation operation : operations) {
            count += count(operation, test);
        }
        return count;
    }

    /// Whether a transaction has a write that can fail by itself: one with a condition, or a touch
    /// beside other writes. Any other transaction is whole without [Command.Transact#isWhole].
    public static boolean canFailInPart(Txn txn) {
        return any(txn, Steps::isConditional)
                || (any(txn, Touch.class::isInstance) && count(txn, Steps::isWrite) > 1);
    }

    private static boolean isWrite(Operation step) {
        return step instanceof Mutation<?> || step instanceof DeleteRange;
    }

    private static boolean isConditional(Operation step) {
        return step instanceof Mutation<?> it && !(it.condition() instanceof Condition.Always);
    }

    static boolean compareTimes(Operation operation) {
        return any(
                operation,
                step ->
                        step instanceof Txn txn
                                ? txn.compares().stream()
                                        .anyMatch(it -> TimeFilter.isIn(it.condition()))
                                : step instanceof Mutation<?> it
                                        && TimeFilter.isIn(it.condition()));
    }
}
