package concord.raft;

import concord.core.ClusterSettings;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Quorum;
import concord.core.Settings;
import concord.core.request.Seat;
import concord.core.spi.Engine.EngineStatus;
import concord.core.value.DiskReserve;
import concord.raft.autopilot.Decisions;
import concord.raft.bootstrap.Bootstrap;
import concord.raft.bootstrap.Formation;
import concord.raft.bootstrap.Participant;
import concord.raft.commit.Router;
import concord.raft.config.NetworkSettings;
import concord.raft.config.OpenCluster;
import concord.raft.config.RaftSettings;
import concord.raft.discovery.Discovery;
import concord.raft.disk.DataDirectory;
import concord.raft.disk.LogEnd;
import concord.raft.disk.LogProgress;
import concord.raft.disk.Promises;
import concord.raft.disk.SetAside;
import concord.raft.leader.JoinRequests;
import concord.raft.leader.LeadershipTransfer;
import concord.raft.leader.MembershipController;
import concord.raft.leader.Newcomers;
import concord.raft.leader.RaftCluster;
import concord.raft.leader.StalledLeader;
import concord.raft.leader.StateComparison;
import concord.raft.members.AddressAnnouncer;
import concord.raft.members.ClockSync;
import concord.raft.members.ClusterContext;
import concord.raft.members.JoinRequester;
import concord.raft.members.MemberHealth;
import concord.raft.members.Removal;
import concord.raft.members.RemovalDetector;
import concord.raft.members.Witness;
import concord.raft.message.ClusterId;
import concord.raft.message.Introduction;
import concord.raft.net.AppendReceiver;
import concord.raft.net.Followers;
import concord.raft.net.FrameTransport;
import concord.raft.net.RaftCalls;
import concord.raft.net.SnapshotReceiver;
import concord.raft.peer.Addresses;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerPort;
import concord.raft.peer.PeerService;
import concord.raft.peer.Timing;
import concord.raft.read.ReadBarrier;
import concord.raft.recovery.OtherMembers;
import concord.raft.recovery.RestoreBootstrap;
import concord.raft.server.Membership;
import concord.raft.server.RaftMember;
import concord.raft.server.RatisConfiguration;
import concord.raft.wire.PeerCall;
import concord.raft.wire.RaftOpening;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.util.LifeCycle;

/// Runs Raft as a member of a networked cluster. It creates the parts, and passes events on to
/// them.
final class ClusterMode implements RaftMode {

    private final ClusterContext context;
    private final ClusterStatus status;
    private final ClusterStart start;
    private final Participant participant;
    private final RestoreBootstrap restore;
    private final ReadBarrier barrier;
    private final Followers followers = new Followers();
    private final RaftCalls calls;
    private final ClusterRounds rounds;
    private final PeerService service;
    private final EngineParts parts;
    private final AppendReceiver receiver;
    private final Settings settings;
    private final Witness witness;

    private final Links links;
    private final Discovery discovery;
    private final Bootstrap bootstrap;
    private final RaftMember raft;
    private final ClusterLog log;
    private final Router router;
    private final MemberHealth health;
    private final ClockSync clock;
    private final RaftCluster cluster;
    private final StalledLeader stalledLeader;
    private final Removal removal;
    private final RemovalDetector removalDetector;
    private final ReentrantLock closing = new ReentrantLock();
    private boolean isClosed;
    private volatile long lastReplayed = Long.MAX_VALUE;

