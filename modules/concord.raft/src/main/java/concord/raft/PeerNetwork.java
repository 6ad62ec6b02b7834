package concord.raft;

import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Settings;
import concord.core.spi.Surroundings;
import concord.raft.discovery.Discovery;
import concord.raft.form.Formation;
import concord.raft.form.Introduction;
import concord.raft.net.Followers;
import concord.raft.peer.Addresses;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/// Runs Raft as a member of a networked cluster.
final class PeerNetwork extends RaftMode {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    /// How long startup waits for a leader. The member opens even without one, since it may be the
    /// first to restart.
    private static final long READY_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long PAUSE_MILLIS = 10;

    private final Member member;
    private final Peer self;
    private final String name;
    private final DataDirectory directory;
    private final Discovery discovery;
    private final Links links;
    private final Followers followers = new Followers();
    private final Formation formation;
    private final Optional<ClusterId> known;
    private final RaftMember raft;
    private final Succession succession;
    private final Router router;
    private final ReadBarrier barrier;
    private final ClusterMaintenance care;
    private final OwnAddress ownAddress;
    private final Addresses addresses = new Addresses();
    private final Removal removal;
    private final RemovalQuestion removalQuestion;
    private volatile @Nullable ClusterId id;
    private volatile @Nullable RaftCluster cluster;

    PeerNetwork(
            Settings settings, Surroundings surroundings, DataDirectory directory, Member member)
            throws IOException {
        super(member.clock());
        this.member = member;
        this.directory = directory;
        this.name = settings.get(Settings.CLUSTER_NAME);
        Duration silence = RatisConfiguration.electionTimeoutMax(settings);
        this.known = directory.cluster();
        if (known.isPresent()) {
            new GroupFiles(directory, known.get()).requireAll(); // before anything listens
        }
        NetworkSettings network = NetworkSettings.of(settings);
        this.self = network.self();
        network.requireFreePort();
        int expected = network.expected();
        GrpcTlsConfig tls = network.tls(surroundings);
        // Discovery starts listening, so all settings are validated before it.
        this.discovery = network.discovery(surroundings);
        this.links =
                new Links(
                        self.id(),
                        () -> id == null ? "" : String.valueOf(id),
                        tls == null ? null : GrpcUtil.buildSslContextForClient(tls),
                        Math.toIntExact(RatisConfiguration.messageMaxBytes(settings)));
        this.formation =
                new Formation(
                        self, name, expected, network.isStatic(), discovery, links, directory);
        this.removal = new Removal(self.id());
        if (known.isPresent()) {
            new GroupFiles(directory, known.get())
                    .prepare(formation.founders(known.get().toString()));
            Founders.members(directory.group(known.get())).ifPresent(removal::applied);
        }
        this.raft =
                new RaftMember(
                        self.id(),
                        directory.raft(),
                        member.logMachine(),
                        Transport.grpc(
                                settings,
                                directory.raft(),
                                new PeerService(
                                        new PeerAnswers(
                                                this, self.id(), name, formation, followers,
                                                member)),
                                followers,
                                addresses,
                                surroundings.wire(),
                                tls));
        this.succession = new Succession(self.id(), raft, followers, silence);
        this.router = new Router(raft, member.committer(), links, this, member.common());
        this.barrier =
                new ReadBarrier(this, links, member.applied(), member.readCompleter(), silence);
        this.care =
                new ClusterMaintenance(
                        this,
                        links,
                        member.clock(),
                        silence,
                        settings.get(RaftSettings.CHECK_INTERVAL),
                        this::checkStates);
        this.ownAddress =
                new OwnAddress(
                        this, self, network.addressSetting(), addresses, discovery, links, silence);
        this.removalQuestion =
                new RemovalQuestion(
                        new RemovalEvidence(this, removal, member.applied(), links, silence)
                                ::isThere,
                        care::isWithoutLeader,
                        () -> removal.failure(name));
    }

    @Override
    RaftMember raft() {
        return raft;
    }

    @Override
    Router router() {
        return router;
    }

    @Override
    Optional<Path> segments() {
        return known.map(it -> RaftMember.segments(it, directory.raft()));
    }

    @Override
    void start() throws IOException {
        known.ifPresent(it -> id = it);
        raft.start();
        if (known.isPresent()) {
            enter(known.get(), formation.founders(known.get().toString()));
            return;
        }
        Formation.Outcome outcome = formation.await();
        ClusterId joined = ClusterId.parse(outcome.cluster());
        directory.join(joined);
        new GroupFiles(directory, joined).prepare(outcome.members());
        enter(joined, outcome.members());
        LOG.log(
                System.Logger.Level.INFO,
                "Member {0} is in cluster {1} ({2}).",
                self.id(),
                name,
                joined);
    }

    private void enter(ClusterId joined, Collection<Peer> members) throws IOException {
        raft.join(joined, members);
        cluster =
                new RaftCluster(
                        self.id(),
                        new Membership(
                                self.id(),
                                name,
                                joined,
                                raft,
                                links,
                                succession,
                                member.check(),
                                member.common(),
                                member.observer()),
                        links,
                        this);
        id = joined;
    }

    @Override
    CompletableFuture<Void> learnTime() {
        return care.learnTime();
    }

