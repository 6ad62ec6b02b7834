package concord.core.hold;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Watcher;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Keeps a local copy of some keys: it reads them, and then applies the changes that a watch
/// delivers. Every recipe that follows keys does so through a mirror, and a subclass has the copy.
///
/// - After a failure, the watch resumes where it has ended.
/// - After a compaction, the keys are read again.
/// - A watch can be silent, so the mirror [confirms][#confirm] the copy every three seconds.
///
/// It has no thread: one thread at a time takes a [#step], and any thread may close it.
///
/// @param <S> the store, or whatever else sends the requests
public abstract class Mirror<S> implements AutoCloseable {

    /// The interval at which the copy is confirmed.
    public static final Duration RECHECK = Duration.ofSeconds(3);

    /// Stands for no revision.
    public static final long NONE = -1;

    private final LongSupplier nanoTime;
    private boolean hasCopy;
    private long passed = NONE;
    private long recheckNanos;

    private volatile @Nullable Watcher watcher;
    private volatile boolean isClosed;

    /// Begins without a copy.
    protected Mirror(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /// Replaces the copy with the current keys.
    ///
    /// @return the revision after which the watch begins
    protected abstract long read(S source);

    /// Opens the watch on the keys.
    protected abstract Watcher watch(S source, long from);

    /// Applies the changes of one revision. If it throws, it gets them again.
    protected abstract void apply(Changes changes);

    /// Returns whether the copy is still right. By default it is simply read again.
    protected boolean confirm(S source) {
        return false;
    }

    /// Begins with a copy that the caller has made.
    protected final void startAfter(long revision) {
        hasCopy = true;
        passed = revision;
        recheckNanos = nanoTime.getAsLong() + RECHECK.toNanos();
    }

    /// Whether the next step can do without a read.
    public final boolean hasCopy() {
        return hasCopy;
    }

    /// Returns the revision up to which the watch has delivered, or [#NONE] after a compaction.
    protected final long passed() {
        return passed;
    }

    /// Returns the watch, while one is open.
    protected final Optional<Watcher> watcher() {
        return Optional.ofNullable(watcher);
    }

    /// Reads the keys, confirms the copy, or waits for one change, whichever is due.
    ///
    /// @param limit the longest wait for a change
    /// @return whether it has applied a change
    public final boolean step(S source, Duration limit) {
        try {
            long untilRecheck = recheckNanos - nanoTime.getAsLong();
            if (hasCopy && untilRecheck > 0) {
                return poll(source, Math.min(untilRecheck, NANOSECONDS.convert(limit)));
            } else if (hasCopy && confirm(source)) {
                recheckNanos = nanoTime.getAsLong() + RECHECK.toNanos();
            } else {
                discard();
                startAfter(read(source));
            }
        } catch (ConcordException.Compacted e) {
            passed = NONE;
            discard();
        } catch (Throwable e) {
            closeWatch();
            throw e;
        }
        return false;
    }

    private boolean poll(S source, long nanos) {
        Watcher open = watcher;
        if (open == null) {
            open = watch(source, passed + 1);
            watcher = open;
            if (isClosed) {
                open.close();
            }
        }
        Optional<Changes> next = open.poll(Duration.ofNanos(nanos));
        if (next.isPresent()) {
            apply(next.get());
            passed = next.get().revision();
        } else {
            passed = Math.max(passed, open.passed());
        }
        return next.isPresent();
    }

    /// Closes the watch, and makes the next step read the keys.
    public void discard() {
        hasCopy = false;
        closeWatch();
    }

    private void closeWatch() {
        Watcher open = watcher;
        if (open != null) {
            watcher = null;
            open.close();
        }
    }

    /// Closes the watch for good, which fails a step that waits for it.
    @Override
    public void close() {
        isClosed = true;
        closeWatch();
    }
}
