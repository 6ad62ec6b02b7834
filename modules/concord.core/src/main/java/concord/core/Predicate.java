package concord.core;

import concord.core.query.Pointer;
import concord.core.query.PredicateJson;
import java.util.List;

/// A test on a JSON document, whose fields are addressed by JSON Pointer (RFC 6901).
///
/// A missing field matches only through [#not]. A field of a different type than the operand
/// matches only `!=` or through [#not]. Raw values match only through [#includingRaw].
///
/// Numbers are compared by exact value (`1` equals `1.0`) and strings by code point; `false` is
/// less than `true`. Objects and arrays support equality but are unordered.
///
/// Dates, times and durations in ISO 8601, as `java.time` values are stored, compare as times. If
/// an order that decides a request cannot be known, as between an `Instant` and a `LocalDateTime`
/// of the same day, the request fails with [ConcordException.InvalidRequest].
///
/// ```java
/// Predicate adultAdmin = Predicate.field("/age", Comparison.GREATER_OR_EQUAL, Value.of(18))
///         .and(Predicate.field("/role", Comparison.EQUAL, Value.of("admin")));
/// ```
public sealed interface Predicate {

    /// The maximum nesting depth.
    int MAX_DEPTH = 32;

    /// The maximum number of values in an [In].
    int MAX_VALUES = 500;

    /// Matches if a field satisfies a comparison.
    ///
    /// @throws ConcordException.InvalidRequest if `pointer` is not a JSON Pointer, or the operand
    ///   is raw bytes
    static Predicate field(String pointer, Comparison comparison, Value operand) {
        return new Compare(pointer, comparison, operand);
    }

    /// Matches if a field equals the operand.
    static Predicate equal(String pointer, Value operand) {
        return field(pointer, Comparison.EQUAL, operand);
    }

    /// Matches if a field equals any of the values.
    static Predicate in(String pointer, List<Value> values) {
        return new In(pointer, values);
    }

    /// Matches if a field is present, even if it is `null`.
    static Predicate exists(String pointer) {
        return new Exists(pointer);
    }

    /// Matches if a field is a string with the given prefix.
    static Predicate startsWith(String pointer, String beginning) {
        return new StartsWith(pointer, beginning);
    }

    /// Matches if a field is a string with the given substring, or an array with the given element.
    static Predicate contains(String pointer, Value part) {
        return new Contains(pointer, part);
    }

    /// Parses a predicate from JSON: `{"field":"/age","op":">=","value":30}`, `{"and":[…]}`,
    /// `{"or":[…]}`, `{"not":…}` or `{"include_raw":…}`. The operators are `=` `!=` `<` `<=` `>`
    /// `>=` `in` `exists` `starts-with` `contains`.
    ///
    /// @throws ConcordException.InvalidRequest if it is not a valid predicate
    static Predicate parse(String json) {
        return PredicateJson.read(PredicateJson.tree(json), "where");
    }

    /// Returns the JSON form that [#parse] accepts.
    default String toJson() {
        return PredicateJson.write(this);
    }

    /// Returns the logical AND of this predicate and another.
    default Predicate and(Predicate other) {
        return new And(List.of(this, other));
    }

    /// Returns the logical OR of this predicate and another.
    default Predicate or(Predicate other) {
        return new Or(List.of(this, other));
    }

    /// Returns the negation of this predicate.
    default Predicate not() {
        return new Not(this);
    }

    /// Returns a predicate that also tests raw values that are JSON, such as etcd's clients write.
    /// Other raw values never match. Call it last: the result cannot be part of another predicate.
    ///
    /// @since 0.2.0
    default Predicate includingRaw() {
        return includesRaw() ? this : new IncludingRaw(this);
    }

    /// Returns whether raw values that are JSON are tested.
    ///
    /// @since 0.2.0
    default boolean includesRaw() {
        return this instanceof IncludingRaw;
    }

    /// Returns the nesting depth, which is 1 for a test of a single field.
    int depth();

    /// Compares a field. `!=` matches only if the field is present and differs.
    ///
    /// @param pointer the field
    /// @param comparison the operator
    /// @param operand the right-hand operand
    record Compare(String pointer, Comparison comparison, Value operand) implements Predicate {

        /// Checks the pointer and the operand.
        public Compare {
            Pointer.check(pointer);
            operand = PredicateJson.checked(operand);
        }

        @Override
        public int depth() {
            return 1;
        }
    }

    /// Matches if a field equals any of the values.
    ///
    /// @param pointer the field
    /// @param values the accepted values
    record In(String pointer, List<Value> values) implements Predicate {

        /// Checks the pointer and the values, and keeps a copy.
        public In {
            Pointer.check(pointer);
            values = values.stream().map(PredicateJson::checked).toList();
            if (values.size() > MAX_VALUES) {
                throw new ConcordException.InvalidRequest(
                        "where has "
                                + values.size()
                                + " values in one 'in'; at most "
                                + MAX_VALUES);
            }
        }

        @Override
        public int depth() {
            return 1;
        }
    }

    /// Matches if a field is present.
    ///
    /// @param pointer the field
    record Exists(String pointer) implements Predicate {

        /// Checks the pointer.
        public Exists {
            Pointer.check(pointer);
        }

        @Override
        public int depth() {
            return 1;
        }
    }

    /// Matches if a field is a string with a given prefix.
    ///
    /// @param pointer the field
    /// @param beginning the prefix
    record StartsWith(String pointer, String beginning) implements Predicate {

        /// Checks the pointer.
        public StartsWith {
            Pointer.check(pointer);
            Value.of(beginning); // rejects an unpaired surrogate
        }

        @Override
        public int depth() {
            return 1;
        }
    }

    /// Matches if a string field contains a substring, or an array field contains an element.
    ///
    /// @param pointer the field
    /// @param part the substring or element
    record Contains(String pointer, Value part) implements Predicate {

        /// Checks the pointer and the part.
        public Contains {
            Pointer.check(pointer);
            part = PredicateJson.checked(part);
        }

        @Override
        public int depth() {
            return 1;
        }
    }

    /// A conjunction, which is true if empty.
    ///
    /// @param all the operands
    record And(List<Predicate> all) implements Predicate {

        /// Checks the depth and keeps a copy.
        public And {
            all = List.copyOf(all);
            PredicateJson.checkNesting(all);
        }

        @Override
        public int depth() {
            return PredicateJson.depthOver(all);
        }
    }

    /// A disjunction, which is false if empty.
    ///
    /// @param any the operands
    record Or(List<Predicate> any) implements Predicate {

        /// Checks the depth and keeps a copy.
        public Or {
            any = List.copyOf(any);
            PredicateJson.checkNesting(any);
        }

        @Override
        public int depth() {
            return PredicateJson.depthOver(any);
        }
    }

    /// A negation.
    ///
    /// @param predicate the operand
    record Not(Predicate predicate) implements Predicate {

        /// Checks the depth.
        public Not {
            PredicateJson.checkNesting(List.of(predicate));
        }

        @Override
        public int depth() {
            return 1 + predicate.depth();
        }
    }

    /// Applies a predicate to JSON values and to raw values that are JSON.
    ///
    /// @param predicate the whole test
    /// @since 0.2.0
    record IncludingRaw(Predicate predicate) implements Predicate {

        /// Checks the depth.
        public IncludingRaw {
            PredicateJson.checkNesting(List.of(predicate));
        }

        @Override
        public int depth() {
            return 1 + predicate.depth();
        }
    }
}
