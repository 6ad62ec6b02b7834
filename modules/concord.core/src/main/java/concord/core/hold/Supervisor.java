package concord.core.hold;

import static java.lang.System.Logger.Level.WARNING;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.log.QueuedLogger;
import concord.core.request.FencedWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs work under one hold, such as a leadership or a partition, and only while that hold is kept.
///
/// | State | Begins when | The work |
/// |---|---|---|
/// | `HOLDING` | the hold is granted | starts and runs |
/// | `ASKED` | [#stop] is called, or work cannot run | sees that [#isHeld] is false |
/// | `INTERRUPTING` | it has not returned 250 ms later | is interrupted, but may write a checkpoint |
/// | `LOST` | [#abort] is called | is interrupted at once, whatever it does |
/// | `ENDED` | all work has returned after one of these | |
///
/// The state only moves down this list. Interrupts are repeated, since libraries swallow them, and
/// need no new thread. The owner releases the hold once the state is `ENDED`. It is thread-safe.
public final class Supervisor {

    private enum State {
        HOLDING,
        ASKED,
        INTERRUPTING,
        LOST,
        ENDED
    }

    /// The time that work gets to end by itself, and then for its last fenced writes.
    private static final Duration GRACE = Duration.ofMillis(250);

    /// The intervals between interrupts. While the hold lasts, cleaning up is worth some time.
    private static final Duration REPEAT_WHILE_HELD = Duration.ofMillis(500);

    private static final Duration REPEAT_AFTER_LOSS = Duration.ofMillis(100);

    private static final Duration RETRY = Duration.ofSeconds(1);

    /// Work that has run for this long before it fails has not failed "again".
    private static final Duration HEALTHY = Duration.ofHours(1);

    private final Background background;
    private final Key key;
    private final BooleanSupplier isKept;
    private final Duration ttl;
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    /// A thread appears once for each nested call.
    @GuardedBy("this")
    private final List<Worker> workers = new ArrayList<>();

    /// The timer's next round of interrupts.
    @GuardedBy("this")
    private @Nullable Future<?> round;

    @GuardedBy("this")
    private long stoppedNanos;

    @GuardedBy("this")
    private boolean hasWarned;

    @GuardedBy("this")
    private boolean wasLost;

    private volatile State state = State.HOLDING;
    private volatile @Nullable Throwable failure;

    /// @param key the key of the hold, which its fence compares
    /// @param isKept whether the hold's lease lasts; it may block
    /// @param ttl the time after a stop from which work is [overdue][#overdue]
    public Supervisor(Background background, Key key, BooleanSupplier isKept, Duration ttl) {
        this.background = background;
        this.key = key;
        this.isKept = isKept;
        this.ttl = ttl;
    }

    /// Whether work may begin or go on. Once false, it stays false.
    public boolean isHeld() {
        return state == State.HOLDING && isKept.getAsBoolean();
    }

    /// Runs work on the calling thread, which gets all that it throws besides its interrupt.
    ///
    /// @return false if the work was not started
    public boolean run(Loop.Step work) {
        var worker = new Worker(Thread.currentThread());
        if (!isHeld() || !enter(worker)) {
            return false;
        }
        try {
            worker.run(work);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ConcordException e) {
            // The store reports an interrupt as a failure, with the flag still set.
            if (state == State.HOLDING || !Thread.currentThread().isInterrupted()) {
                throw e;
            }
        } finally {
            leave(worker);
        }
        return true;
    }

    /// Runs work on a thread of its own. If that is refused or the work keeps failing, the
    /// supervisor [fails][#fail].
    ///
    /// @param attempts the number of failures in a row that it takes; they are a second apart
    /// @param report is told each failure that is no reaction to an interrupt
    /// @param afterwards runs on that thread once the work has returned
    public void start(
            String name,
            Loop.Step work,
            int attempts,
            Consumer<Throwable> report,
            Runnable afterwards) {
        Worker worker = null;
        try {
            worker =
                    new Worker(
                            Background.threads(name),
                            self -> {
                                repeat(self, work, attempts, report);
                                afterwards.run();
                            });
            if (enter(worker)) {
                worker.thread.start();
            }
        } catch (Throwable refused) {
            fail(refused);
            if (worker != null) {
                leave(worker);
            }
            report.accept(refused);
        }
    }

