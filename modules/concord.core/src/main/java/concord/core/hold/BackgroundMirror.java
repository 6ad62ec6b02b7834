package concord.core.hold;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Range;
import concord.core.Store;
import concord.core.Watch;
import concord.core.Watcher;
import java.time.Duration;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// A [Mirror] with a thread of its own, which tells whether its copy is current.
///
/// The copy may be large, so it is not read again to confirm it. A watch that advances and has no
/// backlog is current. Otherwise a strong read of one key shows how far the store has got.
public abstract class BackgroundMirror extends Mirror<Store> {

    /// The timeout of a first read from a member that has no majority.
    private static final Duration LOCAL_READ = Duration.ofSeconds(2);

    /// A stale mirror checks this often whether it has caught up.
    private static final Duration CATCH_UP = Duration.ofMillis(200);

    /// A step that takes longer is stuck. A healthy one waits for a change or for one request.
    private static final Duration STUCK = Duration.ofSeconds(10);

    private static final long UNKNOWN = Long.MAX_VALUE;

    private final Store store;
    private final String name;
    private final Range range;
    private final Loop loop;

    /// The revision that the store had at its last answer. The copy is current once it has that.
    private long due = UNKNOWN;

    /// The revision that the watch had passed when the copy was last confirmed.
    private long confirmed;

    /// Whether the last step has applied a change, so that more may be waiting.
    private boolean isBusy;

    private volatile Stopwatch sinceStep;
    private volatile boolean wasRead;

    /// @param name names the range for the user
    protected BackgroundMirror(Store store, String name, Range range) {
        super(Background.of(store)::nanoTime);
        this.store = store;
        this.name = name;
        this.range = range;
        this.loop = new Loop(store, "follow '" + name + "'");
        this.sinceStep = Stopwatch.start(Background.of(store));
    }

    /// How a copy begins.
    ///
    /// @param staleness why it may be stale from the start
    public record Start(long revision, Optional<ConcordException> staleness) {

        /// The start of a copy that has yet to be read.
        public static final Start UNREAD = new Start(NONE, Optional.empty());

        /// Makes the first read. A running copy outlasts a lost majority with its last values, so a
        /// new one begins with the last values of a member.
        ///
        /// @param read makes the copy, and returns its revision
        /// @throws ConcordException if the store refuses the caller, or no member has any data
        public static Start read(Store store, ToLongFunction<Store> read) {
            try {
                return new Start(read.applyAsLong(store), Optional.empty());
            } catch (ConcordException e) {
                try {
                    Store member = store.reading(Consistency.EVENTUAL).timeout(LOCAL_READ);
                    long revision = e.isTransient() ? read.applyAsLong(member) : 0;
                    if (revision > 0) {
                        return new Start(revision, Optional.of(e));
                    }
                } catch (ConcordException again) {
                    // the first failure is the cause
                }
                throw e;
            }
        }
    }

    /// Starts the thread.
    public final void start(Thread.Builder thread, Start start) {
        wasRead = start.revision != NONE;
        if (wasRead) {
            startAfter(start.revision);
        }
        due = start.revision;
        confirmed = start.revision;
        start.staleness.ifPresent(this::becomeStale);
        loop.start(thread, this::follow, this::end);
    }

    /// Replaces the copy with the current keys, and returns their revision.
    protected abstract long replace(Store source);

    /// Runs after each step, which may have changed the [#problem].
    protected void afterStep() {}

    private void follow() {
        try {
            sinceStep = sinceStep.restarted();
            isBusy = step(store, loop.failure().isEmpty() ? RECHECK : CATCH_UP);
            watcher()
                    .flatMap(Watcher::problem)
                    .ifPresent(why -> becomeStale(new ConcordException.Unavailable(why)));
            if (hasCopy() && passed() >= due) {
                loop.succeeded();
            }
        } catch (Throwable e) {
            becomeStale(e);
            throw e;
        } finally {
            afterStep();
        }
    }

    private void becomeStale(Throwable cause) {
        due = UNKNOWN;
        loop.failed(cause);
    }

    @Override
    protected final long read(Store source) {
        due = replace(source);
        confirmed = due;
        wasRead = true;
        return due;
    }

    @Override
    protected final Watcher watch(Store source, long from) {
        return source.watch(Watch.range(range).from(from));
    }

    @Override
    protected final boolean confirm(Store source) {
        boolean hasAdvanced = passed() > confirmed;
        confirmed = passed();
        if (due != UNKNOWN && passed() < due) {
            if (!hasAdvanced) {
                return false;
            }
            becomeStale(
                    new ConcordException.Unavailable(
                            "it is seconds behind the store, as with a slow listener"));
        } else if (due != UNKNOWN && hasAdvanced && !isBusy) {
            return true;
        }
        try {
            Range first = range.withoutValues().limit(1);
            due = source.reading(Consistency.STRONG).list(first).revision();
        } catch (ConcordException.Overloaded e) {
            // the store has answered, and still serves the watch
        } catch (ConcordException e) {
            becomeStale(e);
        }
        return due >= passed(); // or else the store has lost its data
    }

    /// Returns why the copy may be stale, or empty while it is current.
    public final Optional<String> problem() {
        if (!loop.goesOn()) {
            return Optional.of("The copy of '" + name + "', or its store, is closed.");
        }
        Optional<String> failure = loop.failure();
        if (failure.isEmpty() && !wasRead) {
            return Optional.of("'" + name + "' has not been read yet.");
        } else if (failure.isEmpty() && sinceStep.shows(STUCK)) {
            return Optional.of(
                    "The copy of '%s' is stuck: a listener does not return, or the store does not answer."
                            .formatted(name));
        }
        return failure;
    }

    private void end() {
        discard();
        afterStep();
    }

    /// Ends the thread, and interrupts a listener that runs on it.
    @Override
    public final void close() {
        loop.close();
        super.close();
    }
}
