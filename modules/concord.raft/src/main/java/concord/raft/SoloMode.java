package concord.raft;

import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Settings;
import concord.raft.commit.Router;
import concord.raft.config.RaftSettings;
import concord.raft.disk.DataDirectory;
import concord.raft.disk.GroupFiles;
import concord.raft.disk.StoredMembership;
import concord.raft.form.Agreement;
import concord.raft.form.ClusterId;
import concord.raft.members.SoloCluster;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.read.ReadBarrier;
import concord.raft.server.RaftMember;
import concord.raft.server.Transport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/// Runs Raft standalone: the member opens no port and is its own majority.
///
/// A data directory that belongs to a larger cluster is rejected. The member would wait for the
/// others forever or, if its log does not name them yet, become a second cluster with the same id.
final class SoloMode extends RaftMode {

    private static final CompletableFuture<Void> PASSED = CompletableFuture.completedFuture(null);

    private final Peer self;
    private final DataDirectory directory;
    private final ClusterId id;
    private final boolean isNew;
    private final Cluster cluster;
    private final RaftMember raft;
    private final Router router;

    SoloMode(Settings settings, DataDirectory directory, Components member) throws IOException {
        super(member.clock());
        String node = settings.get(Settings.NODE_ID);
        // The address is unused now, but other members may be added later.
        this.self = new Peer(node, new Endpoint("127.0.0.1", settings.get(RaftSettings.PORT)));
        this.directory = directory;
        Optional<ClusterId> known = directory.cluster();
        this.isNew = known.isEmpty();
        this.id = known.orElseGet(ClusterId::random);
        this.cluster = new SoloCluster(node, settings.get(Settings.CLUSTER_NAME), id.toString());
        if (isNew || !StoredMembership.hasBegun(directory.group(id))) {
            Agreement.kept(directory)
                    .filter(agreed -> isNew || agreed.cluster().equals(id.toString()))
                    .ifPresent(agreed -> requireNone(agreed.others(node)));
        }
        if (!isNew) {
            new GroupFiles(directory, id).prepare(List.of(self));
        }
        member.common().members(List.of(node));
        this.raft =
                new RaftMember(
                        node,
                        directory.raft(),
                        member.logMachine(),
                        Transport.solo(settings, directory.raft()));
        this.router =
                new Router(
                        raft::submit,
                        member.committer(),
                        new Links(node, () -> "", null, 0),
                        this,
                        member.common());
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
        return isNew ? Optional.empty() : Optional.of(directory.segments(id));
    }

    @Override
    void start() throws IOException {
        if (isNew) {
            directory.join(id);
            new GroupFiles(directory, id).prepare(List.of(self));
        }
        raft.start();
        raft.join(id, List.of(self));
        requireNone(
                raft.configuration().map(RaftConfiguration::getAllPeers).orElse(List.of()).stream()
                        .map(peer -> peer.getId().toString())
                        .filter(peer -> !peer.equals(self.id()))
                        .sorted()
                        .toList());
    }

    private void requireNone(List<String> others) {
        if (!others.isEmpty()) {
            throw new ConcordException.OpenFailed(
                    "data.dir "
                            + directory.root()
                            + " belongs to a cluster with "
                            + String.join(", ", others)
                            + ": set cluster.members, so that this member finds them. If they"
                            + " are permanently lost, concord cluster recover turns this member"
                            + " into a single-member cluster");
        }
    }

    /// There is no other member to ask.
    @Override
    CompletableFuture<Void> learnTime() {
        return PASSED;
    }

    @Override
    void awaitReady(Supplier<@Nullable String> stopped) {
        awaitLeading(stopped, Long.MAX_VALUE);
    }

    @Override
    void watch() {}

    @Override
    CompletableFuture<Void> barrier(Consistency level) {
        return isLeading() || level == Consistency.EVENTUAL
                ? PASSED // a standalone leader is its own quorum
                : CompletableFuture.failedFuture(new ConcordException.Unavailable(NO_LEADER));
    }

    @Override
    public List<ReadBarrier.Electorate> electorates() {
        return List.of();
    }

    @Override
    public Optional<Peer> otherLeader() {
        return Optional.empty();
    }

    @Override
    public Optional<String> noLeaderReason() {
        return isLeading() ? Optional.empty() : Optional.of(NO_LEADER);
    }

    @Override
    Cluster cluster() {
        return cluster;
    }

    @Override
    Optional<Throwable> failure() {
        return raft.failure();
    }

    @Override
    void end() {
        router.close();
        raft.close();
    }
}
