package concord.raft;

import concord.core.ClusterSettings;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Quorum;
import concord.core.Settings;
import concord.core.request.Seat;
import concord.core.spi.Surroundings;
import concord.raft.autopilot.Autopilot;
import concord.raft.autopilot.Decisions;
import concord.raft.autopilot.JoinRequester;
import concord.raft.bootstrap.Formation;
import concord.raft.bootstrap.Participant;
import concord.raft.bootstrap.Waiting;
import concord.raft.commit.Router;
import concord.raft.config.NetworkSettings;
import concord.raft.config.RaftSettings;
import concord.raft.discovery.Discovery;
import concord.raft.disk.DataDirectory;
import concord.raft.disk.GroupFiles;
import concord.raft.disk.LogProgress;
import concord.raft.disk.PartialLog;
import concord.raft.disk.StoredMembership;
import concord.raft.health.HealthReport;
import concord.raft.health.Progress;
import concord.raft.health.Watchdog;
import concord.raft.members.AddressAnnouncer;
import concord.raft.members.ClusterMaintenance;
import concord.raft.members.ClusterView;
import concord.raft.members.LeadershipTransfer;
import concord.raft.members.MemberChanges;
import concord.raft.members.MemberView;
import concord.raft.members.RaftCluster;
import concord.raft.members.Reception;
import concord.raft.members.Removal;
import concord.raft.members.RemovalDetector;
import concord.raft.members.RemovalEvidence;
import concord.raft.members.StalledLeader;
import concord.raft.message.ClusterId;
import concord.raft.message.Handshake;
import concord.raft.net.AppendReceiver;
import concord.raft.net.Followers;
import concord.raft.net.GrpcTransport;
import concord.raft.net.SerializingInterceptor;
import concord.raft.peer.Addresses;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerService;
import concord.raft.read.ReadBarrier;
import concord.raft.recovery.RestoreBootstrap;
import concord.raft.server.Membership;
import concord.raft.server.RaftMember;
import concord.raft.server.RatisConfiguration;
import concord.raft.server.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/// Runs Raft as a member of a networked cluster.
final class ClusterMode extends RatisMode implements ClusterView {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    private final Settings settings;
    private final boolean hasAutopilot;
    private final Components member;
    private final Peer self;
    private final String name;
    private final DataDirectory directory;
    private final long entryMaxBytes;
    private final Discovery discovery;
    private final Links links;
    private final Followers followers = new Followers();
    private final AppendReceiver receiver = new AppendReceiver();
    private final SerializingInterceptor serializing = new SerializingInterceptor();
    private final String process = UUID.randomUUID().toString();
    private final Participant participant;
    private final Formation formation;
    private final RestoreBootstrap restore;
    private final Optional<ClusterId> known;
    private final RaftMember raft;
    private final LeadershipTransfer leadershipTransfer;
    private final StalledLeader stalledLeader;
    private final Router router;
    private final ReadBarrier barrier;
    private final ClusterMaintenance maintenance;
    private final AddressAnnouncer announcer;
    private final Addresses addresses = new Addresses();
    private final Removal removal;
    private final RemovalDetector removalDetector;
    private final Waiting waiting;
    private final Decisions decisions = new Decisions();
    private volatile @Nullable Opening opening;
    private volatile @Nullable Autopilot autopilot;
    private volatile @Nullable JoinRequester enrolment;
    private volatile @Nullable Reception reception;
    private volatile MemberView members = MemberView.of("", null, addresses);
    private volatile @Nullable ClusterId id;
    private volatile String idText = "";
    private volatile @Nullable RaftCluster cluster;

