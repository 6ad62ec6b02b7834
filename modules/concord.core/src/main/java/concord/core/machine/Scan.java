package concord.core.machine;

import concord.core.CountedPage;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Page;
import concord.core.Range;
import concord.core.Value;
import concord.core.value.StoredKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Iterates over a key range at a given revision and log time.
final class Scan {

    /// The placeholder value in keys-only results.
    static final Value NO_VALUE = Value.json("null");

    private final Range range;
    private final long revision;
    private final long time;
    private final Iterator<Chain> chains;

    /// The exclusive start key, if any.
    private byte @Nullable [] skipped;

    /// The end bound, which is inclusive in a descending scan.
    private final byte @Nullable [] end;

    Scan(Entries entries, Range range, long revision, long time) {
        this.range = range;
        this.revision = revision;
        this.time = time;
        this.end = (range.descending() ? range.from() : range.to()).map(Scan::bytes).orElse(null);
        Optional<Key> after = range.after();
        Optional<Key> only = range.onlyKey();
        if (only.isPresent()) {
            Chain chain = entries.get(only.get());
            chains = chain == null ? Collections.emptyIterator() : List.of(chain).iterator();
        } else if (range.descending()) {
            Optional<Key> bound = min(range.to(), after);
            if (range.toInclusive() && bound.equals(range.to()) && !bound.equals(after)) {
                bound = bound.flatMap(Scan::successor);
            }
            chains = entries.descending(bound.orElse(null));
        } else {
            Optional<Key> from = range.from();
            if (after.isPresent() && (from.isEmpty() || isNotBefore(after.get(), from.get()))) {
                skipped = bytes(after.get());
                from = after;
            }
            chains = entries.ascending(from.orElse(null));
        }
    }

    private static boolean isNotBefore(Key key, Key other) {
        return key.compareTo(other) >= 0;
    }

    private static Optional<Key> min(Optional<Key> one, Optional<Key> other) {
        if (one.isEmpty() || other.isEmpty()) {
            return one.isEmpty() ? other : one;
        }
        return one.get().compareTo(other.get()) <= 0 ? one : other;
    }

    /// Returns the smallest key greater than `key`. For a key of maximum length, that is the end of
    /// its prefix range.
    private static Optional<Key> successor(Key key) {
        byte[] bytes = bytes(key);
        if (bytes.length == Key.MAX_BYTES) {
            return StoredKey.endOfPrefix(bytes);
        }
        return Optional.of(StoredKey.of(Arrays.copyOf(bytes, bytes.length + 1)));
    }

    /// Returns the next live entry, or null at the end.
    @Nullable Entry next() {
        while (true) {
            Chain chain = nextChain();
            if (chain == null) {
                return null;
            }
            Version version = chain.aliveAt(revision, time);
            if (version != null && version.value != null) {
                return version.entry(chain.key(), range.keysOnly() ? NO_VALUE : version.value);
            }
        }
    }

    /// Counts the remaining live keys.
    long count() {
        long count = 0;
        while (true) {
            Chain chain = nextChain();
            if (chain == null) {
                return count;
            }
            if (chain.aliveAt(revision, time) != null) {
                count++;
            }
        }
    }

    /// Iterates over the live keys.
    Iterator<Chain> chains() {
        return new Lookahead<>(() -> {
            Chain chain = nextChain();
            while (chain != null && chain.aliveAt(revision, time) == null) {
                chain = nextChain();
            }
            return chain;
        });
    }

    private @Nullable Chain nextChain() {
        while (chains.hasNext()) {
            Chain chain = chains.next();
            if (isPastEnd(chain.order())) {
                return null;
            }
            byte[] first = skipped;
            skipped = null;
            if (first == null || !Arrays.equals(chain.order(), first)) {
                return chain;
            }
        }
        return null;
    }

    /// Returns whether a key is beyond the end bound. The start bound needs no recheck, so an
    /// unbounded scan compares no keys.
    private boolean isPastEnd(byte[] key) {
        if (end == null) {
            return false;
        }
        int order = Arrays.compareUnsigned(key, end);
        return range.descending() ? order < 0 : isPast(range, order);
    }

    private static byte[] bytes(Key key) {
        return StoredKey.of(key).array();
    }

    private static boolean isPastTo(Range range, Key key) {
        return isPast(range, key.compareTo(range.to().orElseThrow()));
    }

    private static boolean isPast(Range range, int order) {
        return range.toInclusive() ? order > 0 : order >= 0;
    }

    /// Whether a key lies within the bounds of a range.
    static boolean contains(Range range, Key key) {
        if (range.from().isPresent() && key.compareTo(range.from().get()) < 0) {
            return false;
        }
        return range.to().isEmpty() || !isPastTo(range, key);
    }

    /// Returns whether a key comes after a range's cursor in scan order.
    static boolean isAfter(Range range, Key key) {
        if (range.after().isEmpty()) {
            return true;
        }
        int order = key.compareTo(range.after().get());
        return range.descending() ? order < 0 : order > 0;
    }

    /// Reads one page.
    ///
    /// @param shown the revision to report
    Page page(long shown) {
        return page(shown, entry -> true);
    }

    /// Reads one page, possibly stopping early.
    ///
    /// @param hasRoom receives each entry and returns false to stop
    Page page(long shown, Predicate<Entry> hasRoom) {
        int limit = range.limit().orElse(Range.PAGE_ENTRIES);
        List<Entry> entries = new ArrayList<>();
        for (Entry entry = next(); entry != null; entry = next()) {
            if (entries.size() == limit) {
                return new Page(entries, Optional.of(entries.getLast().key()), shown);
            }
            entries.add(entry);
            if (!hasRoom.test(entry)) {
                break;
            }
        }
        return new Page(entries, Optional.empty(), shown);
    }

    /// Reads entries up to the range's limit, if it has one, and counts the rest.
    ///
    /// @param hasRoom receives each entry and returns false to stop
    CountedPage counted(long shown, Predicate<Entry> hasRoom) {
        int limit = range.limit().orElse(Integer.MAX_VALUE);
        List<Entry> entries = new ArrayList<>();
        for (Entry entry = next(); entry != null; entry = next()) {
            entries.add(entry);
            if (!hasRoom.test(entry) || entries.size() == limit) {
                return new CountedPage(entries, entries.size() + count(), shown);
            }
        }
        return new CountedPage(entries, entries.size(), shown);
    }
}
