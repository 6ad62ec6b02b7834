package concord.core.machine;

import concord.core.Index;
import concord.core.index.Ordered;
import concord.core.index.OrderedIndex;
import concord.core.query.Canonical;
import concord.core.query.Pointer;
import concord.core.query.Sargable.Span;
import concord.core.value.StoredKey;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// An index with one posting per key and indexed value, across all retained versions. A lookup at
/// any available revision finds all matches plus false positives, which the reader filters out.
final class SecondaryIndex {

    /// Records that a key has, or had, a value.
    private static final class Posting implements Ordered {
        private final byte[] order;
        private final Chain chain;

        /// The revision of the newest version with this value. Apply thread only.
        private long since;

        /// @param order the encoded value, then the key
        Posting(byte[] order, Chain chain, long since) {
            this.order = order;
            this.chain = chain;
            this.since = since;
        }

        @Override
        public byte[] order() {
            return order;
        }
    }

    /// The estimated memory overhead per posting.
    private static final int POSTING_BYTES = 64;

    final Index definition;
    final Pointer pointer;

    private final OrderedIndex<Posting> postings = new OrderedIndex<>();
    private long heldBytes;

    /// Whether the backfill is complete.
    private volatile boolean complete;

    /// The last key backfilled.
    private @Nullable StoredKey built;

    SecondaryIndex(Index definition) {
        this.definition = definition;
        this.pointer = Pointer.of(definition.pointer());
    }

    /// Estimates the memory used by the postings.
    long heldBytes() {
        return heldBytes;
    }

    boolean isComplete() {
        return complete;
    }

    void complete() {
        complete = true;
        built = null;
    }

    @Nullable StoredKey built() {
        return built;
    }

    void built(StoredKey key) {
        built = key;
    }

    /// Returns the indexed values of a version.
    List<byte[]> values(Version version) {
        return version.value == null || !version.value.isJson()
                ? List.of()
                : Canonical.indexed(version.value.array(), pointer);
    }

    /// @param values the indexed values of the version
    void add(Chain chain, Version version, List<byte[]> values) {
        for (byte[] value : values) {
            byte[] order = posting(value, chain);
            Posting known = postings.get(order);
            if (known == null) {
                postings.insert(new Posting(order, chain, version.since()));
                heldBytes += POSTING_BYTES + order.length;
            } else {
                known.since = Math.max(known.since, version.since());
            }
        }
    }

    /// Adds all versions of a key.
    void addAll(Chain chain) {
        for (Version it = chain.head(); it != null; it = it.older) {
            add(chain, it, values(it));
        }
    }

    /// Removes the postings of a reclaimed version, unless `oldest` or a newer version has the same
    /// value. It avoids scanning the retained versions, of which a hot key has many.
    void forget(Chain chain, List<byte[]> values, Version oldest) {
        for (byte[] value : values) {
            byte[] order = posting(value, chain);
            Posting posting = postings.get(order);
            if (posting != null && posting.since < oldest.since()) {
                postings.remove(order);
                heldBytes -= POSTING_BYTES + order.length;
            }
        }
    }

    private boolean has(Version version, byte[] value) {
        return values(version).stream().anyMatch(it -> Arrays.equals(it, value));
    }

    /// Whether a version has a value within a span.
    boolean has(Version version, Span span) {
        return values(version).stream().anyMatch(span::contains);
    }

    /// Returns a version's lowest value within a span, or null. It determines the key's position in
    /// the results.
    byte @Nullable [] first(Version version, Span span) {
        return values(version).stream()
                .filter(span::contains)
                .min(Arrays::compareUnsigned)
                .orElse(null);
    }

    /// Returns the distinct keys with a value in a span, ordered by value and then by key.
    ///
    /// @param shown selects the visible version of a key, if any
    Iterator<Chain> chains(Span span, Function<Chain, @Nullable Version> shown) {
        Iterator<Posting> all = postings.ascending(span.from());
        return new Lookahead<>(() -> {
            while (all.hasNext()) {
                Posting posting = all.next();
                if (!span.reaches(posting.order)) {
                    return null;
                }
                Version version = shown.apply(posting.chain);
                byte[] first = version == null ? null : first(version, span);
                if (first != null && isOf(posting, first)) {
                    return posting.chain;
                }
            }
            return null;
        });
    }

    private static boolean isOf(Posting posting, byte[] value) {
        int length = posting.order.length - posting.chain.order().length;
        return Arrays.equals(posting.order, 0, length, value, 0, value.length);
    }

    /// The keys that may have a value within a span, in the order of values, then keys.
    Set<Chain> candidates(Span span) {
        Set<Chain> found = new LinkedHashSet<>();
        Iterator<Posting> all = postings.ascending(span.from());
        while (all.hasNext()) {
            Posting posting = all.next();
            if (!span.reaches(posting.order)) {
                break;
            }
            found.add(posting.chain);
        }
        return found;
    }

    /// Another key that has a value now, or null.
    @Nullable Chain owner(byte[] value, Chain besides, long time) {
        Iterator<Posting> all = postings.ascending(value);
        while (all.hasNext()) {
            Posting posting = all.next();
            byte[] order = posting.order;
            if (order.length < value.length
                    || !Arrays.equals(order, 0, value.length, value, 0, value.length)) {
                return null;
            }
            Chain chain = posting.chain;
            Version head = chain.head();
            if (chain != besides && head.isAliveAt(time) && has(head, value)) {
                return chain;
            }
        }
        return null;
    }

    static byte[] posting(byte[] value, Chain chain) {
        byte[] key = chain.order();
        byte[] posting = Arrays.copyOf(value, value.length + key.length);
        System.arraycopy(key, 0, posting, value.length, key.length);
        return posting;
    }
}