    ClusterMode(
            Settings settings,
            Surroundings surroundings,
            DataDirectory directory,
            Components member)
            throws IOException {
        super(member.clock());
        this.settings = settings;
        this.hasAutopilot = settings.get(ClusterSettings.AUTOPILOT);
        this.waiting = new Waiting(settings.get(ClusterSettings.OPEN_TIMEOUT));
        this.member = member;
        this.directory = directory;
        this.entryMaxBytes = RatisConfiguration.entryMaxBytes(settings);
        this.name = settings.get(Settings.CLUSTER_NAME);
        Duration silence = RatisConfiguration.electionTimeoutMax(settings);

        this.known = directory.cluster();
        if (known.isPresent()) {
            new GroupFiles(directory, known.get()).requireAll(); // before anything listens
        }
        NetworkSettings network = NetworkSettings.of(settings);
        this.self = network.self();
        network.requireFreePort();
        int expected =
                settings.get(ClusterSettings.JOIN_ONLY) ? Formation.NEVER : network.expected();
        GrpcTlsConfig tls = network.tls(surroundings);
        this.links =
                new Links(
                        self.id(),
                        this::idText,
                        tls == null ? null : GrpcUtil.buildSslContextForClient(tls),
                        Math.toIntExact(RatisConfiguration.messageMaxBytes(settings)));
        var rules =
                new Formation.Rules(
                        name, expected, network.isStatic() && !hasAutopilot, hasAutopilot);
        this.participant = new Participant(self, rules, links, directory);
        this.restore = new RestoreBootstrap(self, directory, links);
        this.removal = new Removal(self.id());
        if (known.isPresent()) {
            new GroupFiles(directory, known.get())
                    .prepare(participant.founders(known.get().toString()));
        }
        var service =
                new PeerService(
                        new PeerRequestHandler(
                                this, self.id(), name, participant, followers, member));
        var parts =
                new GrpcTransport.Parts(
                        links, addresses, followers, receiver, serializing, this::dismissed);
        Transport transport =
                Transport.grpc(
                        settings, directory.raft(), service, parts, surroundings.wire(), tls);
        // Discovery announces this member until it is closed, so it starts after the checks.
        this.discovery = network.discovery(surroundings);
        try {
            this.raft = new RaftMember(self.id(), directory.raft(), member.logMachine(), transport);
        } catch (IOException | RuntimeException e) {
            discovery.close();
            throw e;
        }
        this.formation = new Formation(self, rules, waiting, discovery, links, participant);
        this.router = new Router(raft::submit, member.committer(), links, this, member.common());
        this.barrier =
                new ReadBarrier(
                        this,
                        links,
                        member.applied(),
                        member.readCompleter(),
                        silence,
                        member.steps()::timedBarrier);
        this.maintenance =
                new ClusterMaintenance(
                        this,
                        links,
                        member.clock(),
                        silence,
                        settings.get(RaftSettings.CHECK_INTERVAL),
                        this::checkStates);
        this.leadershipTransfer =
                new LeadershipTransfer(self.id(), raft, followers, maintenance, silence);
        this.stalledLeader = new StalledLeader(this, links, leadershipTransfer, member.watchdog());
        this.announcer =
                new AddressAnnouncer(
                        this, self, network.addressSetting(), addresses, discovery, links, silence);
        this.removalDetector =
                new RemovalDetector(
                        new RemovalEvidence(this, removal, member.applied(), links, silence)
                                ::isRemoved,
                        maintenance::isWithoutLeader,
                        () -> removal.failure(name));
    }

    @Override
    public RaftMember raft() {
        return raft;
    }

    DataDirectory directory() {
        return directory;
    }

    @Override
    Router router() {
        return router;
    }

    @Override
    public Optional<Path> segments() {
        return known.map(directory::segments);
    }

