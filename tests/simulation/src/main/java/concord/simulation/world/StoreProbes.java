package concord.simulation.world;

import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.ErrorCode;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.machine.Pending;
import concord.core.machine.StoreMachine;
import concord.core.recipe.KeptLease;
import concord.core.spi.Machine;
import concord.core.spi.Position;
import concord.core.spi.Proposal;
import concord.simulation.check.Barriers;
import concord.simulation.check.Era;
import concord.simulation.check.Replay;
import concord.simulation.check.Stalls;
import concord.simulation.client.Holds;
import concord.simulation.kernel.Scheduler;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The calls that are woven into the store and its recipes, to tell the checks what they do. Those
/// for Raft are the [Probes].
public final class StoreProbes {

    private static final ThreadLocal<Barriers.Read> READ = new ThreadLocal<>();

    private StoreProbes() {}

    private static World world() {
        return Host.current().world;
    }

    /// Empty in the process of a tool, and after a [Fork], which the model cannot follow.
    private static Optional<Instance> instance() {
        return Host.current()
                .running()
                .filter(it ->
                        !world().fork.hasBegun() && it.process.equals(Scheduler.get().process()));
    }

    /// Empty for a copy, such as that of a backup without a majority.
    private static Optional<Replay.Member> member(StoreMachine machine) {
        return instance().map(it -> it.machine).filter(it -> it.has(machine));
    }

    public static void follows(Object log, Machine machine) {
        instance()
                .ifPresent(
                        it -> it.machine = world().era.replay.new Member((StoreMachine) machine));
    }

    public static void enters(StoreMachine machine, Position at) {
        member(machine).ifPresent(it -> it.begins(at));
    }

    public static Reply answers(Command command, Reply reply, StoreMachine machine) {
        member(machine).ifPresent(it -> it.answers(command, reply));
        return reply;
    }

    public static void publishes(StoreMachine machine) {
        member(machine).ifPresent(Replay.Member::ends);
    }

    public static void loads(Position at, StoreMachine machine) {
        member(machine).ifPresent(it -> it.loaded(at));
    }

    public static void advances(Object applied, long index) {
        instance().ifPresent(it -> it.appliedIndex = index);
    }

    public static void proposes(Object pending, Command command) {
        world().proposals.proposed(command);
    }

    public static void queues(Object committer, Proposal proposal) {
        instance().ifPresent(it -> it.stalls.begins(Stalls.Kind.WRITE, (Pending<?>) proposal));
    }

    public static void withdraws(boolean isWithdrawn, Object calls, Pending<?> pending) {
        if (isWithdrawn) {
            world().proposals.settled(pending.command());
        }
    }

    public static void fails(Pending<?> pending, ConcordException failure) {
        if (!pending.isDone()
                && (failure.code() == ErrorCode.TIMEOUT
                        || failure.code() == ErrorCode.CLUSTER_UNAVAILABLE)
                && String.valueOf(failure.getMessage())
                        .toLowerCase(Locale.ROOT)
                        .contains("nothing was")) {
            world().proposals.settled(pending.command());
        }
    }

    public static void reads(Object engine, Consistency level) {
        OptionalLong leaders =
                world().hosts.stream()
                        .flatMap(it -> it.running().stream())
                        .filter(it -> it.believesToLead)
                        .mapToLong(Instance::committedIndex)
                        .min();
        READ.set(world().era.barriers.begin(level, leaders));
    }

    public static void awaits(CompletableFuture<?> barrier) {
        Barriers.Read read = READ.get();
        Era era = world().era;
        instance()
                .ifPresent(at -> {
                    at.stalls.begins(
                            read.level() == Consistency.STRONG
                                    ? Stalls.Kind.STRONG_READ
                                    : Stalls.Kind.OTHER_READ,
                            barrier);
                    var _ =
                            barrier.thenRun(
                                    () -> era.barriers.passes(read, at.process, at.appliedIndex));
                });
    }

    public static void watches(
            Watcher watcher, Object dispatcher, Object machine, Watch watch, long first) {
        world().era.watches.begins(watcher, watch, first);
    }

    public static void delivers(@Nullable Changes changes, Watcher watcher) {
        if (changes != null) {
            world().era.watches.delivers(watcher, changes);
        }
    }

    public static void passes(long revision, Watcher watcher) {
        world().era.watches.passes(watcher, revision);
    }

    /// Asks half of the holders at the very moment at which their TTL has passed.
    public static void keeps(KeptLease lease) {
        Holds.LEASE.get().set(Optional.of(lease));
        Era era = world().era;
        if (world().dice.oneIn(2)) {
            Thread.startVirtualThread(() -> {
                do {
                    Scheduler.get()
                            .stall(Math.max(0, era.leases.deadlineNanos(lease.id()) - World.now()));
                } while (lease.isHeld());
            });
        }
    }

    public static void saysHeld(boolean isHeld, KeptLease lease) {
        if (isHeld) {
            world().era.leases.saysHeld(lease.id());
        }
    }
}