    private void repeat(Worker worker, Loop.Step work, int attempts, Consumer<Throwable> report) {
        try {
            for (int failures = 0; isHeld(); ) {
                long began = background.nanoTime();
                try {
                    worker.run(work);
                    return;
                } catch (Throwable e) {
                    boolean isReaction = state.compareTo(State.ASKED) > 0;
                    failures = background.nanoTime() - began < HEALTHY.toNanos() ? failures + 1 : 1;
                    if (failures == attempts) {
                        fail(e);
                    }
                    if (!isReaction) {
                        report.accept(e);
                    }
                }
                if (isHeld()) {
                    Thread.interrupted();
                    background.sleep(RETRY.toNanos());
                }
            }
        } catch (Throwable e) {
            fail(e);
        } finally {
            leave(worker);
        }
    }

    private synchronized boolean enter(Worker worker) {
        return state == State.HOLDING && workers.add(worker);
    }

    private void leave(Worker worker) {
        synchronized (this) {
            workers.remove(worker);
        }
        worker.clearInterrupt();
        moveTo(State.HOLDING);
    }

    /// Neither interrupts nor waits for the calling thread from now on.
    public void dismissCaller() {
        synchronized (this) {
            workers.removeIf(it -> it.thread.equals(Thread.currentThread()));
        }
        moveTo(State.HOLDING);
    }

    /// Whether the calling thread works under this hold.
    public synchronized boolean hasCaller() {
        return workers.stream().anyMatch(it -> it.thread.equals(Thread.currentThread()));
    }

    /// Asks the work to end, while the hold lasts.
    public void stop() {
        moveTo(State.ASKED);
    }

    /// Stops, because work cannot run. It has no effect on one that has stopped already.
    public void fail(Throwable cause) {
        if (state == State.HOLDING) {
            failure = cause;
            stop();
        }
    }

    /// Interrupts the work, because the hold is lost. It does not block.
    public void abort() {
        moveTo(State.LOST);
    }

    /// The one place that changes the state. It moves at least to the given one, and further if
    /// nothing works any more.
    private void moveTo(State least) {
        synchronized (this) {
            State before = state;
            wasLost |= least == State.LOST && before != State.ENDED;
            State next = least.compareTo(before) > 0 ? least : before;
            if (next == State.HOLDING) {
                return;
            }
            state = workers.isEmpty() ? State.ENDED : next;
            stoppedNanos = before == State.HOLDING ? background.nanoTime() : stoppedNanos;
            if (state != before && state != State.ASKED) {
                interruptAll();
            }
            scheduleRound(state != before);
        }
        stopped.complete(true);
        if (state == State.ENDED) {
            ended.complete(true);
        }
    }

    @GuardedBy("this")
    private void interruptAll() {
        for (int i = 0; i < workers.size(); i++) { // an iterator would need heap
            workers.get(i).interrupt();
        }
    }

    @GuardedBy("this")
    private void scheduleRound(boolean isNewState) {
        if (round != null && isNewState) {
            round.cancel(false);
            round = null;
        }
        if (round == null && state != State.ENDED) {
            Duration delay =
                    state == State.ASKED
                            ? GRACE
                            : state == State.LOST ? REPEAT_AFTER_LOSS : REPEAT_WHILE_HELD;
            try {
                round = background.after(delay.toNanos(), this::interruptAgain);
            } catch (OutOfMemoryError e) {
                interruptAll(); // the owner stops it again while it waits, and so tries again
            }
        }
    }

    private void interruptAgain() {
        synchronized (this) {
            if (round != null) {
                round.cancel(false); // in case a new state has scheduled another meanwhile
                round = null;
            }
            if (state != State.ASKED) {
                interruptAll();
            }
        }
        moveTo(State.INTERRUPTING);
        warnOnce();
    }

    private synchronized void warnOnce() {
        if (!hasWarned) {
            Optional<String> overdue = overdue();
            hasWarned = overdue.isPresent();
            overdue.ifPresent(it -> QueuedLogger.named("concord").log(WARNING, it));
        }
    }

    /// Describes the work that still runs one TTL after it was to stop, if there is any.
    public synchronized Optional<String> overdue() {
        if (state == State.HOLDING
                || state == State.ENDED
                || background.nanoTime() - stoppedNanos < NANOSECONDS.convert(ttl)) {
            return Optional.empty();
        }
        return Optional.of(
                ("The work on %s ignores its interrupts. This instance stays out until that has"
                                + " returned. Make it stop when interrupted.")
                        .formatted(workers.stream().map(it -> it.thread.getName()).toList()));
    }

