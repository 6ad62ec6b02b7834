package concord.core.watch;

import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Watch;
import concord.core.machine.ChangeFilter;
import concord.core.machine.StoreMachine;
import concord.core.request.SignallingWatcher;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// A watcher, implemented as a cursor into the history. Once caught up, it sleeps until the
/// [WatchDispatcher] wakes it.
final class Subscription implements SignallingWatcher {

    private final WatchDispatcher dispatcher;
    private final StoreMachine machine;
    private final Watch watch;
    private final ChangeFilter filter;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition woken = lock.newCondition();

    /// The next revision to read. While the watcher sleeps, no dispatched revision from here on
    /// matches.
    private long cursor;

    private boolean sleeps;
    private volatile boolean closed;
    private volatile Runnable ready = () -> {};

    Subscription(WatchDispatcher dispatcher, StoreMachine machine, Watch watch, long first) {
        this.dispatcher = dispatcher;
        this.machine = machine;
        this.watch = watch;
        this.filter = ChangeFilter.of(watch);
        this.cursor = first;
    }

    @Override
    public void onReady(Runnable listener) {
        ready = listener;
    }

    boolean wants(Key key) {
        return filter.wants(key);
    }

    /// Returns the number of unread revisions, or 0 while sleeping.
    long lag(long newest) {
        lock.lock();
        try {
            return sleeps ? 0 : Math.max(0, newest - cursor + 1);
        } finally {
            lock.unlock();
        }
    }

    /// Wakes the watcher at a revision, unless it is awake or has passed that revision.
    void wake(long revision) {
        lock.lock();
        try {
            if (sleeps && revision >= cursor) {
                cursor = revision;
                sleeps = false;
                woken.signal();
                ready.run();
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Changes next() {
        while (true) {
            Changes changes = await(Long.MAX_VALUE);
            if (changes != null) {
                return changes;
            }
        }
    }

    @Override
    public Optional<Changes> poll(Duration patience) {
        return Optional.ofNullable(await(TimeUnit.NANOSECONDS.convert(patience)));
    }

    @Override
    public long passed() {
        long looked = dispatcher.position(); // read before `sleeps`, which a match clears
        lock.lock();
        try {
            return sleeps ? Math.max(cursor - 1, looked) : cursor - 1;
        } finally {
            lock.unlock();
        }
    }

    private @Nullable Changes await(long patienceNanos) {
        long deadline = System.nanoTime() + Math.min(patienceNanos, Long.MAX_VALUE / 2);
        lock.lock();
        try {
            while (true) {
                Changes changes = read();
                if (changes != null) {
                    return changes;
                }
                if (!sleep(deadline - System.nanoTime())) {
                    return null;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConcordException.Unavailable("interrupted while waiting for changes", e);
        } finally {
            lock.unlock();
        }
    }

    /// Reads the history up to the next match or the newest revision.
    private @Nullable Changes read() {
        while (true) {
            if (closed) {
                throw WatchDispatcher.closed();
            }
            if (sleeps || cursor > machine.counts().revision()) {
                return null;
            }
            Changes changes = machine.changes(cursor, filter);
            cursor++;
            if (changes != null) {
                return changes;
            }
        }
    }

    /// Sleeps until a matching change may have occurred.
    ///
    /// @return false on timeout
    private boolean sleep(long nanos) throws InterruptedException {
        if (!sleeps) {
            sleeps = true;
            if (cursor <= machine.counts().revision()) {
                // A revision arrived since the last read and may already have been dispatched.
                sleeps = false;
                return true;
            }
        }
        long left = nanos;
        while (sleeps && !closed && left > 0) {
            left = woken.awaitNanos(left);
        }
        return !sleeps || closed;
    }

    @Override
    public void close() {
        closed = true;
        dispatcher.remove(this, watch);
        lock.lock();
        try {
            woken.signalAll();
            ready.run();
        } finally {
            lock.unlock();
        }
    }
}
