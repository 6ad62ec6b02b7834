package concord.core;

import concord.core.value.Utf8;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// An atomic if-then-else transaction. If all compares hold, the `success` operations run;
/// otherwise the `failure` operations do. Operations run in order and see the effects of earlier
/// ones. All writes share one revision.
///
/// It takes effect whole or not at all. If the condition of one of its writes does not hold, or a
/// key that it touches beside other writes is absent, it writes nothing and fails with
/// [ConcordException.ConditionFailed]. For writes that may fail one by one, use [Store#bulk].
///
/// An operation may itself be a transaction. All compares, including nested ones, see the state
/// before the first operation.
///
/// ```java
/// Txn transfer = Txn.when("account/a", Condition.version(3))
///         .then(Put.of("account/a", Value.of(70)), Put.of("account/b", Value.of(30)))
///         .otherwise(Get.of("account/a"));
/// boolean isDone = store.txn(transfer).succeeded();
/// ```
///
/// @param compares the conditions to evaluate
/// @param success the operations to run if all conditions hold
/// @param failure the operations to run otherwise
/// @param idempotencyKey makes a retry return the original result instead of running again; results
///   are retained for 15 minutes, up to the newest 100,000 and 64 MiB in total
public record Txn(
        List<Compare> compares,
        List<Operation> success,
        List<Operation> failure,
        Optional<String> idempotencyKey)
        implements Operation {

    /// The maximum number of nesting levels, including the outermost transaction.
    public static final int DEPTH_MAX = 32;

    /// The maximum length of an idempotency key, in UTF-8 bytes.
    public static final int IDEMPOTENCY_KEY_MAX_BYTES = 255;

    /// The maximum total size of the entries returned by a transaction or by [Store#getAll]: 64
    /// MiB. A single entry can always be read.
    public static final long RESULTS_MAX_BYTES = 64L << 20;

    /// The overhead charged per entry, in addition to its key and value.
    private static final long RESULT_BYTES = 128;

    /// Returns the size that an entry contributes to [#RESULTS_MAX_BYTES].
    public static long resultBytes(Entry entry) {
        return RESULT_BYTES + entry.key().length() + entry.value().length();
    }

    /// A condition on one key.
    ///
    /// @param key the key
    /// @param condition the condition
    public record Compare(Key key, Condition condition) {

        /// Returns the keys that are tested: one, unless the condition is a [Condition.UpTo].
        public Range range() {
            return condition instanceof Condition.UpTo(var end, var each)
                    ? Range.of(Optional.of(key), end, false)
                    : Range.closed(key, key);
        }
    }

    /// Keeps copies of the lists.
    ///
    /// @throws ConcordException.InvalidRequest if an operation reads as of a past revision, or the
    ///   idempotency key is empty or too long
    public Txn {
        compares = List.copyOf(compares);
        success = List.copyOf(success);
        failure = List.copyOf(failure);
        success.forEach(Txn::check);
        failure.forEach(Txn::check);
        idempotencyKey.ifPresent(key -> {
            int length = Utf8.of("idempotency_key", key).length;
            if (length < 1 || length > IDEMPOTENCY_KEY_MAX_BYTES) {
                throw new ConcordException.InvalidRequest(
                        "idempotency_key has "
                                + length
                                + " bytes; it must have 1 to "
                                + IDEMPOTENCY_KEY_MAX_BYTES);
            }
        });
    }

    private static void check(Operation operation) {
        if (operation instanceof Range range && range.revision().isPresent()) {
            throw new ConcordException.InvalidRequest(
                    "revision is not allowed for a range within a transaction, which always reads"
                            + " the latest state");
        }
        if (operation instanceof Txn nested && nested.idempotencyKey.isPresent()) {
            throw new ConcordException.InvalidRequest(
                    "a nested transaction has an idempotency_key; give it to the outermost one");
        }
        if (depth(operation) >= DEPTH_MAX) {
            throw new ConcordException.InvalidRequest(
                    "transactions are nested more than " + DEPTH_MAX + " deep; flatten them");
        }
    }

    private static int depth(Operation operation) {
        return operation instanceof Txn txn
                ? 1 + txn.branches().mapToInt(Txn::depth).max().orElse(0)
                : 0;
    }

    private Stream<Operation> branches() {
        return Stream.concat(success.stream(), failure.stream());
    }

    /// Returns an unconditional transaction.
    public static Txn of(Operation... operations) {
        return new Txn(List.of(), List.of(operations), List.of(), Optional.empty());
    }

    /// Starts a transaction with one compare. Add more with [#and].
    public static Txn when(Key key, Condition condition) {
        return new Txn(
                List.of(new Compare(key, condition)), List.of(), List.of(), Optional.empty());
    }

    /// Starts a transaction with one compare on a string key.
    public static Txn when(String key, Condition condition) {
        return when(Key.of(key), condition);
    }

    /// Returns a copy with an additional compare.
    public Txn and(Key key, Condition condition) {
        List<Compare> more = new ArrayList<>(compares);
        more.add(new Compare(key, condition));
        return new Txn(more, success, failure, idempotencyKey);
    }

    /// Returns a copy with an additional compare on a string key.
    public Txn and(String key, Condition condition) {
        return and(Key.of(key), condition);
    }

    /// Returns a copy that also runs the given operations if all compares hold.
    public Txn then(Operation... operations) {
        return new Txn(compares, joined(success, operations), failure, idempotencyKey);
    }

    /// Returns a copy that also runs the given operations if any compare fails.
    public Txn otherwise(Operation... operations) {
        return new Txn(compares, success, joined(failure, operations), idempotencyKey);
    }

    private static List<Operation> joined(List<Operation> first, Operation... more) {
        return Stream.concat(first.stream(), Stream.of(more)).toList();
    }

    /// Returns whether both branches are read-only.
    public boolean onlyReads() {
        return branches().allMatch(Txn::onlyReads);
    }

    private static boolean onlyReads(Operation operation) {
        return switch (operation) {
            case Get get -> true;
            case Range range -> true;
            case CountedRange countedRange -> true;
            case Mutation<?> mutation -> false;
            case DeleteRange deleteRange -> false;
            case Txn nested -> nested.onlyReads();
        };
    }

    /// Returns a copy with an idempotency key, so that retries do not run it again.
    public Txn once(String key) {
        return new Txn(compares, success, failure, Optional.of(key));
    }
}
