package concord.core.machine;

import concord.core.Change;
import concord.core.Key;
import concord.core.Watch;
import concord.core.query.KeyPattern;
import org.jspecify.annotations.Nullable;

/// Selects the changes that match a watch.
public final class ChangeFilter {

    private final Watch watch;
    private final @Nullable KeyPattern pattern;

    private ChangeFilter(Watch watch) {
        this.watch = watch;
        this.pattern = watch.pattern().map(KeyPattern::of).orElse(null);
    }

    /// The filter of a watch.
    public static ChangeFilter of(Watch watch) {
        return new ChangeFilter(watch);
    }

    /// Returns whether the watch covers a key.
    boolean wants(Key key) {
        return Scan.contains(watch.range(), key) && (pattern == null || pattern.matches(key));
    }

    /// A quick test that holds at least for the keys that the watch covers.
    public boolean mayWant(Key key) {
        boolean isQuick = pattern == null || pattern.isSmall();
        return isQuick ? wants(key) : Scan.contains(watch.range(), key);
    }

    boolean wants(Change.Type type) {
        return watch.types().contains(type);
    }
}
