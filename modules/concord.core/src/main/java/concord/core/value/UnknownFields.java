package concord.core.value;

import concord.core.ConcordException;
import concord.core.Value;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Carries the fields that a class does not know from a stored value over to its successor.
///
/// It is a three-way merge of [PlainJson] trees: the *stored* value, its *known* part, which is
/// what the class writes after it has read that value, and the *next* value.
final class UnknownFields {

    private static final String MARK = "concord.probe";

    /// A value that no typed property accepts, and that an untyped one writes again.
    private static final Object PROBE = List.of(List.of(Map.of(MARK, List.of())));

    /// Returns what to carry, or null, for the path and the value of a field that the known part
    /// lacks. In a path, each element of an array is `*`.
    private final BiFunction<String, Object, @Nullable Object> carry;

    private final List<String> carried = new ArrayList<>();

    private UnknownFields(BiFunction<String, Object, @Nullable Object> carry) {
        this.carry = carry;
    }

    /// Returns the next value with the unknown fields of the stored one.
    ///
    /// @param rewrite reads a value as the class, and writes it again
    /// @throws ConcordException.InvalidRequest if one is in an array's element that has changed
    static Value keep(Value stored, Value known, Value next, UnaryOperator<Value> rewrite) {
        if (stored.equals(known) || !stored.isJson() || !known.isJson() || !next.isJson()) {
            return next;
        }
        Object all = PlainJson.read(stored);
        Object part = PlainJson.read(known);
        UnknownFields missing = new UnknownFields((path, value) -> value);
        missing.merge(all, part, part, "");
        Set<String> paths = new LinkedHashSet<>(missing.carried);
        // A class may read a field that it does not write, such as an alias.
        if (!paths.isEmpty() && readsAny(paths::contains, all, part, rewrite)) {
            paths.removeIf(path -> readsAny(path::equals, all, part, rewrite));
        }
        if (paths.isEmpty()) {
            return next;
        }
        UnknownFields unknown =
                new UnknownFields((path, value) -> paths.contains(path) ? value : null);
        return PlainJson.write(unknown.merge(all, part, PlainJson.read(next), ""));
    }

    private static boolean readsAny(
            Predicate<String> paths, Object stored, Object known, UnaryOperator<Value> rewrite) {
        UnknownFields probes = new UnknownFields((path, value) -> paths.test(path) ? PROBE : null);
        Value probed = PlainJson.write(probes.merge(stored, known, known, ""));
        try {
            return rewrite.apply(probed).toString().contains(MARK);
        } catch (ConcordException.InvalidRequest refused) {
            return true;
        }
    }

    private Object merge(Object stored, Object known, Object next, String path) {
        if (stored instanceof Map<?, ?> all
                && known instanceof Map<?, ?> part
                && next instanceof Map<?, ?> fresh) {
            return fields(all, part, fresh, path);
        }
        if (stored instanceof List<?> all
                && known instanceof List<?> part
                && next instanceof List<?> fresh
                && part.stream().anyMatch(it -> it instanceof Map || it instanceof List)) {
            return elements(all, part, fresh, path + "/*");
        }
        return next;
    }

    private Map<?, ?> fields(Map<?, ?> stored, Map<?, ?> known, Map<?, ?> next, String path) {
        Map<Object, Object> merged = new LinkedHashMap<>(next);
        stored.forEach((name, value) -> {
            String inner = path + "/" + name;
            Object part = known.get(name);
            Object fresh = next.get(name);
            if (part != null && fresh != null) {
                merged.put(name, merge(value, part, fresh, inner));
            } else if (part == null && fresh == null) {
                Object kept = carry.apply(inner, value);
                if (kept != null) {
                    merged.put(name, kept);
                    carried.add(inner);
                }
            }
        });
        return merged;
    }

    /// An element with its unknown fields, and the path of the first, if it has any.
    private record Element(Object whole, @Nullable String unknown) {}

    /// An element has no name, so it is recognized only as long as it is unchanged. It may move.
    private List<?> elements(List<?> stored, List<?> known, List<?> next, String path) {
        Map<Object, Deque<Element>> byKnownPart = new HashMap<>();
        Deque<Object> unpaired = new ArrayDeque<>(stored);
        for (Object part : known) {
            int before = carried.size();
            Object whole = merge(source(part, unpaired), part, part, path);
            byKnownPart
                    .computeIfAbsent(part, absent -> new ArrayDeque<>(1))
                    .add(new Element(whole, carried.size() > before ? carried.get(before) : null));
        }
        List<Object> merged = new ArrayList<>();
        boolean hasNew = false;
        for (Object element : next) {
            Deque<Element> same = byKnownPart.get(element);
            Element old = same == null ? null : same.poll();
            hasNew |= old == null;
            merged.add(old == null ? element : old.whole());
        }
        Set<Object> remaining = new HashSet<>(next);
        for (Map.Entry<Object, Deque<Element>> gone : byKnownPart.entrySet()) {
            if (hasNew || remaining.contains(gone.getKey())) {
                gone.getValue().forEach(UnknownFields::requireAllKnown);
            }
        }
        return merged;
    }

    private static void requireAllKnown(Element changed) {
        if (changed.unknown() != null) {
            throw new ConcordException.InvalidRequest(
                    "the update would lose '"
                            + changed.unknown()
                            + "': the class does not know that field, and its element has changed."
                            + " Add the field to the class, or update a JsonNode");
        }
    }

    /// Takes the stored element that a known one was read from. It is the first, unless the class
    /// has reordered them, as a set does.
    private static Object source(Object known, Deque<Object> stored) {
        for (Iterator<Object> all = stored.iterator(); all.hasNext(); ) {
            Object element = all.next();
            if (agree(element, known)) {
                all.remove();
                return element;
            }
        }
        return stored.isEmpty() ? known : stored.remove();
    }

    /// Whether the fields that both have are equal.
    private static boolean agree(@Nullable Object stored, Object known) {
        return stored == null
                || switch (known) {
                    case Map<?, ?> part when stored instanceof Map<?, ?> all ->
                            part.entrySet().stream()
                                    .allMatch(it -> agree(all.get(it.getKey()), it.getValue()));
                    case List<?> part when stored instanceof List<?> all ->
                            all.size() == part.size()
                                    && IntStream.range(0, all.size())
                                            .allMatch(i -> agree(all.get(i), part.get(i)));
                    case BigDecimal number when stored instanceof BigDecimal other ->
                            number.compareTo(other) == 0;
                    default -> known.equals(stored);
                };
    }
}
