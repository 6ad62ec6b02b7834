package concord.core.query;

import static concord.core.query.Span.after;

import concord.core.Comparison;
import concord.core.Predicate;
import concord.core.Value;
import concord.core.query.Matcher.Times;
import java.util.ArrayList;
import java.util.List;

/// A part of a predicate that an index can evaluate. Every matching value lies within one of the
/// spans, but candidates must still be checked against the predicate.
///
/// @param predicate the part
/// @param pointer its field
/// @param isEquality whether it selects individual values
/// @param spans the index ranges to scan
public record Sargable(Predicate predicate, String pointer, boolean isEquality, List<Span> spans) {

    /// Returns the indexable parts of a predicate, equalities first.
    public static List<Sargable> of(Predicate predicate, Times times) {
        List<Sargable> found = new ArrayList<>();
        collect(predicate, times, found);
        found.sort((a, b) -> Boolean.compare(b.isEquality, a.isEquality));
        return found;
    }

    private static void collect(Predicate predicate, Times times, List<Sargable> found) {
        switch (predicate) {
            case Predicate.IncludingRaw(var whole) -> collect(whole, times, found);
            case Predicate.And(var all) -> all.forEach(it -> collect(it, times, found));
            case Predicate.Compare(var pointer, var comparison, var operand) -> {
                TimeFilter ofTime = times.of(comparison, operand);
                if (ofTime == null) {
                    compare(predicate, pointer, comparison, operand, found);
                } else if (comparison != Comparison.NOT_EQUAL) {
                    boolean isEquality = comparison == Comparison.EQUAL;
                    found.add(
                            new Sargable(
                                    predicate, pointer, isEquality, List.of(new Span(ofTime))));
                }
            }
            case Predicate.In(var pointer, var values) -> {
                if (values.stream().allMatch(it -> isIndexed(Canonical.of(it)))) {
                    List<Span> spans = new ArrayList<>();
                    values.forEach(it -> spans.add(Span.equalTo(Canonical.of(it))));
                    TimeFilter ofTimes = times.anyOf(values);
                    if (ofTimes != null) {
                        spans.add(new Span(ofTimes));
                    }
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
        byte[] encoded = Canonical.of(operand);
        if (!isIndexed(encoded)) {
            return;
        }
        if (comparison == Comparison.EQUAL) {
            found.add(new Sargable(predicate, pointer, true, List.of(Span.equalTo(encoded))));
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
}
