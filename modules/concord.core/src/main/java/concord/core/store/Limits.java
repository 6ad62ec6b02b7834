package concord.core.store;

import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Put;
import concord.core.Settings;
import concord.core.Txn;
import concord.core.Value;
import concord.core.spi.Engine;
import concord.core.spi.Proposal;
import java.util.List;
import java.util.function.LongSupplier;

/// Configured limits, checked before a request is proposed.
///
/// @param own the largest value that this member accepts
/// @param common the largest value that all members accept
/// @param batchMax the most operations in a batch
public record Limits(long own, LongSupplier common, int batchMax) {

    static Limits of(Settings settings, Engine engine) {
        return new Limits(
                settings.get(Settings.VALUE_MAX_BYTES),
                engine::valueMaxBytes,
                settings.get(Settings.BATCH_MAX));
    }

    private long valueMaxBytes() {
        return Math.min(own, common.getAsLong());
    }

    /// Checks that the whole request fits a log entry. Values that pass one by one may exceed it
    /// together with keys, conditions and the other branch of a transaction.
    void check(Proposal proposal) {
        long most = valueMaxBytes() + Proposal.BESIDE_VALUE_MAX_BYTES;
        if (proposal.length() > most) {
            throw new ConcordException.ValueTooLarge(
                    "the request has "
                            + proposal.length()
                            + " bytes with all its keys, values and conditions; at most "
                            + most
                            + " are allowed (limits.value-max-bytes, and "
                            + Proposal.BESIDE_VALUE_MAX_BYTES
                            + " for keys and conditions). Nothing was written: split it, or compare"
                            + " revisions instead of values");
        }
    }

    void check(Operation operation) {
        if (operation instanceof Put put) {
            check(put.value());
        }
        if (operation instanceof Mutation<?> mutation) {
            check(mutation.condition());
        }
    }

    /// A batch is one command: its values together keep to the limit of one, so that the log
    /// carries it.
    void check(Txn txn) {
        checkCount(txn.compares().size());
        txn.compares().forEach(compare -> check(compare.condition()));
        check(txn.success());
        check(txn.failure());
    }

    private void check(List<Operation> operations) {
        checkCount(operations.size());
        long bytes = 0;
        for (Operation operation : operations) {
            check(operation);
            bytes += operation instanceof Put put ? put.value().length() : 0;
        }
        long most = valueMaxBytes();
        if (bytes > most) {
            throw new ConcordException.InvalidRequest(
                    "the values of a batch have "
                            + bytes
                            + " bytes together; at most "
                            + most
                            + " are allowed (limits.value-max-bytes): split it");
        }
    }

    void checkCount(int operations) {
        if (operations > batchMax) {
            throw new ConcordException.BatchTooLarge(operations, batchMax);
        }
    }

    static ConcordException.BatchTooLarge resultsTooLarge() {
        return new ConcordException.BatchTooLarge(
                "the entries of these keys have more than the "
                        + Txn.RESULTS_MAX_BYTES
                        + " bytes that one answer may have: ask for fewer keys at a time");
    }

    private void check(Condition condition) {
        if (condition instanceof Condition.Valued(_, Value operand)) {
            check(operand);
        }
    }

    private void check(Value value) {
        long most = valueMaxBytes();
        if (value.length() > most) {
            throw most == own
                    ? new ConcordException.ValueTooLarge(value.length(), most)
                    : new ConcordException.ValueTooLarge(
                            "value has "
                                    + value.length()
                                    + " bytes; at most "
                                    + most
                                    + " are allowed, the smallest limits.value-max-bytes of all"
                                    + " members");
        }
    }
}
