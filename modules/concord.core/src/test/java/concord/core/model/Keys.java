package concord.core.model;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Comparison;
import concord.core.Entry;
import concord.core.Index;
import concord.core.Key;
import concord.core.Page;
import concord.core.Query;
import concord.core.Range;
import concord.core.Value;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The entries of one revision, and the plainest way to answer each read.
public record Keys(long revision, NavigableMap<Key, Entry> entries) {

    private static final Value NO_VALUE = Value.json("null");

    public Optional<Entry> get(Key key) {
        return Optional.ofNullable(entries.get(key));
    }

    /// Without the entries whose TTL has ended.
    Keys aliveAt(Instant time) {
        List<Entry> due = dueAt(time);
        NavigableMap<Key, Entry> alive = due.isEmpty() ? entries : new TreeMap<>(entries);
        due.forEach(it -> alive.remove(it.key()));
        return new Keys(revision, alive);
    }

    /// The entries whose TTL has ended, the earliest first.
    List<Entry> dueAt(Instant time) {
        return entries.values().stream()
                .filter(it -> !it.expiresAt().orElse(Instant.MAX).isAfter(time))
                .sorted(Comparator.comparing(it -> it.expiresAt().orElseThrow()))
                .toList();
    }

    Keys with(List<Entry> more) {
        NavigableMap<Key, Entry> all = more.isEmpty() ? entries : new TreeMap<>(entries);
        more.forEach(it -> all.put(it.key(), it));
        return new Keys(revision, all);
    }

    Stream<Entry> attachedTo(long lease) {
        return entries.values().stream().filter(it -> it.lease().equals(OptionalLong.of(lease)));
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
                .map(it -> range.keysOnly() ? withoutValue(it) : it)
                .toList();
    }

    /// The results of a query, without its limit.
    public List<Entry> all(Query query) {
        Range range = query.after().map(Range.all()::after).orElse(Range.all());
        return all(query.descending() ? range.reversed() : range).stream()
                .filter(it -> selects(query, it.key()))
                .filter(it ->
                        query.where().map(where -> Documents.holds(where, it.value())).orElse(true))
                .skip(query.offset())
                .map(it -> query.keysOnly() ? withoutValue(it) : it)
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
        return lookup(Index.of("any", field), Value.of(from), Value.of(to));
    }

    /// The entries with a value between two scalars, by their lowest such value and then by key.
    public List<Entry> lookup(Index index, Value from, Value to) {
        record Hit(JsonNode value, Entry entry) {}
        JsonNode low = from.json();
        JsonNode high = to.json();
        return entries.values().stream()
                .flatMap(entry ->
                        Documents.indexed(index, entry.value()).stream()
                                .map(it -> new Hit(it, entry)))
                .filter(it -> Documents.holds(low, Comparison.LESS_OR_EQUAL, it.value))
                .filter(it -> Documents.holds(it.value, Comparison.LESS_OR_EQUAL, high))
                .sorted(Comparator.comparing(Hit::value, Documents::compare))
                .map(Hit::entry)
                .distinct()
                .toList();
    }

    /// Whether the index is unique, and two keys have the same value in it.
    boolean violates(Index index) {
        List<JsonNode> taken = new ArrayList<>();
        for (Entry entry : index.unique() ? entries.values() : List.<Entry>of()) {
            List<JsonNode> own = Documents.indexed(index, entry.value());
            for (JsonNode value : own) {
                if (taken.stream().anyMatch(it -> Documents.areEqual(it, value))) {
                    return true;
                }
            }
            taken.addAll(own);
        }
        return false;
    }

    public static boolean contains(Range range, Key key) {
        int toEnd = range.to().map(key::compareTo).orElse(-1);
        return range.from().map(key::compareTo).orElse(0) >= 0
                && (toEnd < 0 || (range.toInclusive() && toEnd == 0));
    }

    /// Prefix and suffix are about bytes. Only a key that is text can contain or match something.
    private static boolean selects(Query query, Key key) {
        String bytes = spelled(key.bytes());
        return bytes.startsWith(spelled(query.prefix().orElse("").getBytes(StandardCharsets.UTF_8)))
                && bytes.endsWith(
                        spelled(query.suffix().orElse("").getBytes(StandardCharsets.UTF_8)))
                && query.from().map(key::compareTo).orElse(0) >= 0
                && query.to().map(key::compareTo).orElse(0) <= 0
                && matches(query.contains().map(Pattern::quote), key)
                && matches(query.pattern(), key);
    }

    private static String spelled(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    static boolean matches(Optional<String> pattern, Key key) {
        return pattern.map(it -> key.text().filter(Pattern.compile(it).asPredicate()).isPresent())
                .orElse(true);
    }

    private static Entry withoutValue(Entry entry) {
        return new Entry(
                entry.key(),
                NO_VALUE,
                entry.createRevision(),
                entry.modRevision(),
                entry.version(),
                entry.expiresAt(),
                entry.lease());
    }
}
