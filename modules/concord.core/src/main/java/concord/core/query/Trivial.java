package concord.core.query;

import concord.core.Comparison;
import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Predicate;
import concord.core.Query;
import concord.core.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Recognizes filters that let everything pass, as a script makes them from an empty list or an
/// unset variable.
public final class Trivial {

    /// Each printable ASCII character and some others, and longer keys of a character that no
    /// pattern names.
    private static final List<Key> PROBES =
            Stream.concat(
                            IntStream.rangeClosed(' ', '~').mapToObj(Character::toString),
                            Stream.of(
                                    "\t",
                                    "é",
                                    "a/1",
                                    "\ue000",
                                    "\ue000\ue000",
                                    "\ue000".repeat(300)))
                    .map(Key::of)
                    .toList();

    /// No key is lower. It stands for the bounds of a range that has none.
    static final Key FIRST_KEY = Key.of(new byte[1]);

    /// The comparisons with the empty text that about every text passes, and that about none does.
    private static final Set<Comparison> ABOVE =
            Set.of(Comparison.GREATER, Comparison.GREATER_OR_EQUAL);

    private static final Set<Comparison> BELOW = Set.of(Comparison.LESS, Comparison.LESS_OR_EQUAL);

    private Trivial() {}

    /// Refuses to delete by a query that has a filter without effect, or that has no filter and is
    /// not [Query#all] itself.
    ///
    /// @throws ConcordException.InvalidRequest if so
    @SuppressWarnings("ReferenceEquality") // an equal query may have lost its filters by mistake
    public static void refuseToDelete(Query query) {
        refuse("prefix", query.prefix().filter(String::isEmpty));
        refuse("suffix", query.suffix().filter(String::isEmpty));
        refuse("contains", query.contains().filter(String::isEmpty));
        refuse("pattern", query.pattern().filter(Trivial::matchesEveryKey));
        refuse("range", query.from().filter(it -> it.equals(FIRST_KEY) && query.to().isEmpty()));
        refuse("where", query.where().filter(it -> hasPartThatIsAlways(true, it)));
        if (query.isWhole() && query != Query.all()) {
            throw new ConcordException.InvalidRequest(
                    "the query has no filter, so it would delete every key. If that is meant, give"
                            + " nothing but \"all\": true, --all or Query.all()");
        }
    }

    private static void refuse(String filter, Optional<?> withoutEffect) {
        if (withoutEffect.isPresent()) {
            throw new ConcordException.InvalidRequest(
                    "the filter '"
                            + filter
                            + "', or a part of it, lets everything pass, as an unset variable or an"
                            + " empty list does, so the delete would remove more than it says. Give"
                            + " it a value, or leave it out");
        }
    }

    /// A part that is never true only narrows a delete, unless it is negated.
    private static boolean hasPartThatIsAlways(boolean result, Predicate predicate) {
        if (isAlways(result, predicate)) {
            return true;
        }
        return switch (predicate) {
            case Predicate.And(var all) ->
                    all.stream().anyMatch(it -> hasPartThatIsAlways(result, it));
            case Predicate.Or(var any) ->
                    any.stream().anyMatch(it -> hasPartThatIsAlways(result, it));
            case Predicate.Not(var other) -> hasPartThatIsAlways(!result, other);
            case Predicate.IncludingRaw(var whole) -> hasPartThatIsAlways(result, whole);
            default -> false;
        };
    }

    /// Whether a regular expression is found in every key, as far as asking it can tell.
    ///
    /// An expression that spares only certain keys, such as `^([^t]|t[^m])`, passes any fixed
    /// probes. It needs negated classes for that, so it is asked again without the negation.
    static boolean matchesEveryKey(String pattern) {
        return matchesProbes(pattern) && matchesProbes(pattern.replace("[^", "["));
    }

    private static boolean matchesProbes(String expression) {
        try {
            KeyPattern pattern = KeyPattern.of(expression);
            return pattern.withStack(() -> PROBES.stream().allMatch(pattern::matches));
        } catch (ConcordException.InvalidRequest e) {
            return false; // it selects nothing
        }
    }

    /// Whether a predicate gives a result for every document, whatever that contains. A search for
    /// or a bound of an empty text counts as true, although it spares the documents that lack its
    /// field.
    private static boolean isAlways(boolean result, Predicate predicate) {
        return switch (predicate) {
            case Predicate.And(var all) -> result ? allAre(true, all) : oneIs(false, all);
            case Predicate.Or(var any) -> result ? oneIs(true, any) : allAre(false, any);
            case Predicate.Not(var other) -> isAlways(!result, other);
            case Predicate.IncludingRaw(var whole) -> isAlways(result, whole);
            case Predicate.In in -> !result && in.values().isEmpty();
            case Predicate.Exists(var pointer) -> result && pointer.isEmpty();
            case Predicate.Compare(var pointer, var comparison, var operand) ->
                    operand.equals(Value.of("")) && (result ? ABOVE : BELOW).contains(comparison);
            case Predicate.StartsWith it -> result && it.beginning().isEmpty();
            case Predicate.Contains it -> result && it.part().equals(Value.of(""));
        };
    }

    private static boolean allAre(boolean result, List<Predicate> predicates) {
        return predicates.stream().allMatch(it -> isAlways(result, it));
    }

    private static boolean oneIs(boolean result, List<Predicate> predicates) {
        return predicates.stream().anyMatch(it -> isAlways(result, it));
    }
}