    @Override
    void awaitReady(Supplier<@Nullable String> stopped) {
        long end = System.nanoTime() + READY_LIMIT_NANOS;
        while (stopped.get() == null && System.nanoTime() < end) {
            try {
                barrier.pass(Consistency.LEADER).get(50, TimeUnit.MILLISECONDS);
                // This member may be elected at any moment, and then needs the log time.
                otherLeader().map(care::askClock).ifPresent(CompletableFuture::join);
                if (ownAddress.isKnown()) {
                    return;
                }
                Thread.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ConcordException.OpenFailed("interrupted while opening", e);
            } catch (ExecutionException | TimeoutException e) {
                LOG.log(System.Logger.Level.TRACE, "no leader yet", e);
            }
        }
        ownAddress
                .refusal()
                .ifPresent(why -> {
                    throw new ConcordException.OpenFailed(why);
                });
        LOG.log(
                System.Logger.Level.WARNING,
                "Member {0} started without a leader: it serves only eventual reads"
                        + " until a majority of the members is reachable.",
                self.id());
    }

    @Override
    void watch() {
        noteMembers();
        router.watch();
        care.look();
        ownAddress.look();
    }

    /// Updates the member set, unless this member is still joining and not in the configuration.
    private void noteMembers() {
        List<String> all =
                raft.configuration().map(RaftConfiguration::getAllPeers).orElse(List.of()).stream()
                        .map(peer -> peer.getId().toString())
                        .toList();
        if (all.contains(self.id())) {
            member.common().members(all);
        }
    }

    @Override
    CompletableFuture<Void> barrier(Consistency level) {
        return barrier.pass(level);
    }

    @Override
    public List<ReadBarrier.Electorate> electorates() {
        return raft.configuration()
                .map(configuration ->
                        Stream.of(configuration.getCurrentPeers(), configuration.getPreviousPeers())
                                .filter(peers -> !peers.isEmpty())
                                .map(this::electorate)
                                .toList())
                .orElseThrow(() -> new IllegalStateException("this member is starting"));
    }

    private ReadBarrier.Electorate electorate(Collection<RaftPeer> peers) {
        List<Peer> others =
                peers.stream()
                        .filter(peer -> !peer.getId().toString().equals(self.id()))
                        .flatMap(this::reached)
                        .toList();
        return new ReadBarrier.Electorate(
                others, peers.stream().anyMatch(peer -> peer.getId().toString().equals(self.id())));
    }

    @Override
    public Optional<Peer> otherLeader() {
        return heardLeader().filter(leader -> care.silence(leader).isEmpty());
    }

    @Override
    public Optional<String> absence() {
        if (isLeading()) {
            return Optional.empty();
        }
        Optional<Peer> leader = heardLeader();
        return leader.isEmpty()
                ? Optional.of(
                        ownAddress
                                .problem()
                                .map(why -> RaftEngine.NO_LEADER + ": " + why)
                                .orElse(RaftEngine.NO_LEADER))
                : care.silence(leader.get())
                        .map(why ->
                                "this member cannot reach the leader " + leader.get() + ": " + why);
    }

    /// The member from which entries come. It may not be reached from here.
    Optional<Peer> heardLeader() {
        Optional<String> leader = raft.leader().filter(it -> !it.equals(self.id()));
        return leader.flatMap(
                it -> others().stream().filter(peer -> peer.id().equals(it)).findFirst());
    }

    OwnAddress ownAddress() {
        return ownAddress;
    }

    /// All other members, those that come and those that go included.
    List<Peer> others() {
        return raft.configuration().map(RaftConfiguration::getAllPeers).orElse(List.of()).stream()
                .filter(peer -> !peer.getId().toString().equals(self.id()))
                .flatMap(this::reached)
                .toList();
    }

    /// A member where it is reached now.
    private Stream<Peer> reached(RaftPeer peer) {
        String id = peer.getId().toString();
        return addresses.of(id).map(address -> new Peer(id, address)).stream();
    }

    @Override
    Cluster cluster() {
        RaftCluster now = cluster;
        if (now == null) {
            throw new ConcordException.Unavailable("this member has not joined a cluster yet");
        }
        return now;
    }

    @Override
    void membersChanged(RaftConfiguration configuration) {
        removal.applied(configuration);
        super.membersChanged(configuration);
    }

    /// Ratis closes a member that it knows was removed. A member that merely stops hearing from its
    /// leader has to detect its removal itself.
    @Override
    Optional<Throwable> failure() {
        return removalQuestion.look(raft.failure(), care.hasLostItsLeader());
    }

    private void checkStates() {
        RaftCluster now = cluster;
        if (now != null && leads().isPresent()) {
            now.compareStates();
        }
    }

    Optional<ClusterId> id() {
        return Optional.ofNullable(id);
    }

    Optional<RaftCluster> entered() {
        return Optional.ofNullable(cluster);
    }

    /// Another member has said this of itself.
    ///
    /// @return false when it is another than was thought, or of another cluster
    boolean heard(Peer from, Introduction told) {
        boolean isMember =
                told.node().equals(from.id()) && told.cluster().equals(String.valueOf(id));
        if (isMember) {
            member.common().heard(from.id(), told.capabilities());
        }
        return isMember;
    }

    CompletionStage<Long> readIndex(Consistency level) {
        return barrier.readIndex(level);
    }

    @Override
    void leave() {
        succession.leave();
    }

    @Override
    void end() {
        formation.close();
        router.close();
        care.close();
        links.close();
        raft.close();
        discovery.close();
    }
}
