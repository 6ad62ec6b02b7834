package concord.core.model;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Comparison;
import concord.core.ConcordException;
import concord.core.Index;
import concord.core.Predicate;
import concord.core.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Predicates and indexed values, on Jackson's trees. It shares no code with the store's queries.
final class Documents {

    private Documents() {}

    static boolean holds(Predicate predicate, Value value) {
        return tree(value, predicate.includesRaw()).filter(it -> holds(predicate, it)).isPresent();
    }

    static boolean holds(Value left, Comparison comparison, Value right) {
        if (left.isJson() != right.isJson()) {
            return comparison == Comparison.NOT_EQUAL;
        }
        return left.isJson()
                ? holds(left.json(), comparison, right.json())
                : comparison.holds(Arrays.compareUnsigned(left.bytes(), right.bytes()));
    }

    private static boolean holds(Predicate predicate, JsonNode tree) {
        return switch (predicate) {
            case Predicate.Compare(var field, var comparison, var operand) ->
                    at(tree, field).anyMatch(it -> holds(it, comparison, operand.json()));
            case Predicate.In(var field, var values) ->
                    values.stream().anyMatch(it -> areEqual(tree.at(field), it.json()));
            case Predicate.Exists(var field) -> !tree.at(field).isMissingNode();
            case Predicate.StartsWith(var field, var text) ->
                    at(tree, field).anyMatch(it -> it.isTextual() && it.asText().startsWith(text));
            case Predicate.Contains(var field, var part) -> contains(tree.at(field), part.json());
            case Predicate.And(var all) -> all.stream().allMatch(it -> holds(it, tree));
            case Predicate.Or(var any) -> any.stream().anyMatch(it -> holds(it, tree));
            case Predicate.Not(var other) -> !holds(other, tree);
            case Predicate.IncludingRaw(var whole) -> holds(whole, tree);
        };
    }

    static boolean holds(JsonNode left, Comparison comparison, JsonNode right) {
        if (left.getNodeType() == right.getNodeType() && left.isValueNode()) {
            return comparison.holds(compare(left, right));
        }
        return comparison == (areEqual(left, right) ? Comparison.EQUAL : Comparison.NOT_EQUAL);
    }

    /// The order of two scalars of one type.
    static int compare(JsonNode left, JsonNode right) {
        return left.isNumber()
                ? left.decimalValue().compareTo(right.decimalValue())
                : Arrays.compare(
                        left.asText().codePoints().toArray(),
                        right.asText().codePoints().toArray());
    }

    static boolean areEqual(JsonNode left, JsonNode right) {
        return left.equals(Documents::difference, right);
    }

    private static int difference(JsonNode scalar, JsonNode other) {
        return scalar.getNodeType() == other.getNodeType() ? compare(scalar, other) : 1;
    }

    /// The field, or its elements if it is an array, without nulls.
    static List<JsonNode> indexed(Index index, Value value) {
        return tree(value, index.includesRaw()).stream()
                .flatMap(it -> at(it, index.field()))
                .flatMap(it -> it.isArray() ? it.valueStream() : Stream.of(it))
                .filter(it -> !it.isNull())
                .toList();
    }

    private static boolean contains(JsonNode whole, JsonNode part) {
        return whole.isArray()
                ? whole.valueStream().anyMatch(it -> areEqual(it, part))
                : whole.isTextual() && part.isTextual() && whole.asText().contains(part.asText());
    }

    private static Stream<JsonNode> at(JsonNode tree, String field) {
        return Stream.of(tree.at(field)).filter(it -> !it.isMissingNode());
    }

    private static Optional<JsonNode> tree(Value value, boolean includeRaw) {
        try {
            return Optional.of(includeRaw && !value.isJson() ? Value.json(value.bytes()) : value)
                    .filter(Value::isJson)
                    .map(Value::json);
        } catch (ConcordException.InvalidRequest _) {
            return Optional.empty();
        }
    }
}
