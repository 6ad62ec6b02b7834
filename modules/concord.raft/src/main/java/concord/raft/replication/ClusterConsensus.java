package concord.raft.replication;

import concord.core.Consistency;
import concord.core.Settings;
import concord.core.engine.Engine.EngineStatus;
import concord.core.spi.Observer;
import concord.core.spi.Surroundings;
import concord.core.value.DiskReserve;
import concord.raft.cluster.ClusterId;
import concord.raft.cluster.Configuration;
import concord.raft.cluster.Peer;
import concord.raft.disk.log.DurableState;
import concord.raft.disk.log.LogEnd;
import concord.raft.disk.log.LogProgress;
import concord.raft.health.Progress;
import concord.raft.health.Standing;
import concord.raft.health.Watchdog;
import concord.raft.peer.Addresses;
import concord.raft.peer.Links;
import concord.raft.peer.PeerPort;
import concord.raft.peer.PeerService;
import concord.raft.replication.apply.LogClock;
import concord.raft.replication.apply.LogMachine;
import concord.raft.replication.commit.Router;
import concord.raft.replication.net.AppendReceiver;
import concord.raft.replication.net.Followers;
import concord.raft.replication.net.FrameTransport;
import concord.raft.replication.net.RaftCalls;
import concord.raft.replication.net.SnapshotReceiver;
import concord.raft.replication.read.ReadBarrier;
import concord.raft.replication.server.RaftMember;
import concord.raft.replication.server.RatisConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.LifeCycle;

/// Commits a [Replica]'s writes through a Ratis server: it routes them to the leader, replicates
/// them while this member leads, and confirms the leader for reads.
public final class ClusterConsensus implements Consensus {

    /// How this member is connected to the others.
    ///
    /// @param self this member, with its advertised address and its directory
    /// @param port opens when the Ratis server starts
    public record Network(Peer self, Links links, PeerPort port) {}

    private final Supplier<MembershipCallbacks> membership;
    private final Runnable wakeCluster;
    private final LogMachine logMachine;
    private final OverlongLog overlong;
    private final LogClock clock;
    private final Followers followers = new Followers();
    private final AppendReceiver receiver;
    private final RaftCalls calls;
    private final RaftMember raft;
    private final ClusterContext context;
    private final ClusterLog log;
    private final Router router;
    private final ReadBarrier barrier;
    private final PeerService service;

    private volatile boolean hasJoined;
    private volatile long lastReplayed = Long.MAX_VALUE;

    /// Creates the Ratis server, and does not start it. The two suppliers are first called by
    /// [#start].
    ///
    /// @param storage the directory of Ratis' files
    /// @param wakeMaintenance called when entries arrive
    /// @param wakeCluster called when the leader or the members may have changed
    public ClusterConsensus(
            Settings settings,
            Surroundings surroundings,
            Replica replica,
            Path storage,
            Network network,
            Supplier<IdentityChecks> identity,
            Supplier<MembershipCallbacks> membership,
            Runnable wakeMaintenance,
            Runnable wakeCluster)
            throws IOException {
        this.membership = membership;
        this.wakeCluster = wakeCluster;
        logMachine = replica.logMachine();
        overlong = new OverlongLog(logMachine, replica.snapshots());
        clock = replica.clock();
        Links links = network.links();
        var addresses = new Addresses();
        receiver =
                new AppendReceiver(
                        () -> identity.get().committedIndex(),
                        index -> identity.get().lostByCluster(index),
                        links.loop(),
                        wakeMaintenance,
                        () -> membership.get().orphaned());
        calls =
                new RaftCalls(
                        (call, said, isPreVote) -> identity.get().check(call, said, isPreVote),
                        receiver,
                        new SnapshotReceiver(
                                storage,
                                DiskReserve.of(settings),
                                () -> identity.get().committedIndex(),
                                index -> identity.get().lostByCluster(index),
                                () -> identity.get().beforeSnapshot()),
                        wakeCluster);
        var transport =
                new FrameTransport.Parts(
                        links,
                        network.port(),
                        calls,
                        addresses,
                        followers,
                        member -> identity.get().opening(member),
                        () -> membership.get().dismissed());
        raft = new RaftMember(settings, storage, logMachine, transport);
        context =
                new ClusterContext(settings, surroundings, network.self(), raft, links, addresses);
        log = new ClusterLog(logMachine, raft, () -> identity.get().committedIndex());

        var status = new LeaderStatus(context, identity, membership);
        router = new Router(raft::append, replica.committer(), links, status, replica.common());
        barrier =
                new ReadBarrier(
                        status,
                        links,
                        replica.applied(),
                        replica.readCompleter(),
                        RatisConfiguration.electionTimeoutMax(settings),
                        replica.steps()::timedBarrier);
        service =
                new ReplicationService(
                        context,
                        calls,
                        barrier,
                        followers,
                        clock,
                        replica.stateCheck(),
                        replica.steps(),
                        () -> identity.get().incarnation(),
                        wakeMaintenance);
    }

    /// This member's place in its cluster.
    public ClusterContext context() {
        return context;
    }

    /// How far the log is synced and committed.
    public ClusterLog log() {
        return log;
    }

    /// How far the followers have come, while this member leads.
    public Followers followers() {
        return followers;
    }

    /// See [RaftMember#append].
    public long append(byte[] entry) {
        return raft.append(entry);
    }

    /// The failure, if Ratis has stopped on its own.
    public Optional<Throwable> failure() {
        return raft.failure();
    }

    /// Answers the calls of other members that concern the log.
    public PeerService service() {
        return service;
    }

    /// Whether this member leads, or has had an append within the last election timeout.
    public boolean hasLiveLeader() {
        return raft.isElected() || receiver.hearsLeader();
    }

