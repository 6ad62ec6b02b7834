package concord.core.query;

import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Predicate;
import concord.core.Query;
import concord.core.value.PlainJson;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Parses and serializes queries.
public final class QueryJson {

    private static final Set<String> NAMES =
            Set.of(
                    "prefix",
                    "suffix",
                    "contains",
                    "pattern",
                    "range",
                    "where",
                    "order",
                    "limit",
                    "offset",
                    "cursor",
                    "keys_only",
                    "revision");

    private QueryJson() {}

    /// Parses a query from a tree of [PlainJson].
    public static Query read(Object json) {
        if (!(json instanceof Map<?, ?> tree)) {
            throw PredicateJson.refused("query", "it must be an object");
        }
        PredicateJson.only(tree, "query", NAMES);
        Object bounds = tree.get("range");
        if (!((bounds == null ? Map.of() : bounds) instanceof Map<?, ?> range)) {
            throw PredicateJson.refused("range", "it must be an object with from and to");
        }
        PredicateJson.only(range, "range", Set.of("from", "to"));
        Object where = tree.get("where");
        return new Query(
                text(tree, "prefix"),
                text(tree, "suffix"),
                text(tree, "contains"),
                text(tree, "pattern"),
                bounds != null && range.isEmpty()
                        ? Optional.of(Trivial.FIRST_KEY) // so that a delete can refuse it
                        : text(range, "from").map(Key::of),
                text(range, "to").map(Key::of),
                where == null
                        ? Optional.<Predicate>empty()
                        : Optional.of(PredicateJson.read(where, "where")),
                descending(text(tree, "order").orElse("asc")),
                number(tree, "offset").orElse(0),
                number(tree, "limit"),
                text(tree, "cursor").map(Key::of),
                flag(tree.get("keys_only")),
                revision(tree.get("revision")));
    }

    private static boolean descending(String order) {
        return switch (order) {
            case "asc" -> false;
            case "desc" -> true;
            default ->
                    throw PredicateJson.refused(
                            "order", "it is '" + order + "'; it must be asc or desc");
        };
    }

    private static boolean flag(@Nullable Object flag) {
        if (flag != null && !(flag instanceof Boolean)) {
            throw PredicateJson.refused("keys_only", "it must be true or false");
        }
        return Boolean.TRUE.equals(flag);
    }

    private static Optional<String> text(Map<?, ?> tree, String name) {
        return switch (tree.get(name)) {
            case null -> Optional.empty();
            case String text -> Optional.of(text);
            default -> throw PredicateJson.refused(name, "it must be a string");
        };
    }

    private static OptionalInt number(Map<?, ?> tree, String name) {
        Object number = tree.get(name);
        try {
            return number == null
                    ? OptionalInt.empty()
                    : OptionalInt.of(decimal(number).intValueExact());
        } catch (ArithmeticException e) {
            throw PredicateJson.refused(
                    name, "it must be an integer of at most " + Integer.MAX_VALUE);
        }
    }

    private static OptionalLong revision(@Nullable Object revision) {
        try {
            return revision == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(decimal(revision).longValueExact());
        } catch (ArithmeticException e) {
            throw PredicateJson.refused("revision", "it must be an integer");
        }
    }

    private static BigDecimal decimal(Object json) {
        if (json instanceof BigDecimal number) {
            return number;
        }
        throw new ArithmeticException("not a number");
    }

    /// The JSON text of a query.
    public static String write(Query query) {
        Map<String, Object> tree = new LinkedHashMap<>();
        query.prefix().ifPresent(it -> tree.put("prefix", it));
        query.suffix().ifPresent(it -> tree.put("suffix", it));
        query.contains().ifPresent(it -> tree.put("contains", it));
        query.pattern().ifPresent(it -> tree.put("pattern", it));
        if (query.from().isPresent() || query.to().isPresent()) {
            Map<String, Object> range = new LinkedHashMap<>();
            tree.put("range", range);
            query.from().ifPresent(it -> range.put("from", text(it)));
            query.to().ifPresent(it -> range.put("to", text(it)));
        }
        query.where().ifPresent(it -> tree.put("where", PredicateJson.tree(it)));
        if (query.descending()) {
            tree.put("order", "desc");
        }
        if (query.offset() > 0) {
            tree.put("offset", query.offset());
        }
        query.limit().ifPresent(it -> tree.put("limit", it));
        query.after().ifPresent(it -> tree.put("cursor", text(it)));
        if (query.keysOnly()) {
            tree.put("keys_only", true);
        }
        query.revision().ifPresent(it -> tree.put("revision", it));
        return PlainJson.write(tree).toString();
    }

    private static String text(Key key) {
        return key.text()
                .orElseThrow(() ->
                        new ConcordException.InvalidRequest(
                                "key "
                                        + key
                                        + " is not valid UTF-8 and cannot be written as JSON"));
    }
}