    ClusterMode(Settings settings, EngineParts parts) throws IOException {
        this.parts = parts;
        this.settings = settings;
        this.rounds = new ClusterRounds(parts::wakeMaintenance);
        DataDirectory directory = parts.directory;
        Optional<ClusterId> known = directory.cluster();
        NetworkSettings network = NetworkSettings.of(settings);
        network.requireFreePort();

        links =
                new Links(
                        parts.node,
                        this::clusterId,
                        network.tls(parts.surroundings, parts.observer::tlsLoaded),
                        Math.toIntExact(RatisConfiguration.messageMaxBytes(settings)));
        new OpenCluster(settings, directory).start(links);
        Peer self = network.self().in(parts.identity.directory());
        bootstrap = new Bootstrap(formation(self, network), links, directory);
        participant = bootstrap.participant();
        restore = new RestoreBootstrap(self, directory, links);
        removal = new Removal(parts.node);
        if (known.isPresent()) {
            directory.createGroup(known.get(), participant.founders(known.get().toString()));
        }

        Addresses addresses = new Addresses();
        links.whenBroken(rounds::wake);
        links.tolerate(settings.get(ClusterSettings.ELECTION_TIMEOUT).multipliedBy(2));
        receiver =
                new AppendReceiver(
                        parts.identity::index, this::contradicted, links.loop(), parts::wakeMaintenance);
        var snapshots = new SnapshotReceiver(directory.raft(), DiskReserve.of(settings));
        calls = new RaftCalls(this::objection, receiver, snapshots, rounds::wake);
        var port =
                new PeerPort(
                        links,
                        settings.get(ClusterSettings.HOST),
                        settings.get(ClusterSettings.PORT),
                        this::service,
                        parts.surroundings.wire());
        var transport =
                new FrameTransport.Parts(
                        links, port, calls, addresses, followers, this::opening, this::dismissed);
        // Discovery announces this member until it is closed, so it starts after the checks.
        discovery = network.discovery(parts.surroundings);
        try {
            raft = new RaftMember(settings, directory.raft(), parts.logMachine, transport);
        } catch (IOException | RuntimeException e) {
            discovery.close();
            throw e;
        }

        context = new ClusterContext(settings, self, raft, links, addresses);
        log = new ClusterLog(parts, raft, participant);
        witness =
                new Witness(
                        context, parts.identity, followers, log::end, participant::precedesJoin);
        health = new MemberHealth(context, followers, witness, parts.common, rounds::wake);
        clock = new ClockSync(context, health, parts.clock);
        var newcomers = new Newcomers(context, parts.common, parts::heldBytes);
        var requests = new JoinRequests(context, health, newcomers);
        var controller = new MembershipController(settings, context, health, newcomers, requests);
        Duration interval = settings.get(RaftSettings.CHECK_INTERVAL);
        var states =
                new StateComparison(context, parts.check, parts.common, parts.observer, interval);
        cluster = new RaftCluster(context, health, controller, states);
        stalledLeader = new StalledLeader(context, health, parts.watchdog);
        removalDetector =
                new RemovalDetector(
                        () -> removal.isProven(context, parts.applied.get()),
                        health::isWithoutLeader,
                        () -> removal.failure(context.name()));

        var announcer =
                new AddressAnnouncer(context, health, witness, network.addressSetting(), discovery);
        var requester = new JoinRequester(context, health, requests::answer, discovery);
        status =
                new ClusterStatus(
                        parts, context, health, witness, announcer, requester, new Decisions());
        router = new Router(raft::append, parts.committer, links, status, parts.common);
        barrier =
                new ReadBarrier(
                        status,
                        links,
                        parts.applied,
                        parts.readCompleter,
                        RatisConfiguration.electionTimeoutMax(settings),
                        parts.steps::timedBarrier);
        start = new ClusterStart(status, barrier, clock);
        service =
                new PeerRequestHandler(
                        UUID.randomUUID().toString(),
                        parts,
                        context,
                        status,
                        start,
                        log,
                        rounds,
                        participant,
                        restore,
                        witness,
                        announcer,
                        requests,
                        cluster,
                        barrier,
                        followers,
                        calls);
    }

    /// Ratis needs the port when it is created, and opens it only when it starts.
    private PeerService service() {
        return service;
    }

