package concord.core.recipe;

import static java.lang.System.Logger.Level.WARNING;

import concord.core.Store;
import concord.core.hold.Background;
import concord.core.recipe.LockObserver.Group;
import concord.core.recipe.LockObserver.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Reports the locks that this process takes through one store to [LockObserver]s. Without an
/// observer, it reads no clock and allocates nothing.
///
/// ```java
/// void observeLocks(Store store, LockObserver observer) {
///     LockMonitor.of(store).add(observer);
/// }
/// ```
///
/// @since 0.6.0
public final class LockMonitor {

    private final LockGroups groups = new LockGroups();
    private final Background clocks;

    /// Tells the observers of an end that the timer's thread has found, which must not block.
    private final Lane later;

    private final Map<Participant, Claim.Kind> participants = new ConcurrentHashMap<>();

    /// Any thread reads it. The monitor guards no field, and only orders the replacements.
    private volatile List<LockObserver> observers = List.of();

    LockMonitor(Background clocks) {
        this.clocks = clocks;
        this.later = new Lane(1, clocks);
    }

    /// Returns the monitor of a store. All views of a member or a client have the same one. An
    /// application's wrapper of a store has its own.
    public static LockMonitor of(Store store) {
        return RecipeRuntime.of(store).runtime().monitor;
    }

    /// Reports the attempts that begin from now on to an observer, unless it was already added.
    public synchronized void add(LockObserver observer) {
        observers = Stream.concat(observers.stream(), Stream.of(observer)).distinct().toList();
    }

    /// Reports no further attempts to an observer. It still receives the ends of those that have
    /// begun, and of their holds.
    public synchronized void remove(LockObserver observer) {
        observers = observers.stream().filter(it -> !it.equals(observer)).toList();
    }

    /// Returns the [problems][Participant#problem] of this process's candidacies or assignments.
    ///
    /// @param kind `ELECTION` or `PARTITION`
    /// @since 0.9.0
    public List<String> problems(Claim.Kind kind) {
        return participants.entrySet().stream()
                .filter(it -> it.getValue() == kind)
                .flatMap(it -> it.getKey().problem().stream())
                .sorted()
                .toList();
    }

    /// Reports the problems of a participant until it has left.
    void follow(Claim.Kind kind, Participant participant, CompletionStage<?> left) {
        participants.put(participant, kind);
        var _ = left.thenRun(() -> participants.remove(participant));
    }

    /// Returns the group in which a lock is counted.
    ///
    /// @since 0.8.0
    public Group groupOf(Claim.Kind kind, String lockName) {
        return groups.groupOf(kind, lockName);
    }

    /// Reports the beginning of an attempt. The recipes do that themselves; this is for locks that
    /// are built on the store in another way, such as the provider for ShedLock.
    public Attempt begin(Claim.Kind kind, String lockName) {
        List<LockObserver> present = observers;
        if (present.isEmpty()) {
            return Attempt.UNOBSERVED;
        }
        var attempt =
                new Attempt(present, groups.groupOf(kind, lockName), clocks::nanoTime, later::run);
        attempt.tell(it -> it.attemptBegan(attempt.group));
        return attempt;
    }

    /// One attempt to acquire a lock, and the hold that may follow it.
    public static final class Attempt {

        private static final Attempt UNOBSERVED =
                new Attempt(List.of(), new Group(Claim.Kind.LOCK, Group.OTHER), () -> 0, _ -> {});

        private final List<LockObserver> observers;
        private final Group group;
        private final LongSupplier nanoTime;
        private final Executor later;
        private final AtomicBoolean isHeld = new AtomicBoolean();

        /// The beginning of the attempt, and after its end, that of the hold.
        private volatile long sinceNanos;

        private Attempt(
                List<LockObserver> observers, Group group, LongSupplier nanoTime, Executor later) {
            this.observers = observers;
            this.group = group;
            this.nanoTime = nanoTime;
            this.later = later;
            this.sinceNanos = nanoTime.getAsLong();
        }

        /// Reports the end of the attempt. Call it exactly once.
        public void end(Outcome outcome) {
            if (observers.isEmpty()) {
                return;
            }
            long now = nanoTime.getAsLong();
            long waitedNanos = now - sinceNanos;
            sinceNanos = now;
            isHeld.set(outcome == Outcome.ACQUIRED);
            tell(it -> it.attemptEnded(group, outcome, waitedNanos));
        }

        /// Reports the end of the hold. It has no effect if the attempt has not acquired, or if the
        /// hold has already ended.
        public void endHold(boolean isLost) {
            if (!observers.isEmpty() && isHeld.getAndSet(false)) {
                long heldNanos = nanoTime.getAsLong() - sinceNanos;
                tell(it -> it.holdEnded(group, isLost, heldNanos));
            }
        }

        /// Like [#endHold], but a slow observer cannot delay the other reactions to a loss.
        void endHoldOnAnyThread(boolean isLost) {
            if (isLost) {
                later.execute(() -> endHold(true));
            } else {
                endHold(false);
            }
        }

        /// Ends the attempt of a recipe, and ends the hold when the place's lease ends.
        ///
        /// @param acquired empty on timeout
        void endWith(Optional<KeptPlace> acquired) {
            end(acquired.isPresent() ? Outcome.ACQUIRED : Outcome.BUSY);
            if (!observers.isEmpty() && acquired.isPresent()) {
                KeptLease lease = acquired.get().lease();
                lease.onEnd(() -> endHoldOnAnyThread(lease.isLost()));
            }
        }

        /// Ends the attempt of a recipe that throws. The store reports an interrupt as a failure,
        /// with the thread's flag still set.
        void endWith(Throwable thrown) {
            boolean isInterrupt =
                    thrown instanceof InterruptedException
                            || Thread.currentThread().isInterrupted();
            end(isInterrupt ? Outcome.INTERRUPTED : Outcome.FAILED);
        }

        private void tell(Consumer<LockObserver> signal) {
            for (LockObserver observer : observers) {
                try {
                    signal.accept(observer);
                } catch (Throwable e) {
                    // If this reached the caller, it would never release the lock that it has got.
                    Background.log(WARNING, "An observer of locks has failed.", e);
                }
            }
        }
    }
}
