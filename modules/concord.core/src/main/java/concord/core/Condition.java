package concord.core;

import java.util.Optional;

/// A precondition on a key, which guards a write or selects the branch of a transaction. Conditions
/// are declarative, so every member evaluates them identically.
public sealed interface Condition {

    /// Always holds.
    Condition ALWAYS = new Always();

    /// Holds if the key exists.
    Condition PRESENT = new Exists(true);

    /// Holds if the key does not exist.
    Condition ABSENT = new Exists(false);

    /// Requires the key to have the given value. JSON is compared structurally, with `1` equal to
    /// `1.0`; raw values are compared byte by byte.
    static Condition value(Value expected) {
        return new Valued(Comparison.EQUAL, expected);
    }

    /// Requires the key to have been last written at the given revision.
    static Condition modRevision(long revision) {
        return new Numbered(Target.MOD_REVISION, Comparison.EQUAL, revision);
    }

    /// Requires the key to have the given version, which counts the writes since its creation.
    static Condition version(long version) {
        return new Numbered(Target.VERSION, Comparison.EQUAL, version);
    }

    /// Requires a field of the key's JSON value to satisfy a comparison, as in `field("/version",
    /// LESS, Value.of(2))`. It does not hold if the key or the field is absent.
    ///
    /// @throws ConcordException.InvalidRequest if `pointer` is not a JSON Pointer
    static Condition field(String pointer, Comparison comparison, Value operand) {
        return new Where(Predicate.field(pointer, comparison, operand));
    }

    /// A numeric attribute of an [Entry].
    enum Target {
        /// The number of writes to the key since it was created.
        VERSION,
        /// The revision that last wrote the key.
        MOD_REVISION,
        /// The revision that created the key.
        CREATE_REVISION,
        /// The id of the lease that the key belongs to, 0 for none.
        LEASE
    }

    /// The condition that always holds.
    record Always() implements Condition {}

    /// Tests the existence of the key.
    ///
    /// @param present whether the key must exist or must be absent
    record Exists(boolean present) implements Condition {}

    /// Compares a numeric attribute of the entry. In a transaction, all attributes of an absent key
    /// are 0.
    ///
    /// @param target the attribute
    /// @param comparison the operator
    /// @param operand the right-hand operand
    record Numbered(Target target, Comparison comparison, long operand) implements Condition {}

    /// Compares the value. Values of different types are unequal and unordered. Raw values are
    /// ordered as unsigned bytes, and JSON as in a [Predicate]; objects and arrays are unordered.
    ///
    /// @param comparison the operator
    /// @param operand the right-hand operand
    record Valued(Comparison comparison, Value operand) implements Condition {}

    /// Tests the value, which must be JSON.
    ///
    /// @param predicate the predicate to satisfy
    record Where(Predicate predicate) implements Condition {}

    /// Compares the value as unsigned bytes, whatever its type. JSON counts as its minified text.
    ///
    /// @param comparison the operator
    /// @param operand the right-hand operand
    record Bytewise(Comparison comparison, Value operand) implements Condition {}

    /// Extends a [Txn.Compare] to all keys from its own key up to a bound. An empty range counts as
    /// one absent key. Not allowed as the condition of a single write.
    ///
    /// @param end the exclusive upper bound; empty for none
    /// @param each the condition that every key must satisfy
    record UpTo(Optional<Key> end, Condition each) implements Condition {

        /// @throws ConcordException.InvalidRequest if `each` does not test a single key
        public UpTo {
            if (each instanceof UpTo || each instanceof Always) {
                throw new ConcordException.InvalidRequest(
                        "a compare of a range needs a condition that tests a single key");
            }
        }
    }
}