    private Formation formation(Peer self, NetworkSettings network) {
        boolean autopilot = settings.get(ClusterSettings.AUTOPILOT);
        return new Formation(
                self,
                settings.get(Settings.CLUSTER_NAME),
                settings.get(ClusterSettings.JOIN_ONLY) || SetAside.hasHappened(parts.directory)
                        ? Formation.NEVER
                        : network.expected(),
                network.isStatic() && !autopilot,
                autopilot);
    }

    private String clusterId() {
        return context.id();
    }

    private RaftOpening opening(String member) {
        return new RaftOpening(
                parts.node, raft.cluster(), member, witness.introduceTo(member).encoded());
    }

    private Optional<String> objection(PeerCall call, RaftOpening said) {
        if (!said.to().equals(parts.node)) {
            return Optional.of("this is " + parts.node + ", not " + said.to());
        }
        return !context.id().isEmpty() && said.cluster().equals(context.id())
                ? witness.objection(call, said.from(), Introduction.read(said.introduction()))
                : Optional.of(parts.node + " is not in that cluster");
    }

    private void contradicted(long index) {
        witness.lostByCluster(index);
    }

    @Override
    public Optional<OpenLog> openLog() {
        return parts.logMachine
                .progress()
                .filter(it ->
                        start.hasEntered()
                                && parts.logMachine.getLifeCycleState() == LifeCycle.State.RUNNING)
                .map(it -> new OpenLog(ClusterId.parse(context.id()), it.synced()));
    }

    @Override
    public Optional<Promises> promises() throws IOException {
        return log.promises();
    }

    /// Others that have lost their files too need some seconds to notice.
    @Override
    public boolean awaitOthers(BooleanSupplier goesOn) {
        return !Timing.await(Duration.ofSeconds(5), () -> !goesOn.getAsBoolean())
                && new OtherMembers(
                                settings,
                                parts.surroundings,
                                context.others().stream().map(Peer::address).toList())
                        .awaitMajority(it -> it.cluster().equals(context.id()), goesOn);
    }

    @Override
    public void start(LogEnd end, Optional<RaftConfiguration> members) throws IOException {
        log.startsAt(end);
        start.enter(discovery, bootstrap, restore, end, members, this::noteApplied);
        lastReplayed = raft.lastLogIndex();
        elected(); // Ratis may have said so before its group was known here
    }

    @Override
    public void awaitReady() {
        start.awaitReady(
                parts.hasAutopilot
                        && participant.founders(context.id()).isEmpty()
                        && !context.isMember());
    }

    @Override
    public void maintain() {
        rounds.runIfDue(this::lookAfterCluster);
    }

    @Override
    public boolean isAtRest() {
        return rounds.isAtRest();
    }

    /// @return whether nothing is left to follow up
    private boolean lookAfterCluster() {
        activateWithoutLeader();
        router.watch();
        health.tick();
        clock.tick();
        start.tick();
        cluster.controller().tick();
        cluster.states().tick();
        status.announcer().tick();
        if (parts.hasAutopilot) {
            status.requester().tick();
        }
        return start.canServe()
                && raft.settled().isPresent()
                && health.isAtRest()
                && context.members().seats().stream().noneMatch(Seat::isVacant);
    }

    /// The leader may have made this member a voter and failed before it could tell it. A log that
    /// reaches the join elects no candidate that takes this member for its predecessor.
    private void activateWithoutLeader() {
        if (!receiver.isFollowing()
                && raft.configuration()
                        .map(RaftConfiguration::getLogEntryIndex)
                        .filter(it -> participant.followsJoin(Math.min(it, raft.syncedIndex())))
                        .isPresent()) {
            raft.activate();
        }
    }

    @Override
    public void watchProgress() {
        parts.watchdog.tick(status.progress(calls.progress()));
        stalledLeader.tick();
    }

