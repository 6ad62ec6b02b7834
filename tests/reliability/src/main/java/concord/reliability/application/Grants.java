package concord.reliability.application;

import static concord.reliability.application.Times.IDLE;
import static concord.reliability.application.Times.PATIENCE;
import static concord.reliability.application.Times.PAUSE;
import static concord.reliability.application.Times.SHORT;
import static concord.reliability.application.Times.TTL;
import static java.util.concurrent.TimeUnit.SECONDS;

import concord.core.Store;
import concord.core.recipe.Candidacy;
import concord.core.recipe.Election;
import concord.core.recipe.FencedLock;
import concord.core.recipe.KeptLease;
import concord.core.recipe.Lock;
import concord.core.recipe.ReadWriteLock;
import concord.core.recipe.Semaphore;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/// The works of an [Application] that hold something: locks, permits, leaderships and leases.
final class Grants {

    /// The works whose only call that can throw is an `acquire`.
    static final Set<String> ACQUIRING =
            Set.of(
                    "free lock",
                    "idle client's lock",
                    "shared lock",
                    "lock for threads",
                    "read-write lock",
                    "semaphore",
                    "election");

    private static final int PERMITS = 2;

    /// Whatever a recipe has granted.
    ///
    /// @param token present if the grant excludes all others
    private record Grant(OptionalLong token, BooleanSupplier isHeld, Runnable release) {

        static Grant exclusive(Lock.Held held) {
            return new Grant(OptionalLong.of(held.token()), held::isHeld, held::close);
        }

        static Grant plain(BooleanSupplier isHeld, Runnable release) {
            return new Grant(OptionalLong.empty(), isHeld, release);
        }
    }

    private interface Acquire {
        Optional<Grant> run() throws InterruptedException;
    }

    private final Workers workers;
    private final Shared shared;

    /// The start of the names that no other application uses.
    private final String own;

    Grants(Workers workers, Shared shared, String own) {
        this.workers = workers;
        this.shared = shared;
        this.own = own;
    }

    /// @param idle a client that nothing else uses
    void start(Store store, Store idle) {
        Lock kept = new Lock(store, own + "kept", TTL);
        keep("long-lived lock", () -> kept.acquire(PATIENCE).map(Grant::exclusive));
        keep(
                "kept lease",
                () ->
                        Optional.of(KeptLease.grant(store, TTL))
                                .map(it -> Grant.plain(it::isHeld, it::close)));
        takeFree("free lock", store, PAUSE);
        takeFree("idle client's lock", idle, IDLE);

        contendForLocks(store);
        contendForLeadership(store);
    }

    /// Holds a grant for the whole lap. After a loss it takes another, so the next fault has one.
    private void keep(String work, Acquire acquire) {
        AtomicReference<Optional<Grant>> kept = new AtomicReference<>(Optional.empty());
        workers.onStop(() -> kept.get().ifPresent(it -> it.release.run()));
        workers.repeat(
                work,
                PAUSE,
                () -> {
                    if (kept.get().filter(it -> !isHeld(work, it)).isPresent()) {
                        kept.getAndSet(Optional.empty()).ifPresent(it -> it.release.run());
                    }
                    if (kept.get().isEmpty()) {
                        kept.set(acquire.run());
                    }
                    return kept.get().isPresent();
                });
    }

    private boolean isHeld(String work, Grant grant) {
        boolean isHeld = grant.isHeld.getAsBoolean();
        workers.require(isHeld, "has lost its " + work);
        return isHeld;
    }

    private void takeFree(String work, Store store, Duration pause) {
        Lock lock = new Lock(store, own + work, TTL);
        workers.repeat(
                work,
                pause,
                () -> {
                    Optional<Lock.Held> held = lock.acquire(PATIENCE);
                    held.ifPresent(Lock.Held::close);
                    return held.isPresent();
                });
    }

    private void contendForLocks(Store store) {
        Lock lock = new Lock(store, shared.prefix + "shared", TTL);
        contend("shared lock", 1, () -> lock.acquire(PATIENCE).map(Grant::exclusive));

        FencedLock fenced = new Lock(store, shared.prefix + "threads", TTL).forThreads();
        contend(
                "lock for threads",
                1,
                () ->
                        fenced.tryLock(PATIENCE.toSeconds(), SECONDS)
                                ? Optional.of(
                                        new Grant(
                                                OptionalLong.of(fenced.token()),
                                                fenced::isHeld,
                                                fenced::unlock))
                                : Optional.empty());

        ReadWriteLock both = new ReadWriteLock(store, shared.prefix + "shared", TTL);
        AtomicLong turn = new AtomicLong();
        contend(
                "read-write lock",
                Way.values().length,
                () ->
                        turn.getAndIncrement() % 3 == 0
                                ? both.write(PATIENCE).map(Grant::exclusive)
                                : both.read(PATIENCE)
                                        .map(it -> Grant.plain(it::isHeld, it::close)));

        Semaphore semaphore = new Semaphore(store, shared.prefix + "shared", PERMITS, TTL);
        contend(
                "semaphore",
                PERMITS,
                () -> semaphore.acquire(PATIENCE).map(it -> Grant.plain(it::isHeld, it::close)));
    }

    private void contendForLeadership(Store store) {
        Election election = new Election(store, shared.prefix + "campaign", TTL);
        contend(
                "election",
                1,
                () ->
                        election.campaign(own, PATIENCE)
                                .map(it ->
                                        new Grant(
                                                OptionalLong.of(it.token()),
                                                it::isHeld,
                                                it::close)));

        AtomicLong won = new AtomicLong();
        Candidacy candidacy =
                new Election(store, shared.prefix + "nominate", TTL)
                        .nominate(own, won::set, () -> {});
        workers.onStop(candidacy::close);
        contend(
                "candidacy",
                1,
                () -> {
                    Workers.await(() -> won.get() != 0);
                    OptionalLong token = OptionalLong.of(won.getAndSet(0));
                    return Optional.of(new Grant(token, candidacy::isLeader, candidacy::resign));
                });
    }

    /// Asks again without a pause, so that every fault meets a holder and waiters.
    private void contend(String work, int seats, Acquire acquire) {
        Room room = shared.room(work, seats);
        workers.repeat(
                work,
                Duration.ZERO,
                () -> {
                    Optional<Grant> grant = acquire.run();
                    if (grant.isPresent()) {
                        Runnable leave = room.enter(grant.get().token);
                        try {
                            Thread.sleep(SHORT);
                            isHeld(work, grant.get());
                        } finally {
                            leave.run();
                            grant.get().release.run();
                        }
                    }
                    return grant.isPresent();
                });
    }
}
