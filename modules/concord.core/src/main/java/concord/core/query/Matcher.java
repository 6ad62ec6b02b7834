package concord.core.query;

import concord.core.Comparison;
import concord.core.Predicate;
import concord.core.Value;
import concord.core.value.PlainJson;
import concord.core.value.StoredValue;
import concord.jackson.JsonToken;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A compiled predicate.
@FunctionalInterface
public interface Matcher {

    /// Tests a JSON document.
    boolean matches(byte[] json);

    /// Tests a value. One that has no [document][StoredValue#document] never matches.
    default boolean matches(StoredValue value, boolean includeRaw) {
        byte[] json = value.document(includeRaw);
        return json != null && matches(json);
    }

    /// Compiles a predicate.
    static Matcher of(Predicate predicate) {
        return switch (predicate) {
            case Predicate.Compare(String pointer, Comparison comparison, Value operand) -> {
                byte[] right = encoded(operand);
                yield field(pointer, left -> holds(left, comparison, right));
            }
            case Predicate.In(String pointer, List<Value> values) -> {
                Set<byte[]> rights = new TreeSet<>(Arrays::compareUnsigned);
                values.forEach(value -> rights.add(encoded(value)));
                yield field(pointer, rights::contains);
            }
            case Predicate.Exists(String pointer) -> field(pointer, any -> true);
            case Predicate.StartsWith(String pointer, String text) -> {
                byte[] beginning = Canonical.beginning(text);
                yield field(
                        pointer,
                        left ->
                                left.length >= beginning.length
                                        && Arrays.equals(
                                                left,
                                                0,
                                                beginning.length,
                                                beginning,
                                                0,
                                                beginning.length));
            }
            case Predicate.Contains(String pointer, Value part) -> contains(pointer, part);
            case Predicate.And(List<Predicate> all) -> {
                List<Matcher> matchers = all.stream().map(Matcher::of).toList();
                yield json -> matchers.stream().allMatch(it -> it.matches(json));
            }
            case Predicate.Or(List<Predicate> any) -> {
                List<Matcher> matchers = any.stream().map(Matcher::of).toList();
                yield json -> matchers.stream().anyMatch(it -> it.matches(json));
            }
            case Predicate.IncludingRaw(Predicate whole) -> of(whole);
            case Predicate.Not(Predicate other) -> {
                Matcher matcher = of(other);
                yield json -> !matcher.matches(json);
            }
        };
    }

    /// Evaluates a comparison of two values.
    static boolean holds(StoredValue left, Comparison comparison, StoredValue right) {
        if (left.isJson() && right.isJson()) {
            if (comparison == Comparison.EQUAL && left.equals(right)) {
                return true;
            }
            return holds(Canonical.of(left.array()), comparison, Canonical.of(right.array()));
        }
        if (left.isJson() || right.isJson()) {
            return comparison == Comparison.NOT_EQUAL;
        }
        return comparison.holds(Arrays.compareUnsigned(left.array(), right.array()));
    }

    private static boolean holds(byte[] left, Comparison comparison, byte[] right) {
        return switch (comparison) {
            case EQUAL -> Arrays.equals(left, right);
            case NOT_EQUAL -> !Arrays.equals(left, right);
            case LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
                    Canonical.areOrdered(left, right)
                            && comparison.holds(Arrays.compareUnsigned(left, right));
        };
    }

    private static Matcher contains(String pointer, Value part) {
        Pointer at = Pointer.of(pointer);
        byte[] wanted = encoded(part);
        Texts.@Nullable Search search =
                PlainJson.read(part) instanceof String text
                        ? new Texts.Search(text.getBytes(StandardCharsets.UTF_8))
                        : null;
        Pointer.Test test =
                (json, parser) -> {
                    if (parser.currentToken() == JsonToken.VALUE_STRING) {
                        return search != null && search.isIn(Texts.current(json, parser));
                    }
                    boolean isArray = parser.currentToken() == JsonToken.START_ARRAY;
                    while (isArray && parser.nextToken() != JsonToken.END_ARRAY) {
                        if (Arrays.equals(Canonical.encode(json, parser), wanted)) {
                            return true;
                        }
                    }
                    return false;
                };
        return json -> at.has(json, test);
    }

    private static Matcher field(String pointer, java.util.function.Predicate<byte[]> test) {
        Pointer at = Pointer.of(pointer);
        Pointer.Test encoded = (json, parser) -> test.test(Canonical.encode(json, parser));
        return json -> at.has(json, encoded);
    }

    private static byte[] encoded(Value value) {
        return Canonical.of(StoredValue.of(value).array());
    }
}