    /// The member acts as leader once it knows the log time.
    @Override
    public void elected() {
        if (raft.leads().isPresent()) {
            assert !participant.precedesJoin(raft.configuration().orElseThrow().getLogEntryIndex())
                    : "a leader has every committed entry (Raft paper, §5.4.1)";
            var unused =
                    clock.learnTime()
                            .thenRun(() -> context.lead(parts.clock))
                            .thenRun(this::changed);
        }
    }

    @Override
    public void deposed() {
        context.follow();
        changed();
    }

    @Override
    public void changed() {
        rounds.wake();
        router.update();
    }

    @Override
    public void membersChanged(RaftConfiguration configuration) {
        noteApplied(configuration);

        long index = configuration.getLogEntryIndex();
        boolean isNews = !isReplayed(index) && !participant.precedesJoin(index);
        status.decisions().applied(Membership.of(configuration), isNews);
        if (raft.configuration().isPresent()) {
            context.forgetDeparted(configuration);
        }
        changed();
    }

    /// A rebuilt member must not take its predecessor's removal for its own.
    private void noteApplied(RaftConfiguration configuration) {
        log.configurationApplied(configuration.getLogEntryIndex());
        if (!participant.precedesJoin(configuration.getLogEntryIndex())) {
            removal.applied(configuration);
        }
    }

    /// With the autopilot, such a member asks to join again.
    private boolean dismissed() {
        removal.dismissed();
        return !parts.hasAutopilot;
    }

    /// Ratis closes a member that it knows was removed. A member that merely stops hearing from its
    /// leader has to detect its removal itself. With the autopilot, only the leader can tell a
    /// removed member from one that may return.
    @Override
    public Optional<Throwable> failure() {
        if (status.requester().isRemoved()) {
            return Optional.of(removal.failure(context.name()));
        }
        return status.announcer()
                .duplicate()
                .or(() -> witness.refusal(parts.directory))
                .or(() ->
                        parts.hasAutopilot
                                ? raft.failure()
                                : removalDetector.tick(
                                        raft.failure(), health.shouldAskWhyNoLeader()));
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
    public RaftCluster cluster() {
        if (!start.hasEntered()) {
            throw new ConcordException.Unavailable("this member has not joined a cluster yet");
        }
        return cluster;
    }

    @Override
    public List<Seat> seats() {
        List<Seat> known = context.members().seats();
        return known.isEmpty() ? List.of(Seat.alone(parts.node)) : known;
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
        return status.noLeaderReason();
    }

    @Override
    public EngineStatus status(Optional<String> problem) {
        return raft.status(noLeaderReason().or(() -> problem));
    }

    @Override
    public Optional<String> problem() {
        return start.canServe()
                ? discovery.problem()
                : Optional.of("this member is catching up with the leader");
    }

    @Override
    public Optional<Quorum> quorum() {
        return Optional.of(status.quorum());
    }

    @Override
    public void beginSession(long known) {
        router.beginSession(known);
    }

    @Override
    public void purgeLog(long index) {
        raft.purgeLog(index);
    }

    /// For a member that leaves, the autopilot knows a better successor.
    @Override
    public void handOver() {
        if (!parts.settings.get(ClusterSettings.LEAVE_ON_STOP)) {
            new LeadershipTransfer(context, health).leave();
        }
    }

    @Override
    public void leave() {
        if (parts.hasAutopilot
                && start.hasEntered()
                && parts.settings.get(ClusterSettings.LEAVE_ON_STOP)) {
            status.requester().leave(this::isDispensable);
        }
    }

    /// A voter waits for the majority to return, which may need its disk.
    private boolean isDispensable() {
        return !context.isMember()
                || (!context.members().votes() && status.lostMajority().isPresent());
    }

    @Override
    public void close() {
        closing.lock();
        try {
            if (!isClosed) {
                isClosed = true;
                participant.close();
                cluster.controller().close();
                router.close();
                barrier.close();
                links.disconnect();
                raft.close();
                parts.logMachine.progress().ifPresent(LogProgress::close);
                links.close();
                discovery.close();
            }
        } finally {
            closing.unlock();
        }
    }
}
