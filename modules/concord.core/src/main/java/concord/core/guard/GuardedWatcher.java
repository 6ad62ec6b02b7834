package concord.core.guard;

import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Range;
import concord.core.Watcher;
import concord.core.auth.Permission;
import concord.core.request.SignallingWatcher;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A watcher that ends when its caller loses read permission.
final class GuardedWatcher implements SignallingWatcher {

    private final Caller caller;
    private final Range range;
    private final Watcher watcher;

    /// The authorization failure that ended the watch, if any.
    private volatile @Nullable ConcordException ended;

    private GuardedWatcher(Caller caller, Range range, Watcher watcher) {
        this.caller = caller;
        this.range = range;
        this.watcher = watcher;
    }

    static Watcher begin(Caller caller, Range range, Supplier<Watcher> watch) {
        caller.require(Permission.READ, range);
        GuardedWatcher guarded = new GuardedWatcher(caller, range, watch.get());
        caller.gate().add(guarded);
        // Permissions may have changed before the watcher was registered.
        guarded.checkAgain();
        return guarded;
    }

    /// Ends the watch if the caller has lost read permission. Thread-safe.
    void checkAgain() {
        try {
            caller.require(Permission.READ, range);
        } catch (ConcordException e) {
            ended = e;
            close();
        }
    }

    @Override
    public Changes next() {
        return checked(watcher::next);
    }

    @Override
    public Optional<Changes> poll(Duration timeout) {
        return checked(() -> watcher.poll(timeout));
    }

    @Override
    public long passed() {
        return watcher.passed();
    }

    @Override
    public void onReady(Runnable listener) {
        ((SignallingWatcher) watcher).onReady(listener);
    }

    private <T> T checked(Supplier<T> read) {
        T result;
        try {
            result = read.get();
        } catch (ConcordException.Unavailable e) {
            ConcordException why = ended;
            throw why == null ? e : why;
        }
        // Authorize again at the time of delivery.
        caller.require(Permission.READ, range);
        return result;
    }

    @Override
    public void close() {
        caller.gate().remove(this);
        watcher.close();
    }
}