    /// Whether work still runs although the hold is lost.
    public boolean outlivesHold() {
        return state == State.LOST;
    }

    /// Whether the hold was lost before the work had ended.
    public synchronized boolean wasLost() {
        return wasLost;
    }

    /// Returns what kept the work from running, if the supervisor has stopped for that reason.
    public Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /// Whether it has stopped, and all work has returned.
    public boolean hasEnded() {
        return state == State.ENDED;
    }

    /// Registers an action, which must not block, for when the state is no longer `HOLDING`.
    public void whenStopped(Runnable action) {
        var _ = stopped.thenRun(() -> Background.runLogged(action));
    }

    /// Registers an action, which must not block, for when it [has ended][#hasEnded].
    public void whenEnded(Runnable action) {
        var _ = ended.thenRun(() -> Background.runLogged(action));
    }

    /// Waits until the state is no longer `HOLDING`, the limit ends, or the caller is interrupted.
    public boolean awaitStop(Duration limit) {
        return await(stopped, limit);
    }

    /// Stops, and waits until all work has returned, the limit ends, or the caller is interrupted.
    public boolean stopAndAwaitEnd(Duration limit) {
        stop();
        return await(ended, limit);
    }

    /// Consumes an interrupt, since the owner must go on until the work has ended.
    private static boolean await(Future<Boolean> event, Duration limit) {
        try {
            return event.get(NANOSECONDS.convert(limit), NANOSECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            return false;
        }
    }

    /// One call of work on one thread. The supervisor's lock guards its fields.
    private final class Worker implements FencedWriter {

        final Thread thread;

        /// The same thread's work under another hold, in which this call is nested.
        private final @Nullable Worker outer;

        private boolean wasInterrupted;
        private boolean isWriting;

        /// Starts at the end of the first fenced write that began after the first interrupt.
        private @Nullable Stopwatch sinceCheckpoint;

        Worker(Thread caller) {
            this.thread = caller;
            this.outer = CURRENT.isBound() ? (Worker) CURRENT.get() : null;
        }

        Worker(Thread.Builder builder, Consumer<Worker> task) {
            this.thread = builder.unstarted(() -> task.accept(this));
            this.outer = null;
        }

        void run(Loop.Step work) throws InterruptedException {
            ScopedValue.where(CURRENT, this)
                    .call(() -> {
                        work.run();
                        return true;
                    });
        }

        void interrupt() {
            synchronized (Supervisor.this) {
                if (!isWriting || state == State.LOST) {
                    wasInterrupted = true;
                    thread.interrupt();
                }
            }
        }

        /// Takes back the interrupt that has ended this work, unless outer work needs it too.
        void clearInterrupt() {
            if (isInterrupted() && thread.equals(Thread.currentThread())) {
                Thread.interrupted();
                for (Worker each = outer; each != null; each = each.outer) {
                    if (each.isInterrupted()) {
                        thread.interrupt();
                    }
                }
            }
        }

        private boolean isInterrupted() {
            synchronized (Supervisor.this) {
                return wasInterrupted;
            }
        }

        @Override
        public TxnResult write(Txn txn, Supplier<TxnResult> send) {
            Worker around = outer;
            Supplier<TxnResult> next = around == null ? send : () -> around.write(txn, send);
            boolean isFenced = txn.compares().stream().anyMatch(it -> it.key().equals(key));
            return isFenced && thread.equals(Thread.currentThread())
                    ? writeUndisturbed(next)
                    : next.get();
        }

        /// Holds the interrupts of a planned stop back. Later writes fail again, because they may
        /// be the only place at which a loop notices an interrupt.
        private TxnResult writeUndisturbed(Supplier<TxnResult> send) {
            boolean isCheckpoint;
            boolean hadInterrupt;
            synchronized (Supervisor.this) {
                isWriting = sinceCheckpoint == null || !sinceCheckpoint.shows(GRACE);
                isCheckpoint = isWriting && state == State.INTERRUPTING;
                hadInterrupt = isCheckpoint && Thread.interrupted();
            }
            try {
                return send.get();
            } finally {
                synchronized (Supervisor.this) {
                    isWriting = false;
                    if (hadInterrupt || (state == State.INTERRUPTING && !wasInterrupted)) {
                        interrupt();
                    }
                    if (isCheckpoint && sinceCheckpoint == null) {
                        sinceCheckpoint = Stopwatch.start(background);
                    }
                }
            }
        }
    }
}
