package concord.raft.replication.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.raft.replication.net.DirectTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.impl.DirectLog;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;
import org.jspecify.annotations.Nullable;

/// Our build of Ratis as the member `a`, to which a test sends a leader's requests. By default it
/// never times out.
public final class ScriptedFollower implements AutoCloseable {
    private final RaftGroupId group = RaftGroupId.randomId();
    private final Path directory;
    private final TimeDuration electionTimeout;
    private RaftServer server;

    /// Runs on the thread that has loaded a snapshot, before Ratis learns of that.
    volatile Runnable afterLoad = () -> {};

    /// Runs on the log's thread.
    public volatile Runnable beforeSync = () -> {};

    /// What would stop a member.
    public final CompletableFuture<Throwable> logFailure = new CompletableFuture<>();

    volatile boolean failsToTruncate;

    public ScriptedFollower(Path directory) throws IOException {
        this(directory, TimeDuration.ONE_DAY);
    }

    ScriptedFollower(Path directory, TimeDuration electionTimeout) throws IOException {
        this.directory = directory;
        this.electionTimeout = electionTimeout;
        this.server = start();
    }

    private RaftServer start() throws IOException {
        RaftProperties properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, electionTimeout);
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, electionTimeout);
        RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        RaftServer started =
                DirectTransport.server(properties, ScriptedFollower::unreachable)
                        .setServerId(RaftPeerId.valueOf("a"))
                        .setGroup(RaftGroup.valueOf(group))
                        .setStateMachine(new Stateless())
                        .setOption(RaftStorage.StartupOption.RECOVER)
                        .build();
        started.start();
        return started;
    }

    private static RaftServer unreachable(String from, String to) throws IOException {
        throw new IOException(from + " cannot reach " + to);
    }

    void restart() throws IOException {
        server.close();
        server = start();
    }

    /// A configuration of these voters, or without any an ordinary entry.
    public static LogEntryProto entry(long term, long index, String... voters) {
        LogEntryProto.Builder entry =
                LogEntryProto.newBuilder()
                        .setTerm(term)
                        .setIndex(index)
                        .setMetadataEntry(MetadataProto.getDefaultInstance());
        for (String id : voters) {
            entry.getConfigurationEntryBuilder()
                    .addPeers(RaftPeer.newBuilder().setId(id).build().getRaftPeerProto());
        }
        return entry.build();
    }

    private RaftRpcRequestProto head() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8("b"))
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group))
                .build();
    }

    /// Appends entries, and commits none.
    public void append(long term, @Nullable LogEntryProto previous, LogEntryProto... entries)
            throws IOException {
        var request =
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(head())
                        .setLeaderTerm(term)
                        .setLeaderCommit(-1)
                        .addAllEntries(List.of(entries));
        if (previous != null) {
            request.setPreviousLog(TermIndex.valueOf(previous).toProto());
        }
        assertEquals(AppendResult.SUCCESS, server.appendEntries(request.build()).getResult());
    }

    /// Sends the first chunk of a snapshot that ends with an entry.
    public InstallSnapshotResult install(
            long term, LogEntryProto last, LogEntryProto configuration, boolean isWhole)
            throws IOException, NoSuchAlgorithmException {
        return install(chunk(term, last, configuration, isWhole));
    }

    InstallSnapshotResult install(InstallSnapshotRequestProto.Builder chunk) throws IOException {
        return server.installSnapshot(chunk.build()).getResult();
    }

    InstallSnapshotRequestProto.Builder chunk(
            long term, LogEntryProto last, LogEntryProto configuration, boolean isWhole)
            throws NoSuchAlgorithmException {
        var request =
                InstallSnapshotRequestProto.newBuilder()
                        .setServerRequest(head())
                        .setLeaderTerm(term)
                        .setLastRaftConfigurationLogEntryProto(configuration);
        request.getSnapshotChunkBuilder()
                .setRequestId(UUID.randomUUID().toString())
                .setTermIndex(TermIndex.valueOf(last).toProto())
                .setDone(isWhole)
                .addFileChunks(
                        FileChunkProto.newBuilder()
                                .setFilename(
                                        "sm/snapshot." + last.getTerm() + "_" + last.getIndex())
                                .setFileDigest(
                                        ByteString.copyFrom(
                                                MessageDigest.getInstance("MD5").digest()))
                                .setDone(isWhole));
        return request;
    }

    /// Hands the leadership over to it.
    void elect() throws IOException {
        var request =
                StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(head())
                        .setLeaderLastEntry(log().getLastEntryTermIndex().toProto());
        server.startLeaderElection(request.build());
    }

    public RaftServer.Division division() throws IOException {
        return server.getDivision(group);
    }

    List<String> voters() throws IOException {
        return division().getRaftConf().getCurrentPeers().stream()
                .map(it -> it.getId().toString())
                .sorted()
                .toList();
    }

    public RaftLog log() throws IOException {
        return division().getRaftLog();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    private final class Stateless extends BaseStateMachine implements DirectLog.Machine {
        private volatile long replacedFrom = Long.MAX_VALUE;
        private final AtomicInteger pendingDrops = new AtomicInteger();
        private final SimpleStateMachineStorage snapshots = new SimpleStateMachineStorage();

        @Override
        public void initialize(RaftServer server, RaftGroupId id, RaftStorage storage)
                throws IOException {
            super.initialize(server, id, storage);
            snapshots.init(storage);
            reinitialize();
        }

        @Override
        public CompletableFuture<Void> flush(long index) {
            beforeSync.run();
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletableFuture<Void> truncate(long index) {
            replacedFrom = index;
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void truncating() throws IOException {
            if (failsToTruncate) {
                throw new IOException("the test fails this truncation");
            }
        }

        @Override
        public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
            logFailure.complete(cause);
        }

        @Override
        public void truncated() {
            replacedFrom = Long.MAX_VALUE;
        }

        @Override
        public long replacedFrom() {
            return replacedFrom;
        }

        @Override
        public AtomicInteger pendingDrops() {
            return pendingDrops;
        }

        @Override
        public void applyCommitted(LogEntryProto entry) {}

        @Override
        public void pause() {
            getLifeCycle().transition(LifeCycle.State.PAUSING);
            getLifeCycle().transition(LifeCycle.State.PAUSED);
        }

        @Override
        public void reinitialize() {
            Optional.ofNullable(snapshots.loadLatestSnapshot())
                    .ifPresent(it -> setLastAppliedTermIndex(it.getTermIndex()));
            getLifeCycle().startAndTransition(() -> {});
            afterLoad.run();
        }

        @Override
        public StateMachineStorage getStateMachineStorage() {
            return snapshots;
        }
    }
}