    @Override
    public void start() throws IOException {
        if (known.isPresent()) {
            new PartialLog(directory, known.get(), self.id(), entryMaxBytes).discard();
            Optional<RaftConfiguration> stored =
                    StoredMembership.members(directory.group(known.get()));
            stored.ifPresent(this::noteApplied);
            identify(known.get());
            stored.map(Membership::of).ifPresent(announcer::requireOnlyProcess);
        }
        try {
            raft.start();
        } catch (CompletionException e) {
            throw known.map(it -> StoredMembership.explain(directory.group(it), e)).orElse(e);
        }
        if (known.isPresent()) {
            enter(
                    restore.await(known.get(), discovery, waiting),
                    participant.founders(known.get().toString()));
            return;
        }
        Formation.Outcome outcome = formation.await();
        ClusterId joined = ClusterId.parse(outcome.cluster());
        directory.join(joined);
        new GroupFiles(directory, joined).prepare(outcome.members());
        for (Peer founder : outcome.members()) {
            formation.reportedBy(founder).ifPresent(it -> member.common().heard(founder.id(), it));
        }
        enter(joined, outcome.members());
        LOG.log(
                System.Logger.Level.INFO,
                "Member {0} is in cluster {1} ({2}).",
                self.id(),
                name,
                joined);
    }

    private void enter(ClusterId joined, Collection<Peer> members) throws IOException {
        assert directory.cluster().equals(Optional.of(joined))
                : "a member votes only in a cluster whose id it has on disk (dissertation, §3.8)";
        raft.join(joined, members, member.observer()::logSynced);
        MemberChanges membership =
                new MemberChanges(
                        self.id(),
                        name,
                        joined,
                        this,
                        links,
                        leadershipTransfer,
                        member.check(),
                        member.common(),
                        member.heldBytes(),
                        member.observer(),
                        hasAutopilot);
        if (hasAutopilot) {
            Autopilot pilot =
                    new Autopilot(settings, this, membership, leadershipTransfer, maintenance);
            Duration silence = RatisConfiguration.electionTimeoutMax(settings);
            enrolment = new JoinRequester(self, name, this, pilot, links, discovery, silence);
            autopilot = pilot;
        }
        var desk =
                new Reception(raft, membership, leadershipTransfer, member.common(), hasAutopilot);
        reception = desk;
        cluster = new RaftCluster(self.id(), membership, desk, links, this, maintenance);
        identify(joined);
    }

    private void identify(ClusterId joined) {
        idText = joined.toString();
        id = joined;
    }

    /// The cluster's id as it is sent with each message; empty while this member has none.
    String idText() {
        return idText;
    }

    @Override
    CompletableFuture<Void> learnTime() {
        assert !participant.precedesJoin(raft.configuration().orElseThrow().getLogEntryIndex())
                : "a leader has every committed entry (Raft paper, §5.4.1)";
        return maintenance.learnTime();
    }

    @Override
    public void awaitReady(Supplier<@Nullable String> stopped) {
        Opening opening = new Opening(self, this, barrier, maintenance, announcer);
        this.opening = opening;
        boolean isJoining = hasAutopilot && participant.founders(idText).isEmpty() && !isMember();
        boolean isServed =
                isJoining
                        ? opening.awaitAdmission(name, waiting, this::refusal, stopped)
                        : opening.awaitLeader(stopped);
        if (isServed) {
            learnCapabilities();
        }
        opening.end();
    }

    private Optional<String> refusal() {
        return Optional.ofNullable(enrolment).flatMap(JoinRequester::refusal);
    }

    /// Collects the missing reports, so that the first write can already use the newest format.
    private void learnCapabilities() {
        noteMembers();
        maintenance.greet(others().stream().filter(it -> member.common().awaits(it.id())).toList());
    }

    @Override
    public void maintain() {
        noteMembers();
        activateWithoutLeader();
        router.watch();
        maintenance.tick();
        announcer.tick();
        Optional.ofNullable(opening).ifPresent(Opening::tick);
        Optional.ofNullable(reception).ifPresent(Reception::tick);
        autopilot().ifPresent(Autopilot::tick);
        Optional.ofNullable(enrolment).ifPresent(JoinRequester::tick);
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
        long committed = committedIndex();
        long atLeader =
                otherLeader().map(it -> maintenance.health(it.id()).committed()).orElse(committed);
        long applied = member.logMachine().getLastAppliedTermIndex().getIndex();
        member.watchdog()
                .tick(
                        Map.of(
                                Watchdog.Step.SYNC,
                                        Progress.towards(lastLogIndex(), raft.syncedIndex()),
                                Watchdog.Step.STORE, serializing.progress(),
                                Watchdog.Step.APPLY,
                                        Progress.towards(
                                                member.logMachine().isLoading()
                                                        ? applied
                                                        : committed,
                                                applied),
                                Watchdog.Step.RECEIVE, Progress.towards(atLeader, applied)));
        stalledLeader.tick();
    }

