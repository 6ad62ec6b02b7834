package concord.core.query;

import concord.core.Comparison;
import concord.core.Predicate;
import concord.core.Value;
import concord.core.value.StoredValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A part of a predicate that an index can evaluate. Every matching value lies within one of the
/// spans, but candidates must still be checked against the predicate.
///
/// @param predicate the part
/// @param pointer its field
/// @param isEquality whether it selects individual values
/// @param spans the index ranges to scan
public record Sargable(Predicate predicate, String pointer, boolean isEquality, List<Span> spans) {

    /// A span of encodings.
    public static final class Span {
        private final byte[] from;
        private final byte[] to;

        private Span(byte[] from, byte[] to) {
            this.from = from;
            this.to = to;
        }

        /// The first encoding.
        public byte[] from() {
            return from;
        }

        /// The first encoding after it.
        public byte[] to() {
            return to;
        }

        /// Whether an encoding belongs to it.
        public boolean contains(byte[] encoded) {
            return Arrays.compareUnsigned(encoded, from) >= 0
                    && Arrays.compareUnsigned(encoded, to) < 0;
        }
    }

    /// The span of one value.
    public static Span equalTo(Value value) {
        return equalTo(encoded(value));
    }

    /// The span of one encoding.
    public static Span equalTo(byte[] encoded) {
        return new Span(encoded, after(encoded));
    }

    /// The span of the documents that have [IndexedValues#tooMany] values.
    public static Span tooMany() {
        return equalTo(IndexedValues.tooMany());
    }

    /// The span from one value to another, both included; empty where their types differ.
    public static Span between(Value from, Value to) {
        byte[] first = encoded(from);
        byte[] last = encoded(to);
        return new Span(first, Canonical.areOrdered(first, last) ? after(last) : first);
    }

    /// Returns the indexable parts of a predicate, equalities first.
    public static List<Sargable> of(Predicate predicate) {
        List<Sargable> found = new ArrayList<>();
        collect(predicate, found);
        found.sort((a, b) -> Boolean.compare(b.isEquality, a.isEquality));
        return found;
    }

    private static void collect(Predicate predicate, List<Sargable> found) {
        switch (predicate) {
            case Predicate.IncludingRaw(var whole) -> collect(whole, found);
            case Predicate.And(var all) -> all.forEach(it -> collect(it, found));
            case Predicate.Compare(var pointer, var comparison, var operand) ->
                    compare(predicate, pointer, comparison, operand, found);
            case Predicate.In(var pointer, var values) -> {
                if (values.stream().allMatch(it -> isIndexed(encoded(it)))) {
                    List<Span> spans = values.stream().map(Sargable::equalTo).toList();
                    found.add(new Sargable(predicate, pointer, true, spans));
                }
            }
            case Predicate.StartsWith(var pointer, var text) -> {
                byte[] beginning = Canonical.beginning(text);
                found.add(range(predicate, pointer, beginning, after(beginning)));
            }
            // An index does not help with the rest.
            case Predicate.Exists exists -> {}
            case Predicate.Contains contains -> {}
            case Predicate.Or or -> {}
            case Predicate.Not not -> {}
        }
    }

    private static void compare(
            Predicate predicate,
            String pointer,
            Comparison comparison,
            Value operand,
            List<Sargable> found) {
        byte[] encoded = encoded(operand);
        if (!isIndexed(encoded)) {
            return;
        }
        if (comparison == Comparison.EQUAL) {
            found.add(new Sargable(predicate, pointer, true, List.of(equalTo(operand))));
        } else if (comparison != Comparison.NOT_EQUAL && encoded[0] != Canonical.OBJECT) {
            byte[] first = {encoded[0] == Canonical.TRUE ? Canonical.FALSE : encoded[0]};
            byte[] end = {
                (byte) (encoded[0] == Canonical.FALSE ? Canonical.TRUE + 1 : encoded[0] + 1)
            };
            found.add(
                    switch (comparison) {
                        case LESS -> range(predicate, pointer, first, encoded);
                        case LESS_OR_EQUAL -> range(predicate, pointer, first, after(encoded));
                        case GREATER -> range(predicate, pointer, after(encoded), end);
                        default -> range(predicate, pointer, encoded, end);
                    });
        }
    }

    private static Sargable range(Predicate predicate, String pointer, byte[] from, byte[] to) {
        return new Sargable(predicate, pointer, false, List.of(new Span(from, to)));
    }

    /// Nulls are not indexed, and arrays are indexed only by element.
    private static boolean isIndexed(byte[] encoded) {
        return encoded[0] != Canonical.NULL && encoded[0] != Canonical.ARRAY;
    }

    /// Returns the exclusive upper bound of a prefix, which must not be all 0xff.
    private static byte[] after(byte[] bytes) {
        int last = bytes.length - 1;
        while (bytes[last] == (byte) 0xff) {
            last--;
        }
        byte[] end = Arrays.copyOf(bytes, last + 1);
        end[last]++;
        return end;
    }

    private static byte[] encoded(Value value) {
        return Canonical.of(StoredValue.of(value).array());
    }
}
