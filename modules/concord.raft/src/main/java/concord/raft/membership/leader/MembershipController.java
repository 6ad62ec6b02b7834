package concord.raft.membership.leader;

import static concord.core.WriteOutcome.NOT_APPLIED;

import concord.core.ClusterSettings;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.log.QueuedLogger;
import concord.core.spi.Surroundings;
import concord.raft.cluster.Configuration;
import concord.raft.cluster.Membership;
import concord.raft.cluster.Peer;
import concord.raft.life.Timing;
import concord.raft.life.Timing.Deadline;
import concord.raft.membership.members.BackgroundTask;
import concord.raft.membership.members.MemberHealth;
import concord.raft.message.Message;
import concord.raft.message.Reply;
import concord.raft.replication.ClusterContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/// The only writer of the configuration. While this member leads, one thread observes the cluster,
/// asks the [Planner], and applies one step at a time. An operator's command waits for its turn.
public final class MembershipController implements AutoCloseable {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");
    private static final long INTERVAL_MILLIS = 100;

    /// The longest time between two observations, should a hanging disk hold up the ticks.
    private static final long UNTICKED_MILLIS = 2_000;

    /// How long a command waits for the change before it.
    private static final Duration TURN_LIMIT = Duration.ofSeconds(5);

    /// How long a command waits for a change that an earlier leader has begun.
    private static final Duration SETTLE_LIMIT = Duration.ofSeconds(2);

    static final Duration CHANGE_LIMIT = Duration.ofMinutes(30);

    private record Submitted(
            Function<Observation, Planner.Step> command, CompletableFuture<Reply> reply) {}

    private final ClusterContext context;
    private final MemberHealth health;
    private final Newcomers newcomers;
    private final LeadershipTransfer leadership;
    private final Planner planner;
    private final Supplier<ObservationBuilder> observers;

    /// Hands commands to the controller's thread. An empty element only wakes it.
    private final SynchronousQueue<Optional<Submitted>> commands = new SynchronousQueue<>(true);

    private final BackgroundTask thread = new BackgroundTask();
    private volatile boolean isClosed;

    /// The time of the last round, which a request may precede. Only the thread that ticks writes
    /// it.
    private volatile long tickNanos = Surroundings.REAL.nanoTime();

    public MembershipController(
            Settings settings,
            ClusterContext context,
            MemberHealth health,
            Newcomers newcomers,
            JoinRequests requests) {
        this.context = context;
        this.health = health;
        this.newcomers = newcomers;
        this.leadership = new LeadershipTransfer(context, health);
        this.planner =
                new Planner(
                        settings.get(ClusterSettings.AUTOPILOT),
                        settings.get(ClusterSettings.VOTERS));
        this.observers =
                () ->
                        new ObservationBuilder(
                                settings, context, health, requests, newcomers.common());
    }

    /// Wakes the controller's thread, or starts it if this member has become the leader. Called
    /// periodically.
    public void tick(long now) {
        tickNanos = now;
        wake();
    }

    private void wake() {
        commands.offer(Optional.empty());
        term().ifPresent(term -> thread.start(() -> lead(term)));
    }

    private OptionalLong term() {
        return isClosed ? OptionalLong.empty() : context.leads();
    }

    /// Runs a command on the controller's thread, and waits for its reply.
    Reply execute(Message.Command command) {
        return submit(seen -> planner.plan(seen, command));
    }

    /// Adds a member, and waits for that. Other changes go on while it catches up.
    Reply add(Message.Add add) {
        OptionalLong term = term();
        return new Addition(context, health, newcomers, planner, this)
                .run(add, () -> term.isPresent() && term().equals(term));
    }

