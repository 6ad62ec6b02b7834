package concord.core.hold;

import concord.core.Changes;
import concord.core.Store;
import concord.core.Watch;
import concord.core.Watcher;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The [Mirror] of a group of partitions, for a member that plans its next step from it.
public final class GroupMirror extends Mirror<Store> {

    private final Group group;
    private @Nullable GroupCopy copy;

    /// The revision that the copy needs before the next plan, which must see the last writes.
    private long due;

    /// Begins without a copy.
    public GroupMirror(Group group, LongSupplier nanoTime) {
        super(nanoTime);
        this.group = group;
    }

    /// Waits for changes, and applies all that have arrived.
    ///
    /// @return the copy, unless it lacks a write of the member
    public Optional<GroupCopy> next(Store store, Duration limit) {
        for (Duration wait = limit; step(store, wait); ) {
            wait = Duration.ZERO;
        }
        return Optional.ofNullable(copy).filter(it -> hasCopy() && it.revision() >= due);
    }

    /// Holds the copy back until it shows what the member has just written. A write without an
    /// effect shows that the copy has yet to get a change.
    ///
    /// @param written the revision of the last write, or 0
    public void expect(long written) {
        due = Math.max(written, Objects.requireNonNull(copy).revision() + 1);
    }

    @Override
    protected long read(Store store) {
        copy = GroupCopy.read(store, group);
        due = 0;
        return copy.revision();
    }

    @Override
    protected Watcher watch(Store store, long from) {
        return store.watch(Watch.prefix(group.prefix()).from(from));
    }

    @Override
    protected void apply(Changes changes) {
        Objects.requireNonNull(copy).apply(changes);
    }
}