    private HealthReport health() {
        Watchdog watchdog = member.watchdog();
        return new HealthReport(
                process,
                Optional.ofNullable(opening).filter(Opening::canServe).isEmpty(),
                watchdog.problem()
                        .or(cluster == null ? member.disk()::probe : member.disk()::problem)
                        .orElse(""),
                watchdog.isStalled(),
                watchdog.latencyMillis(),
                committedIndex());
    }

    Optional<Autopilot> autopilot() {
        return Optional.ofNullable(autopilot);
    }

    /// Adds what depends on this member's settings and its leader.
    Handshake described(Handshake plain) {
        Handshake own = plain.with(member.common().own(), health());
        return hasAutopilot ? own.withAutopilot(noLeaderReason().orElse("")) : own;
    }

    @Override
    public boolean isMember() {
        return members().names().contains(self.id());
    }

    /// Updates the member set, unless this member is still joining and not in the configuration.
    private void noteMembers() {
        if (isMember()) {
            member.common().members(members().names());
        }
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
    public List<ReadBarrier.Electorate> electorates() {
        return members().electorates();
    }

    /// Every read needs these lists, so they are kept until the members or their addresses change.
    private MemberView members() {
        RaftConfiguration configuration = raft.configuration().orElse(null);
        MemberView now = members;
        if (!now.isOf(configuration, addresses)) {
            now = MemberView.of(self.id(), configuration, addresses);
            members = now;
        }
        return now;
    }

    @Override
    public Optional<Peer> otherLeader() {
        return heardLeader().filter(leader -> maintenance.silence(leader.id()).isEmpty());
    }

    @Override
    public Optional<String> noLeaderReason() {
        if (isLeading()) {
            return Optional.empty();
        }
        Optional<Peer> leader = heardLeader();
        return leader.isEmpty()
                ? Optional.of(
                        member.watchdog()
                                .problem()
                                .or(announcer::problem)
                                .or(this::refusal)
                                .or(this::lostMajority)
                                .map(why -> NO_LEADER + ": " + why)
                                .orElse(NO_LEADER))
                : maintenance
                        .silence(leader.get().id())
                        .map(why ->
                                "this member cannot reach the leader " + leader.get() + ": " + why);
    }

    private Optional<String> lostMajority() {
        return quorum().filter(it -> it.tolerance() < 0)
                .map(it ->
                        "the majority is lost, as "
                                + String.join(", ", it.missingVoters())
                                + " of the "
                                + it.voters().size()
                                + " voters cannot be reached. Start or reconnect them; if their"
                                + " data is gone for good, use concord cluster recover or a backup"
                                + unconfirmed());
    }

    private String unconfirmed() {
        long entries = member.logMachine().progress().map(LogProgress::unconfirmed).orElse(0L);
        return entries > 0
                ? ". This member's figures leave out "
                        + entries
                        + " log entries that are not known to be committed"
                : "";
    }

    @Override
    public Optional<Quorum> quorum() {
        return Optional.of(
                members()
                        .quorum(
                                each ->
                                        each.equals(self.id())
                                                ? member.watchdog().isStalled()
                                                : maintenance.isMissing(each),
                                hasAutopilot,
                                decisions.latest()));
    }

    @Override
    public Optional<String> problem() {
        boolean isBehind = Optional.ofNullable(opening).filter(it -> !it.canServe()).isPresent();
        return isBehind
                ? Optional.of("this member is catching up with the leader")
                : discovery.problem();
    }

    @Override
    public Optional<Peer> heardLeader() {
        return raft.leader().map(members().byName()::get);
    }

    RestoreBootstrap restore() {
        return restore;
    }

    AddressAnnouncer announcer() {
        return announcer;
    }

    @Override
    public List<Peer> others() {
        return members().others();
    }

    @Override
    public List<Peer> otherVoters() {
        return members().voters().stream()
                .flatMap(half -> half.others().stream())
                .distinct()
                .toList();
    }

    @Override
    public List<Seat> seats() {
        List<Seat> known = members().seats();
        return known.isEmpty() ? List.of(Seat.alone(self.id())) : known;
    }

    @Override
    public RaftCluster cluster() {
        RaftCluster now = cluster;
        if (now == null) {
            throw new ConcordException.Unavailable("this member has not joined a cluster yet");
        }
        return now;
    }

    @Override
    public void membersChanged(RaftConfiguration configuration) {
        noteApplied(configuration);
        try {
            restore.membersChanged(configuration);
        } catch (IOException e) {
            member.logMachine().notifyLogFailed(e, null);
        }
        long index = configuration.getLogEntryIndex();
        decisions.applied(
                Membership.of(configuration),
                !isReplayed(index) && !participant.precedesJoin(index));
        if (hasAutopilot && raft.configuration().isPresent()) {
            forgetDeparted(Membership.names(Membership.everyone(configuration)));
        }
        super.membersChanged(configuration);
    }

    private void forgetDeparted(List<String> applied) {
        links.retain(others().stream().map(Peer::address).toList());
        addresses.retain(other -> applied.contains(other) || members().names().contains(other));
    }

    /// A rebuilt member must not take its predecessor's removal for its own.
    private void noteApplied(RaftConfiguration configuration) {
        if (!participant.precedesJoin(configuration.getLogEntryIndex())) {
            removal.applied(configuration);
        }
    }

    @Override
    public Optional<Throwable> failure() {
        return announcer.duplicate().or(this::removalOrFailure);
    }

    /// Ratis closes a member that it knows was removed. A member that merely stops hearing from its
    /// leader has to detect its removal itself. With the autopilot, only the leader can tell a
    /// removed member from one that may return.
    private Optional<Throwable> removalOrFailure() {
        JoinRequester own = enrolment;
        if (own != null) {
            return own.isRemoved() ? Optional.of(removal.failure(name)) : raft.failure();
        }
        return removalDetector.tick(raft.failure(), maintenance.shouldAskWhyNoLeader());
    }

    /// With the autopilot, such a member asks to join again.
    private boolean dismissed() {
        removal.dismissed();
        return !hasAutopilot;
    }

    private void checkStates() {
        RaftCluster now = cluster;
        if (now != null && leads().isPresent()) {
            now.compareStates();
        }
    }

    @Override
    public Optional<ClusterId> id() {
        return Optional.ofNullable(id);
    }

    Optional<RaftCluster> entered() {
        return Optional.ofNullable(cluster);
    }

    @Override
    public boolean heard(Peer from, Handshake told) {
        String ours = String.valueOf(id);
        boolean isExpected = told.node().equals(from.id());
        boolean isMember = isExpected && told.cluster().equals(ours);
        // A majority can elect a leader before the last founder has entered the cluster.
        if (isMember || (isExpected && told.agreed().equals(ours))) {
            member.common().heard(told);
        }
        return isMember;
    }

    ReadBarrier readBarrier() {
        return barrier;
    }

    @Override
    public void handOver() {
        if (!settings.get(
                ClusterSettings.LEAVE_ON_STOP)) { // else the autopilot knows a better heir
            leadershipTransfer.leave();
        }
    }

    @Override
    public void leave() {
        JoinRequester own = enrolment;
        if (own != null && settings.get(ClusterSettings.LEAVE_ON_STOP)) {
            // A voter waits for the majority to return, which may need its disk.
            own.leave(() -> !isMember() || (!members().votes() && lostMajority().isPresent()));
        }
    }

    @Override
    void end() {
        participant.close();
        router.close();
        maintenance.close();
        barrier.close();
        links.disconnect();
        raft.close();
        links.close();
        discovery.close();
    }
}
