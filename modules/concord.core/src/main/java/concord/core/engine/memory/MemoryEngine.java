package concord.core.engine.memory;

import static concord.core.WriteOutcome.UNKNOWN;

import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Role;
import concord.core.Settings;
import concord.core.engine.Engine;
import concord.core.engine.Machine;
import concord.core.engine.MemoryBounds;
import concord.core.engine.Position;
import concord.core.engine.Proposal;
import concord.core.facade.ClusterOfOne;
import concord.core.spi.Event;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A single-member engine without persistence, which commits each proposal immediately. Intended
/// for tests and ephemeral data.
///
/// A lock orders proposals in place of a log.
///
/// The lock guards no field, since any thread reads the index and may stop the engine.
public final class MemoryEngine implements Engine {

    private static final CompletableFuture<Void> PASSED = CompletableFuture.completedFuture(null);

    private final Machine machine;
    private final Consumer<Event> events;
    private final InstantSource clock;
    private final String node;
    private final Cluster cluster;
    private final MemoryBounds bounds;
    private final ReentrantLock log = new ReentrantLock();
    private volatile long index = -1;
    private volatile @Nullable String stopped;

    /// Creates an engine that uses the given clock.
    public MemoryEngine(
            Settings settings, Machine machine, Consumer<Event> events, InstantSource clock) {
        this.machine = machine;
        this.events = events;
        this.clock = clock;
        this.node = settings.get(Settings.NODE_ID);
        this.bounds = MemoryBounds.of(settings);
        this.cluster =
                new ClusterOfOne(
                        node,
                        settings.get(Settings.CLUSTER_NAME),
                        "memory",
                        "a store in memory has no other members; open a durable one with"
                                + " cluster.members");
    }

    @Override
    public void propose(Proposal proposal, long timeoutNanos) {
        log.lock();
        try {
            String why = stopped;
            if (why != null) {
                throw new ConcordException.Unavailable(why);
            }
            if (proposal.addsData()) {
                bounds.check(
                        machine.heldBytes(bounds.historyBytes()),
                        proposal.length() + proposal.growth());
            }
            apply(proposal);
        } finally {
            log.unlock();
        }
    }

    @Override
    public boolean withdraw(Proposal proposal) {
        return false; // proposals are applied synchronously
    }

    private void apply(Proposal proposal) {
        try {
            long next = index + 1;
            machine.apply(
                    new Position(1, next, clock.millis()),
                    machine.commandFormat(),
                    List.of(proposal));
            index = next;
        } catch (Throwable e) {
            String why = "an entry could not be applied (" + e + "): please report it";
            stop(why, e);
            proposal.fail(new ConcordException.Unavailable(why, e).withOutcome(UNKNOWN));
            return;
        }
        proposal.complete();
    }

    @Override
    public int commandFormat() {
        return machine.commandFormat();
    }

    @Override
    public void stop(String reason, Throwable cause) {
        if (stopped == null) {
            stopped = reason;
            events.accept(new Event.Failed(node, reason, cause));
        }
    }

    @Override
    public CompletableFuture<Void> barrier(Consistency level) {
        String why = stopped;
        return why == null
                ? PASSED
                : CompletableFuture.failedFuture(new ConcordException.Unavailable(why));
    }

    @Override
    public long timeMillis() {
        return clock.millis();
    }

    @Override
    public EngineStatus status() {
        String why = stopped;
        return why == null
                ? new EngineStatus(
                        Role.LEADER, Optional.of(node), 1, index, index, Optional.empty())
                : new EngineStatus(
                        Role.STOPPED, Optional.empty(), 1, index, index, Optional.of(why));
    }

    @Override
    public Cluster cluster() {
        return cluster;
    }

    @Override
    public void close() {
        log.lock();
        try {
            if (stopped == null) {
                stopped = "member " + node + " is closed";
            }
        } finally {
            log.unlock();
        }
    }
}
