package concord.core.recipe;

import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.core.hold.Holder;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;

/// A leader election, from [Store#election]. One candidate leads at a time; when it resigns or
/// dies, the next takes over. It is unrelated to the leader of the Raft cluster.
///
/// ```java
/// Election election = store.election("scheduler", Duration.ofSeconds(15));
/// Candidacy candidacy = election.nominate(
///         "node-a",
///         token -> System.out.println("start the work, with the fencing token " + token),
///         () -> System.out.println("stop the work"));
/// // When the application stops, and before the store is closed:
/// candidacy.close();
/// ```
///
/// - It is thread-safe. [#nominate] returns at once, and [#campaign] blocks.
/// - Each call is a candidate of its own, even with the same identity. A leader that campaigns
///   again waits for itself.
/// - **A former leader may still be working when the next one begins.** As with a [Lock], a
///   resource that leaders modify must refuse a fencing token below the highest that it has seen.
public final class Election {

    private final RecipeStore store;
    private final KeptPlace.Queue queue;
    private final Duration ttl;

    /// Creates a handle to the named election.
    ///
    /// @param name the name; its keys are stored under `elections/NAME/`
    /// @param ttl how long a dead leader retains leadership
    public Election(Store store, String name, Duration ttl) {
        LockRefusal.check(store);
        this.store = RecipeRuntime.of(store);
        this.queue = new KeptPlace.Queue(Claim.Kind.ELECTION, name, 1);
        this.ttl = ttl;
    }

    String name() {
        return queue.name();
    }

    /// Joins the election and waits up to the given timeout to become leader.
    ///
    /// @param candidate the identity that [#leader()] reports
    /// @return the leadership, or empty on timeout
    /// @throws ConcordException if the store refuses the caller, or does not answer before the
    ///   caller has joined the queue. It is `Unavailable` if the store is closed or the thread is
    ///   interrupted; the interrupt flag stays set.
    public Optional<Leadership> campaign(String candidate, Duration timeout) {
        return await(candidate, timeout).map(Leadership::new);
    }

    Optional<KeptPlace> await(String candidate, Duration timeout) {
        return KeptPlace.acquire(store, queue, Value.of(candidate), ttl, timeout);
    }

    /// Campaigns in the background until the result is closed, rejoining after every loss or
    /// outage.
    ///
    /// The callbacks alternate on one thread, so they should only start and stop the leader's work.
    /// If one throws, the exception is logged and the candidate resigns and rejoins. `onWon` is
    /// interrupted if it still runs when the leadership ends.
    ///
    /// @param candidate the identity that [#leader()] reports
    /// @param onWon receives the fencing token when this candidate becomes leader
    /// @param onLost runs when that leadership ends for any reason, including closing
    public Candidacy nominate(String candidate, LongConsumer onWon, Runnable onLost) {
        return new Candidacy(this, store, candidate, ttl, onWon, onLost);
    }

    /// Returns the identity of the current leader, if any. It can change right after the call, so
    /// use [Candidacy#isLeader] to decide whether you may work.
    public Optional<String> leader() {
        return Holder.of(store.view(), queue.prefix()).map(Holder::name);
    }

    /// A held leadership, which is kept alive until closed.
    public static final class Leadership implements AutoCloseable {

        private final KeptPlace queued;

        private Leadership(KeptPlace queued) {
            this.queued = queued;
        }

        /// Returns the fencing token, which is greater than that of every previous leader unless
        /// the store has lost its data: see [Lock].
        public long token() {
            return queued.revision();
        }

        /// Starts a transaction that succeeds only while this leadership lasts, as
        /// [Lock.Held#fence] does.
        ///
        /// @since 0.8.0
        public Txn fence() {
            return queued.fence();
        }

        /// Returns whether leadership is held, with the guarantees of [Lock.Held#isHeld].
        public boolean isHeld() {
            return queued.isKept();
        }

        /// Registers an action, which runs on its own thread once leadership is lost, even if that
        /// has already happened. Resigning does not trigger it.
        public void onLost(Runnable action) {
            queued.onLost(action);
        }

        /// Resigns.
        @Override
        public void close() {
            queued.close();
        }
    }
}
