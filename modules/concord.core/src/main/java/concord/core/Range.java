package concord.core;

import concord.core.value.StoredKey;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// An immutable request for an ordered range of keys. Create one with [#all], [#prefix], [#between]
/// or [#closed]. A range that ends before it starts is empty.
///
/// @param from the inclusive lower bound, if any
/// @param to the upper bound, if any
/// @param toInclusive whether the upper bound is inclusive
/// @param descending whether results are in descending key order
/// @param limit the maximum number of entries; by default [#PAGE_ENTRIES] for a page and unlimited
///   for a stream
/// @param after the page cursor: results start after this key, in the direction of iteration
/// @param keysOnly whether values are omitted
/// @param revision the revision to read at; defaults to the latest
public record Range(
        Optional<Key> from,
        Optional<Key> to,
        boolean toInclusive,
        boolean descending,
        OptionalInt limit,
        Optional<Key> after,
        boolean keysOnly,
        OptionalLong revision)
        implements Operation {

    /// The default page size.
    public static final int PAGE_ENTRIES = 1_000;

    /// Validates the limit and the revision.
    ///
    /// @throws ConcordException.InvalidRequest if either is invalid
    public Range {
        if (limit.isPresent() && limit.getAsInt() < 1) {
            throw new ConcordException.InvalidRequest(
                    "limit is " + limit.getAsInt() + "; it must be at least 1");
        }
        if (revision.isPresent() && revision.getAsLong() < 0) {
            throw new ConcordException.InvalidRequest(
                    "revision is " + revision.getAsLong() + "; it must not be negative");
        }
    }

    /// Returns the range of all keys.
    public static Range all() {
        return of(Optional.empty(), Optional.empty(), false);
    }

    /// Returns whether this range covers all current keys, disregarding limit and order.
    public boolean isWhole() {
        return from.isEmpty() && to.isEmpty() && after.isEmpty() && revision.isEmpty();
    }

    /// Returns whether this range only selects keys, without options for reading them.
    boolean hasOnlyBounds() {
        return limit.isEmpty() && after.isEmpty() && revision.isEmpty() && !keysOnly && !descending;
    }

    /// Returns the only key that this range can contain, if it is closed around one.
    public Optional<Key> onlyKey() {
        return toInclusive && from.equals(to) && after.isEmpty() ? from : Optional.empty();
    }

    /// Returns the range of keys with a binary prefix. An empty prefix matches all keys.
    ///
    /// @throws ConcordException.InvalidKey if the prefix exceeds the maximum key length
    public static Range prefix(byte[] prefix) {
        if (prefix.length == 0) {
            return all();
        }
        return of(Optional.of(Key.of(prefix)), StoredKey.endOfPrefix(prefix), false);
    }

    /// Returns the range of keys with a string prefix. An empty prefix matches all keys.
    ///
    /// @throws ConcordException.InvalidKey if the prefix exceeds the maximum key length
    public static Range prefix(String prefix) {
        return prefix.isEmpty() ? all() : prefix(Key.of(prefix).bytes());
    }

    /// Returns the range between `from`, inclusive, and `to`, exclusive.
    public static Range between(Key from, Key to) {
        return of(Optional.of(from), Optional.of(to), false);
    }

    /// Returns the range between the string keys `from`, inclusive, and `to`, exclusive.
    public static Range between(String from, String to) {
        return between(Key.of(from), Key.of(to));
    }

    /// Returns the range between `from` and `to`, both inclusive.
    public static Range closed(Key from, Key to) {
        return of(Optional.of(from), Optional.of(to), true);
    }

    /// Returns the range of keys greater than or equal to `from`.
    public static Range from(Key from) {
        return of(Optional.of(from), Optional.empty(), false);
    }

    static Range of(Optional<Key> from, Optional<Key> to, boolean toInclusive) {
        return new Range(
                from,
                to,
                toInclusive,
                false,
                OptionalInt.empty(),
                Optional.empty(),
                false,
                OptionalLong.empty());
    }

    /// Returns a copy with the opposite order.
    public Range reversed() {
        return new Range(from, to, toInclusive, !descending, limit, after, keysOnly, revision);
    }

    /// Returns a copy limited to the given number of entries.
    ///
    /// @throws ConcordException.InvalidRequest if the limit is less than 1
    public Range limit(int entries) {
        return new Range(
                from,
                to,
                toInclusive,
                descending,
                OptionalInt.of(entries),
                after,
                keysOnly,
                revision);
    }

    /// Returns a copy that starts after `cursor`, the last key of the previous page.
    public Range after(Key cursor) {
        return new Range(
                from, to, toInclusive, descending, limit, Optional.of(cursor), keysOnly, revision);
    }

    /// Returns a copy that omits values.
    public Range withoutValues() {
        return new Range(from, to, toInclusive, descending, limit, after, true, revision);
    }

    /// Returns a copy that reads at a past revision.
    ///
    /// @throws ConcordException.InvalidRequest if the revision is negative
    public Range at(long pastRevision) {
        return new Range(
                from,
                to,
                toInclusive,
                descending,
                limit,
                after,
                keysOnly,
                OptionalLong.of(pastRevision));
    }
}