    /// Waits until the controller's thread has planned and taken one step.
    Reply submit(Function<Observation, Planner.Step> command) {
        Submitted submitted = new Submitted(command, new CompletableFuture<>());
        var turn = new Deadline(TURN_LIMIT);
        try {
            do {
                if (term().isEmpty()) {
                    return new Reply.NotLeader();
                } else if (turn.hasPassed()) {
                    throw MembershipReplies.inProgress();
                }
                wake();
            } while (!commands.offer(
                    Optional.of(submitted), INTERVAL_MILLIS, TimeUnit.MILLISECONDS));
            return submitted.reply.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConcordException.Unavailable(
                    "interrupted while waiting for the membership change, which may still take effect",
                    e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof ConcordException refusal
                    ? refusal
                    : new ConcordException.Internal("the membership change failed", e.getCause());
        }
    }

    private void lead(long term) {
        ObservationBuilder observer = observers.get();
        try {
            while (term().orElse(0) == term) {
                context.configuration().settled().ifPresent(it -> reconcile(it, observer));
                Optional<Submitted> next = commands.poll(UNTICKED_MILLIS, TimeUnit.MILLISECONDS);
                if (next != null && next.isPresent()) {
                    Submitted submitted = next.get();
                    var _ =
                            submitted.reply.completeAsync(
                                    () -> carryOut(submitted.command, observer), Runnable::run);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /// Takes one of the due steps at random, so that one which keeps failing holds up no other.
    private void reconcile(Configuration settled, ObservationBuilder observer) {
        try {
            List<Planner.Step> due = planner.plan(observer.observe(settled, tickNanos));
            if (!due.isEmpty()) {
                apply(settled, due.get(ThreadLocalRandom.current().nextInt(due.size())));
            }
        } catch (ConcordException e) {
            observer.report(
                    System.Logger.Level.INFO,
                    "A change of the members has to wait: ",
                    e.getMessage());
        }
    }

    private Reply carryOut(
            Function<Observation, Planner.Step> command, ObservationBuilder observer) {
        Timing.await(
                SETTLE_LIMIT,
                () -> term().isEmpty() || context.configuration().settled().isPresent());
        if (term().isEmpty()) {
            return new Reply.NotLeader();
        }
        Configuration settled =
                context.configuration().settled().orElseThrow(MembershipReplies::inProgress);
        Planner.Step step = command.apply(observer.observe(settled, tickNanos));
        try {
            apply(settled, step);
        } catch (ConcordException.Unavailable e) {
            if (step instanceof Planner.Reconfigure || term().isPresent()) {
                throw e;
            }
            return new Reply.NotLeader(); // a transfer has ended with another leader
        }

        return step instanceof Planner.Resign ? new Reply.NotLeader() : new Reply.Done();
    }

    private void apply(Configuration settled, Planner.Step step) {
        switch (step) {
            case Planner.Reconfigure change -> reconfigure(settled, change);
            case Planner.Transfer(String to) -> leadership.handTo(to);
            case Planner.Resign(List<Peer> remaining) -> {
                Set<String> absent =
                        new MajorityCheck(context, health)
                                .require(settled.members().voters(), remaining);
                Optional<String> successor = leadership.successor(id -> !absent.contains(id));
                if (successor.isEmpty()) {
                    throw new ConcordException.Unavailable(
                                    "no other member answers "
                                            + context.self().id()
                                            + ", so none can take over as leader")
                            .withOutcome(NOT_APPLIED);
                }
                leadership.handTo(successor.get());
            }
        }
    }

    private void reconfigure(Configuration settled, Planner.Reconfigure change) {
        Membership before = settled.members();
        List<Peer> voters = change.next().voters();
        assert !voters.isEmpty() && voters.stream().allMatch(it -> before.find(it.id()).isPresent())
                : "only a learner becomes a voter (dissertation, §4.2.1)";
        assert voters.stream().noneMatch(it -> before.neverVotes(it.id()))
                : "a member that was added as a learner stays one";
        change.invited().ifPresent(it -> newcomers.invite(it, settled.index()));
        voters.stream().filter(it -> !settled.isVoter(it.id())).forEach(newcomers::requireServing);
        new MajorityCheck(context, health).require(before.voters(), voters);
        MembershipReplies.awaitChange(
                context.configuration().change(settled, change.next()), CHANGE_LIMIT);
        if (!change.news().isEmpty()) {
            LOG.log(System.Logger.Level.INFO, change.news());
        }
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
    }
}
