package concord.spring;

import static java.util.stream.Collectors.joining;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.recipe.Claim;
import concord.core.recipe.LeaderWork;
import concord.core.recipe.PartitionWork;
import concord.core.recipe.Partitions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;

/// Keeps this instance in its election and its groups of partitions while the context runs. It
/// starts after the application's other beans, and stops before them.
final class WorkLifecycle
        implements SmartLifecycle, ApplicationListener<AvailabilityChangeEvent<?>> {

    /// The interval at which those that could not join, or whose old work still ran, try again.
    private static final Duration RETRY = Duration.ofMillis(500);

    private final Leader leader;
    private final Runnable checkElection;
    private final boolean onlyWhenReady;
    private final List<Participation> all = new CopyOnWriteArrayList<>();

    /// Whether the application has shown that it needs the [Leader].
    @GuardedBy("this")
    private boolean isNeeded;

    @GuardedBy("this")
    private boolean isRunning;

    /// Whether the application has a method that runs under a hold.
    @GuardedBy("this")
    private boolean hasWork;

    /// Advances all participations. Each such thread ends once it is no longer this one.
    private volatile @Nullable Thread driver;

    /// @param checkElection throws if the application must not campaign
    WorkLifecycle(Leader leader, Runnable checkElection, boolean onlyWhenReady) {
        this.leader = leader;
        this.checkElection = checkElection;
        this.onlyWhenReady = onlyWhenReady;
        // Spring Boot refuses traffic until the application's runners have returned.
        leader.setReady(!onlyWhenReady);
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        if (onlyWhenReady && event.getState() instanceof ReadinessState state) {
            leader.setReady(state == ReadinessState.ACCEPTING_TRAFFIC);
        }
    }

    /// Returns the leader without starting its campaign.
    Leader leader() {
        return leader;
    }

    /// Returns the leader, which campaigns from now on.
    synchronized Leader needed() {
        checkElection.run();
        if (!isNeeded) {
            add(leader.participation);
            isNeeded = true;
        }
        return leader;
    }

    /// Runs a method during each leadership.
    synchronized void whileLeader(LeaderWork work) {
        needed().whileLeader(work);
        hasWork = true;
        drive();
    }

    /// Runs a method for each partition that this instance gets.
    synchronized void whileOwner(Partitions partitions, Runnable check, PartitionWork work) {
        hasWork = true;
        add(
                new Participation(
                        Claim.Kind.PARTITION,
                        check,
                        () -> partitions.join(Claim.thisProcess(), work)));
    }

    @GuardedBy("this")
    private void add(Participation participation) {
        if (isRunning) {
            want(participation, true);
            participation.advance();
        }
        all.add(participation);
        drive();
    }

    private void want(Participation participation, boolean runs) {
        if (participation.equals(leader.participation)) {
            leader.setRunning(runs);
        } else {
            participation.want(runs);
        }
    }

    /// Concord's other threads are daemons. This one is not if the application has work, which may
    /// be its only job.
    @GuardedBy("this")
    private void drive() {
        if (isRunning && !all.isEmpty()) {
            replaceDriver(
                    Thread.ofPlatform().daemon(!hasWork).name("concord-work").unstarted(this::run));
        }
    }

    private void replaceDriver(@Nullable Thread next) {
        Thread before = driver;
        driver = next;
        if (next != null) {
            next.start();
        }
        LockSupport.unpark(before);
    }

    private void run() {
        while (true) {
            LockSupport.parkNanos(RETRY.toNanos());
            Thread.interrupted();
            if (!Thread.currentThread().equals(driver)) {
                return;
            }
            try {
                for (int i = 0; i < all.size() && Thread.currentThread().equals(driver); i++) {
                    all.get(i).advanceInBackground();
                }
            } catch (Throwable e) {
                // even the report of a failure has failed, and the next round tries again
            }
        }
    }

    /// Returns why this instance cannot join the elections or the groups that it has yet to join.
    List<String> refusals(Claim.Kind kind) {
        return all.stream()
                .filter(it -> it.kind == kind)
                .flatMap(it -> it.refusal().stream())
                .toList();
    }

    @Override
    public void start() {
        try {
            synchronized (this) {
                isRunning = true;
                all.forEach(it -> want(it, true));
                // If the store does not answer, the driver joins later.
                for (int i = 0; i < all.size() && all.get(i).advance(); i++) {}
                drive();
            }
        } catch (Throwable e) {
            stop();
            throw e;
        }
    }

    /// Asks all work to end, and only then waits, so that the slowest alone decides how long that
    /// takes.
    @Override
    public void stop() {
        synchronized (this) {
            isRunning = false;
            all.forEach(it -> want(it, false));
            Thread joining = driver;
            replaceDriver(null);
            if (joining != null) {
                joining.interrupt(); // it may be waiting for a store that does not answer
            }
        }
        all.forEach(Participation::close);
    }

    @Override
    public synchronized boolean isRunning() {
        return isRunning;
    }
}