    /// See [Standing#orphanedAt].
    public long orphanedAt() {
        return receiver.orphanedAt().map(TermIndex::getIndex).orElse(-1L);
    }

    /// See [RaftCalls#succeed].
    public void succeed(String leader, long term) throws IOException {
        calls.succeed(leader, term);
    }

    /// See [OverlongLog#compact]. Call it before [#start].
    public boolean compactOverlongLog(Path group, LogEnd end) throws IOException {
        return overlong.compact(group, end.index());
    }

    /// Starts the Ratis server, which opens the port and loads the stored group, if there is one.
    public void start() throws IOException {
        raft.start();
    }

    /// Begins to take part in a cluster whose id is on disk.
    ///
    /// @param founders the initial members; empty if this member learns them from the leader
    public void join(ClusterId cluster, List<Peer> founders, Observer observer) throws IOException {
        raft.join(cluster, founders, observer::logSynced);
        context.identify(cluster);
        hasJoined = true;
    }

    /// Ends the start. The entries that the log has now count as replayed.
    public void endStart() {
        lastReplayed = raft.lastLogIndex();
        elected(); // Ratis may have reported an election before its group was known here
    }

    /// Replaces an election timer or a route to the leader that has stalled. Called periodically by
    /// one thread.
    public void tick() {
        raft.repairTimer();
        activateWithoutLeader();
        router.watch();
    }

    /// Lets a new member vote while it hears no leader, which may have promoted it and failed
    /// before telling it. This is safe once its log reaches its own addition: it then votes for no
    /// candidate that mistakes it for an earlier member of the same name.
    private void activateWithoutLeader() {
        if (!receiver.isFollowing()
                && raft.newest()
                        .map(Configuration::index)
                        .filter(it ->
                                membership.get().followsJoin(Math.min(it, raft.syncedIndex())))
                        .isPresent()) {
            raft.activate();
        }
    }

    @Override
    public Optional<OpenLog> openLog() {
        return logMachine
                .progress()
                .filter(it ->
                        hasJoined && logMachine.getLifeCycleState() == LifeCycle.State.RUNNING)
                .map(it -> new OpenLog(ClusterId.parse(context.id()), it.synced()));
    }

    @Override
    public Optional<DurableState> promises() throws IOException {
        return Optional.of(log.promises())
                .filter(it -> it.index() >= 0 && !membership.get().precedesJoin(it.index()));
    }

    @Override
    public Map<Watchdog.Step, Progress> progress() {
        long committed = raft.committedIndex();
        MembershipCallbacks members = membership.get();
        long atLeader = members.otherLeader().map(members::committedBy).orElse(committed);
        long applied = logMachine.getLastAppliedTermIndex().getIndex();
        return Map.of(
                Watchdog.Step.SYNC,
                Progress.towards(raft.lastLogIndex(), raft.syncedIndex()),
                Watchdog.Step.STORE,
                calls.progress(),
                Watchdog.Step.APPLY,
                Progress.towards(logMachine.isLoading() ? applied : committed, applied),
                Watchdog.Step.RECEIVE,
                Progress.towards(atLeader, applied),
                Watchdog.Step.COMMIT,
                commits(committed));
    }

    /// A leader waits for its log, and a follower for its own writes. A large entry that moves over
    /// a slow link is progress too.
    private Progress commits(long committed) {
        Progress own =
                raft.isElected()
                        ? Progress.towards(raft.lastLogIndex(), committed)
                        : router.progress();
        return new Progress(
                own.done() + context.links().receipts(),
                own.isPending()
                        && (raft.isElected() || membership.get().otherLeader().isPresent()));
    }

    /// The member acts as the leader once it knows the log time.
    @Override
    public void elected() {
        if (raft.leads().isPresent()) {
            assert !membership.get().precedesJoin(raft.newest().orElseThrow().index())
                    : "a leader has every committed entry (Raft paper, §5.4.1)";
            var _ =
                    membership
                            .get()
                            .learnTime()
                            .thenRun(() -> context.lead(clock))
                            .thenRun(this::leaderChanged);
        }
    }

    @Override
    public void deposed() {
        context.follow();
        leaderChanged();
    }

    @Override
    public void leaderChanged() {
        wakeCluster.run();
        router.update();
    }

    @Override
    public void membersChanged(Configuration configuration) {
        log.configurationApplied(configuration);
        membership.get().applied(configuration, !isReplayed(configuration.index()));
        if (raft.newest().isPresent()) {
            context.forgetDeparted(configuration);
        }
        leaderChanged();
    }

    @Override
    public CompletableFuture<Void> barrier(Consistency level) {
        return barrier.pass(level);
    }

    @Override
    public CompletableFuture<Void> awaitedBarrier(Consistency level) {
        return barrier.passAwaited(level);
    }

    @Override
    public long term() {
        return raft.term();
    }

    @Override
    public long lastLogIndex() {
        return raft.lastLogIndex();
    }

    @Override
    public boolean isReplayed(long index) {
        return index <= lastReplayed;
    }

    @Override
    public Optional<String> noLeaderReason() {
        return membership.get().noLeaderReason();
    }

    @Override
    public EngineStatus status(Optional<String> problem) {
        return raft.status(problem);
    }

    @Override
    public void beginSession(long known) {
        router.beginSession(known);
    }

    @Override
    public void purgeLog(long index) {
        raft.purgeLog(index);
    }

    @Override
    public long logMemoryBytes() {
        return raft.logMemoryBytes();
    }

    /// Stops the Ratis server and releases the log's files.
    public void close() {
        router.close();
        barrier.close();
        context.links().disconnect();
        raft.close();
        logMachine.progress().ifPresent(LogProgress::close);
    }
}
