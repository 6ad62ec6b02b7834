package concord.simulation.model;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Page;
import concord.core.Predicate;
import concord.core.Query;
import concord.core.Range;
import concord.core.Value;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The entries of one revision, and the plainest way to answer each read. Queries may have a prefix
/// and one comparison of a number.
public record Keys(long revision, NavigableMap<Key, Entry> entries) {

    private static final Value NO_VALUE = Value.json("null");

    public Optional<Entry> get(Key key) {
        return Optional.ofNullable(entries.get(key));
    }

    /// The entries of a range, in its order and without its limit.
    public List<Entry> all(Range range) {
        NavigableMap<Key, Entry> ordered = range.descending() ? entries.reversed() : entries;
        return range
                .after()
                .map(cursor -> ordered.tailMap(cursor, false))
                .orElse(ordered)
                .values()
                .stream()
                .filter(it -> contains(range, it.key()))
                .map(it -> range.keysOnly() ? withValue(it, NO_VALUE) : it)
                .toList();
    }

    /// The results of a query, without its limit.
    public List<Entry> all(Query query) {
        Range range = Range.prefix(query.prefix().orElse(""));
        range = query.after().map(range::after).orElse(range);
        return all(query.descending() ? range.reversed() : range).stream()
                .filter(it -> query.where().stream().allMatch(where -> holds(where, it)))
                .toList();
    }

    public Page page(Range range) {
        return page(all(range), range.limit());
    }

    public Page page(Query query) {
        return page(all(query), query.limit());
    }

    private Page page(List<Entry> all, OptionalInt limit) {
        List<Entry> first = all.stream().limit(limit.orElse(Range.PAGE_ENTRIES)).toList();
        return new Page(
                first,
                first.size() < all.size() ? Optional.of(first.getLast().key()) : Optional.empty(),
                revision);
    }

    /// The entries with a number between two bounds, in the order of an index.
    public List<Entry> lookup(String field, int from, int to) {
        return entries.values().stream()
                .filter(it -> number(it, field).anyMatch(n -> from <= n && n <= to))
                .sorted(Comparator.comparing(it -> number(it, field).toList().getFirst()))
                .toList();
    }

    boolean isUnique(String field) {
        List<Integer> all = entries.values().stream().flatMap(it -> number(it, field)).toList();
        return all.stream().distinct().count() == all.size();
    }

    public static boolean contains(Range range, Key key) {
        return range.from().stream().allMatch(from -> key.compareTo(from) >= 0)
                && range.to().stream()
                        .allMatch(to ->
                                key.compareTo(to) < 0 || (range.toInclusive() && key.equals(to)));
    }

    static boolean holds(Predicate predicate, Entry entry) {
        Predicate.Compare compare = (Predicate.Compare) predicate;
        int operand = compare.operand().json().intValue();
        return number(entry, compare.pointer())
                .anyMatch(it -> compare.comparison().holds(Integer.compare(it, operand)));
    }

    private static Stream<Integer> number(Entry entry, String field) {
        return Stream.of(entry.value())
                .filter(Value::isJson)
                .map(it -> it.json().at(field))
                .filter(JsonNode::isInt)
                .map(JsonNode::intValue);
    }

    private static Entry withValue(Entry entry, Value value) {
        return new Entry(
                entry.key(),
                value,
                entry.createRevision(),
                entry.modRevision(),
                entry.version(),
                entry.expiresAt(),
                entry.lease());
    }
}
