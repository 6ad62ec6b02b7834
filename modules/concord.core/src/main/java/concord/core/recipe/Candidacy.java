package concord.core.recipe;

import static java.lang.System.Logger.Level.WARNING;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.Txn;
import concord.core.hold.Background;
import concord.core.hold.Fence;
import concord.core.hold.Loop;
import concord.core.hold.Stopwatch;
import concord.core.hold.Supervisor;
import concord.core.log.QueuedLogger;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A campaign that runs in the background, from [Election#nominate]. Here a timer on every instance
/// starts a job, which only the leader runs:
///
/// ```java
/// Election election = store.election("reminders", Duration.ofSeconds(15));
/// Candidacy candidacy = election.nominate("node-a", token -> {}, () -> {});
/// Runnable job = () -> candidacy.runIfLeader(token -> System.out.println("sending reminders"));
/// Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(job, 1, 1, TimeUnit.MINUTES);
/// ```
///
/// It is thread-safe. A failure of the store is logged and the campaign is retried, so no method
/// throws it; see [#problem]. Close it before its store.
public final class Candidacy implements Participant {

    private static final System.Logger LOG = QueuedLogger.named("concord");

    /// Without this pause, work that always fails at once would cause one election after another.
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

    /// A leader checks this often whether its store is closed.
    private static final Duration SLICE = Duration.ofSeconds(1);

    /// One leadership, which may have ended.
    private record Term(KeptPlace place, Supervisor supervisor) {}

    private final Election election;
    private final Background background;
    private final String candidate;
    private final Duration ttl;
    private final LongConsumer onWon;
    private final Runnable onLost;
    private final Loop loop;
    private final Setback setback;
    private final CompletableFuture<Boolean> left = new CompletableFuture<>();

    @GuardedBy("this")
    private final List<LeaderWork> works = new ArrayList<>();

    /// The last term in which the works were started.
    @GuardedBy("this")
    private @Nullable Term working;

    private volatile @Nullable Term last;

    /// Runs while `onLost` does.
    private volatile @Nullable Stopwatch inOnLost;

    Candidacy(
            Election election,
            RecipeStore store,
            String candidate,
            Duration ttl,
            LongConsumer onWon,
            Runnable onLost) {
        this.election = election;
        this.background = store.background();
        this.candidate = candidate;
        this.ttl = ttl;
        this.onWon = onWon;
        this.onLost = onLost;
        this.loop = new Loop(store.view(), "campaign in '" + election.name() + "'");
        this.setback = new Setback(background, "the leader of '" + election.name() + "'");
        loop.start(Background.threads("concord-candidate " + candidate), this::campaign, this::end);
        store.runtime().monitor.follow(Claim.Kind.ELECTION, this, left);
    }

    /// Returns whether this candidate leads, with the limits of [Lock.Held#isHeld]. Another
    /// candidate can lead before it turns false, so send the [#token] with each write.
    public boolean isLeader() {
        return token().isPresent();
    }

    /// Returns the fencing token while this candidate leads, and otherwise empty.
    ///
    /// @since 0.2.0
    public OptionalLong token() {
        Term term = last;
        return term != null && term.supervisor.isHeld()
                ? OptionalLong.of(term.place.revision())
                : OptionalLong.empty();
    }

    /// Starts a transaction that succeeds only while the leadership with this fencing token lasts,
    /// as [Lock.Held#fence] does. After [#resign] or [#close], it lasts until the work has
    /// returned, so the work can write its last checkpoint with it.
    ///
    /// @throws IllegalStateException if this candidate has never led
    /// @since 0.8.0
    public Txn fence(long token) {
        Term term = last;
        if (term == null) {
            throw new IllegalStateException("this candidate has never led, so it has no token");
        }
        return Fence.of(term.place.place().key(), token);
    }

    /// {@inheritDoc}
    ///
    /// @since 0.5.0
    @Override
    public Optional<String> problem() {
        Stopwatch callback = inOnLost;
        if (callback != null && callback.shows(ttl)) {
            return Optional.of(
                    "The second callback of the candidate for '%s' does not return. This instance stays out until it has."
                            .formatted(election.name()));
        }
        return supervisor().flatMap(Supervisor::overdue).or(loop::refusal).or(setback::problem);
    }

    private Optional<Supervisor> supervisor() {
        return Optional.ofNullable(last).map(Term::supervisor);
    }

    /// Runs work on this thread if this candidate leads, and interrupts it when that leadership
    /// ends. A candidate that resigns or closes keeps its successor waiting until the work has
    /// returned, for at most the TTL. It does not campaign again until the work has returned.
    ///
    /// @return whether the work was started
    /// @since 0.2.0
    public boolean runIfLeader(LeaderWork work) {
        Term term = last;
        return term != null && term.supervisor.run(() -> work.run(term.place.revision()));
    }

    /// Runs work on a thread of its own during this and every later leadership, and ends it as
    /// [#runIfLeader] does. If it throws or gets no thread, the candidate resigns. If it returns,
    /// the candidate goes on leading.
    ///
    /// @since 0.9.0
    public synchronized void whileLeader(LeaderWork work) {
        works.add(work);
        if (working != null) {
            start(work, working);
        }
    }

    private synchronized void startWorks(Term term) {
        working = term;
        works.forEach(work -> start(work, term));
    }

    private void start(LeaderWork work, Term term) {
        term.supervisor.start(
                "concord-leader " + election.name(),
                () -> work.run(term.place.revision()),
                /* attempts= */ 1,
                setback::log,
                () -> {});
    }

    /// Ends the current leadership, if any. The candidate rejoins behind all that are waiting.
    ///
    /// @since 0.2.0
    public void resign() {
        supervisor().ifPresent(Supervisor::stop);
    }

    /// While the store refuses it, the campaign has a timeout of zero. One that waits would not
    /// return while another candidate leads, and the solved problem would stay on record.
    private void campaign() throws InterruptedException {
        Term before = last;
        if (before != null && !before.supervisor.stopAndAwaitEnd(SLICE)) {
            return;
        }
        if (setback.isOpen()) {
            background.sleep(AFTER_FAILURE.toNanos());
            setback.close();
        }
        if (loop.goesOn()) { // a wait above may have consumed the interrupt of leave()
            boolean isRefused = loop.refusal().isPresent();
            Duration timeout = isRefused ? Duration.ZERO : ChronoUnit.FOREVER.getDuration();
            try (KeptPlace won = election.await(candidate, timeout).orElse(null)) {
                loop.succeeded();
                if (won != null) {
                    lead(won);
                }
            }
        }
    }

    private void lead(KeptPlace place) {
        var supervisor = new Supervisor(background, place.place().key(), place::isKept, ttl);
        var term = new Term(place, supervisor);
        place.lease()
                .onLostInline(() -> {
                    supervisor.abort();
                    LOG.log(
                            WARNING,
                            "The leadership of '%s' is lost: its lease was revoked, or was not renewed in time, as in an outage or a pause. This candidate campaigns again."
                                    .formatted(election.name()));
                });
        // This thread resigns, unless a callback never gives it back.
        supervisor.whenStopped(() -> place.lease().loseAfter(ttl.multipliedBy(2)));
        if (loop.goesOn() && announce(term)) {
            try {
                while (loop.goesOn() && !supervisor.awaitStop(SLICE)) {}
            } finally {
                stepDown(term);
            }
        }
        supervisor.stop();
    }

    /// @return whether `onWon` was called
    private boolean announce(Term term) {
        return term.supervisor.run(() -> {
            try {
                last = term; // once isLeader() is true, both callbacks run
                if (!loop.goesOn()) {
                    term.supervisor.stop(); // leave() has missed this term
                }
                startWorks(term);
                onWon.accept(term.place.revision());
            } catch (Throwable e) {
                term.supervisor.fail(e);
                setback.log(e);
            }
        });
    }

    /// `onLost` may be what stops the application's work, so after a loss it does not wait long.
    private void stepDown(Term term) {
        Supervisor supervisor = term.supervisor;
        supervisor.failure().ifPresent(setback::open);
        while (!supervisor.stopAndAwaitEnd(ttl.dividedBy(10))
                && term.place.isKept()
                && supervisor.overdue().isEmpty()) {}
        Thread.interrupted(); // a pending interrupt would fail the requests of onLost
        inOnLost = Stopwatch.start(background);
        try {
            onLost.run();
        } catch (Throwable e) {
            setback.open(e);
            setback.log(e);
        } finally {
            inOnLost = null;
        }
    }

    private void end() {
        Runnable done = () -> left.complete(true);
        supervisor().ifPresentOrElse(it -> it.whenEnded(done), done);
    }

    @Override
    public void leave() {
        loop.close();
        resign();
    }

    @Override
    public boolean hasLeft() {
        return left.isDone();
    }

    /// Leaves the election, interrupting a running callback. A leader stops its work, runs `onLost`
    /// and then resigns. Waits for all that, unless called from a callback or interrupted. After
    /// twice the TTL, it resigns without waiting for the callback.
    @Override
    public void close() {
        if (!loop.isCaller()) {
            supervisor().ifPresent(Supervisor::dismissCaller);
        }
        leave();
        if (loop.outlasts(ttl.multipliedBy(2))) {
            LOG.log(
                    WARNING,
                    "A callback of the candidate for '%s' does not return. The candidate leaves without it."
                            .formatted(election.name()));
            Optional.ofNullable(last).ifPresent(it -> it.place.close());
        }
    }
}
