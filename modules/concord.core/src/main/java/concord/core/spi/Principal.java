package concord.core.spi;

import concord.core.Key;
import concord.core.Range;
import concord.core.auth.Permission;
import concord.core.auth.Token;

/// An authenticated caller and its permissions at one moment.
public interface Principal {

    /// Describes the caller for messages, rate limits and the audit trail.
    Token token();

    /// Returns whether the caller has a permission on every possible key of a range.
    boolean may(Permission permission, Range range);

    /// Returns whether the caller has a permission on a key.
    default boolean may(Permission permission, Key key) {
        return may(permission, Range.closed(key, key));
    }

    /// Returns whether the caller has a permission on all keys.
    default boolean mayEverywhere(Permission permission) {
        return may(permission, Range.all());
    }

    /// Returns whether the caller has a permission on at least one key.
    boolean maySomewhere(Permission permission);
}
