package concord.core;

import concord.core.query.KeyPattern;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// An immutable description of the changes to watch. Create one with [#all], [#key], [#prefix] or
/// [#range].
///
/// @param range the keys to watch
/// @param types the types of change to deliver
/// @param pattern an RE2 regular expression to find in keys; anchor it with `^` and `$`
/// @param from the first revision to deliver, at most the store's next revision, which is the
///   default; past revisions are replayed from the history
public record Watch(
        Range range, Set<Change.Type> types, Optional<String> pattern, OptionalLong from) {

    /// Validates the components.
    ///
    /// @throws ConcordException.InvalidRequest if the range specifies anything but bounds, `types`
    ///   is empty, the revision is not positive, or the pattern is invalid
    public Watch {
        types = Set.copyOf(types);
        if (types.isEmpty()) {
            throw new ConcordException.InvalidRequest(
                    "types is empty; it must have at least one of "
                            + List.of(Change.Type.values()));
        }
        if (from.isPresent() && from.getAsLong() < 1) {
            throw new ConcordException.InvalidRequest(
                    "from_revision is " + from.getAsLong() + "; the first revision is 1");
        }
        pattern.ifPresent(KeyPattern::of);
        if (!range.hasOnlyBounds()) {
            throw new ConcordException.InvalidRequest(
                    "the range of a watch must not have an order, limit, cursor or revision");
        }
    }

    /// Returns a watch on all keys.
    public static Watch all() {
        return range(Range.all());
    }

    /// Returns a watch on one key.
    public static Watch key(Key key) {
        return range(Range.closed(key, key));
    }

    /// Returns a watch on one string key.
    public static Watch key(String key) {
        return key(Key.of(key));
    }

    /// Returns a watch on the keys with a prefix. An empty prefix matches all keys.
    public static Watch prefix(String prefix) {
        return range(Range.prefix(prefix));
    }

    /// Returns a watch on a range of keys.
    public static Watch range(Range range) {
        return new Watch(
                range, EnumSet.allOf(Change.Type.class), Optional.empty(), OptionalLong.empty());
    }

    /// Returns a copy that delivers only the given types of change.
    ///
    /// @throws ConcordException.InvalidRequest if the types are already limited
    public Watch only(Change.Type first, Change.Type... more) {
        if (types.size() < Change.Type.values().length) {
            throw new ConcordException.InvalidRequest(
                    "the watch is already limited to "
                            + EnumSet.copyOf(types)
                            + "; pass all types to one call of only");
        }
        return new Watch(range, EnumSet.of(first, more), pattern, from);
    }

    /// Returns a copy that matches only keys in which an RE2 regular expression is found. Matching
    /// takes linear time; keys that are not valid UTF-8 never match.
    ///
    /// @throws ConcordException.InvalidRequest if the expression is invalid, or the watch already
    ///   has one
    public Watch pattern(String regularExpression) {
        if (pattern.isPresent()) {
            throw new ConcordException.InvalidRequest(
                    "the watch already has the pattern '"
                            + pattern.get()
                            + "'; combine both in one expression");
        }
        return new Watch(range, types, Optional.of(regularExpression), from);
    }

    /// Returns a copy that starts at the given revision.
    public Watch from(long revision) {
        return new Watch(range, types, pattern, OptionalLong.of(revision));
    }
}
