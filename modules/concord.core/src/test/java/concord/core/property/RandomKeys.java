package concord.core.property;

import concord.core.Change;
import concord.core.Key;
import concord.core.Query;
import concord.core.Range;
import concord.core.Watch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Generates keys, and ranges, queries and watches whose edges are at those keys or next to them.
public final class RandomKeys {

    private static final byte HIGHEST = (byte) 0xff;

    private final Choices choose;
    private final RandomValues values;
    private final List<Key> all = new ArrayList<>();

    RandomKeys(Choices choose, int count) {
        this.choose = choose;
        this.values = new RandomValues(choose);
        while (all.size() < count) {
            Key key = all.isEmpty() || choose.oneIn(2) ? unrelated() : neighbour(key());
            if (!all.contains(key)) {
                all.add(key);
            }
        }
    }

    /// A name, or a key at either end of the order, with the least or the greatest length.
    private Key unrelated() {
        byte[] extreme = new byte[choose.oneOf(1, 1, Key.MAX_BYTES)];
        Arrays.fill(extreme, choose.oneOf((byte) 0, (byte) 0x80, HIGHEST));
        return choose.oneIn(4) ? Key.of(extreme) : Key.of(choose.name(Key.MAX_BYTES));
    }

    /// A key with one byte more or less, or with the last byte changed by one.
    private Key neighbour(Key key) {
        int length = Math.clamp(key.length() + choose.oneOf(-1L, 0L, 1L), 1, Key.MAX_BYTES);
        byte[] bytes = Arrays.copyOf(key.bytes(), length);
        if (length > key.length()) {
            bytes[length - 1] = choose.oneOf((byte) 0, (byte) '/', HIGHEST);
        } else if (length == key.length()) {
            bytes[length - 1] = (byte) (bytes[length - 1] + choose.oneOf(-1, 1));
        }
        return Key.of(bytes);
    }

    /// One of the few keys that commands write.
    public Key key() {
        return choose.oneOf(all);
    }

    /// One of those keys, or a neighbour.
    public Key edge() {
        return choose.oneIn(4) ? neighbour(key()) : key();
    }

    /// A range that has only bounds, which may be equal or reversed.
    Range bounds() {
        return switch (choose.below(5)) {
            case 0 -> Range.all();
            case 1 -> Range.from(edge());
            case 2 -> Range.closed(edge(), edge());
            case 3 -> Range.prefix(edge().bytes());
            default -> Range.between(edge(), edge());
        };
    }

    /// A range of any kind, of the newest revision.
    public Range range() {
        Range range = choose.oneIn(2) ? bounds() : bounds().reversed();
        range = choose.oneIn(3) ? range.after(edge()) : range;
        range = choose.oneIn(3) ? range.withoutValues() : range;
        return choose.oneIn(2) ? range.limit(limit()) : range;
    }

    public Query query() {
        Query query = choose.oneIn(3) ? textQuery().reversed() : textQuery();
        query = choose.oneIn(3) ? query.after(edge()) : query;
        query = choose.oneIn(3) ? query.withoutValues() : query;
        query = choose.oneIn(4) && query.from().isEmpty() ? query.range(edge(), edge()) : query;
        query = choose.oneIn(4) && query.after().isEmpty() ? query.offset(limit()) : query;
        return choose.oneIn(2) ? query.limit(limit()) : query;
    }

    /// A query that can be written as text.
    Query textQuery() {
        Query query = choose.oneIn(4) ? Query.withPrefix(text()) : Query.all();
        query = choose.oneIn(8) ? query.pattern(pattern()) : query;
        query = choose.oneIn(8) ? query.suffix(text()) : query;
        query = choose.oneIn(8) ? query.contains(text()) : query;
        return choose.oneIn(5) ? query : query.where(values.wholePredicate(choose.below(3)));
    }

    public Watch watch() {
        Watch watch = Watch.range(bounds());
        watch = choose.oneIn(4) ? watch.only(choose.oneOf(Change.Type.values())) : watch;
        return choose.oneIn(6) ? watch.pattern(pattern()) : watch;
    }

    private int limit() {
        return choose.oneOf(1, 1, 2, 3, Integer.MAX_VALUE);
    }

    private String text() {
        return edge().text().orElse("a");
    }

    private String pattern() {
        return choose.oneOf("^a", "[a/]$", "^.$");
    }
}
