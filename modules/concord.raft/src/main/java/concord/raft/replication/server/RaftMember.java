package concord.raft.replication.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.Role;
import concord.core.Settings;
import concord.core.engine.Engine.EngineStatus;
import concord.core.file.PrivateFiles;
import concord.core.log.QueuedLogger;
import concord.raft.cluster.ClusterId;
import concord.raft.cluster.Configuration;
import concord.raft.cluster.Membership;
import concord.raft.cluster.Peer;
import concord.raft.disk.log.ConfigurationCodec;
import concord.raft.replication.apply.LogMachine;
import concord.raft.replication.net.FrameTransport;
import concord.raft.replication.net.RaftCalls;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.apache.ratis.metrics.impl.SyncMetrics;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.GroupManagementRequest;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ClosedServer;
import org.apache.ratis.server.impl.NewServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.LogMemory;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/// This member's Ratis server and the operations on it. The thread that starts the member sets the
/// server and its group, and any thread may use them.
public final class RaftMember implements ClusterConfiguration {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");
    private static final int OWN_END_MILLIS = 10_000;
    private static final int PAUSE_MILLIS = 10;

    /// For how many election timeouts a leader that steps down does not stand. It may have the
    /// longest log, and its timer ends first. The others need up to two, and more if their vote
    /// splits.
    private static final int ABSTAINED_TIMEOUTS = 4;

    private final RaftPeerId peerId;
    private final RaftCalls calls;
    private final Duration abstention;
    private final RaftServer.Builder builder;
    private final LeaderLog log;
    private final ClientId clientId = ClientId.randomId();
    private final AtomicLong callIds = new AtomicLong();

    /// Keeps a close apart from the start.
    private final ReentrantLock starting = new ReentrantLock();

    @GuardedBy("starting")
    private boolean isClosed;

    /// Built only by [#start]: Ratis does not end the threads of a server that has never started.
    private volatile @Nullable RaftServer server;

    private volatile @Nullable RaftGroupId groupId;
    private volatile RaftServer.@Nullable Division division;

    /// Every read needs the configuration, so each one is decoded once.
    private volatile @Nullable Decoded decoded;

    private record Decoded(RaftConfiguration from, Configuration configuration) {}

    /// @param directory Ratis' storage directory; a group found there starts with the server
    /// @param transport the transport to other members
    public RaftMember(
            Settings settings, Path directory, LogMachine machine, FrameTransport.Parts transport)
            throws IOException {
        this.peerId = RaftPeerId.valueOf(settings.get(Settings.NODE_ID));
        this.calls = transport.calls();
        this.abstention =
                RatisConfiguration.electionTimeoutMax(settings).multipliedBy(ABSTAINED_TIMEOUTS);
        this.log = new LeaderLog(machine, RatisConfiguration.uncommittedMaxBytes(settings));
        PrivateFiles.createDirectories(directory);
        this.builder =
                RaftServer.newBuilder()
                        .setServerId(peerId)
                        .setStateMachine(machine)
                        .setOption(RaftStorage.StartupOption.RECOVER)
                        .setProperties(RatisConfiguration.cluster(settings, directory))
                        .setParameters(FrameTransport.parameters(transport));
    }

    private static RaftGroupId groupId(ClusterId cluster) {
        return RaftGroupId.valueOf(cluster.uuid());
    }

    /// Starts listening, and resumes the stored group if there is one.
    public void start() throws IOException {
        starting.lock();
        try {
            if (isClosed) {
                throw new IOException("this member is closed");
            }
            RaftServer built = builder.build();
            server = built;
            for (RaftGroupId known : built.getGroupIds()) {
                groupId = known; // it may have a leader before join is called
                awaitGroup(built, known);
            }
            built.start();
        } finally {
            starting.unlock();
        }
    }

    /// Waits through interrupts until Ratis has built a group. If one ended that wait in its
    /// `start`, the server would count as never started.
    private static void awaitGroup(RaftServer built, RaftGroupId group) {
        try {
            built.getDivision(group);
        } catch (InterruptedIOException e) {
            Thread.interrupted();
            awaitGroup(built, group);
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            // the start fails with it too, and only then does a close end the threads
        }
    }

    private RaftServer server() throws IOException {
        RaftServer now = server;
        if (now == null) {
            throw new IOException("this member has not started yet");
        }
        return now;
    }

    /// Joins a cluster whose files `DataDirectory.createGroup` has written.
    ///
    /// @param members the initial members; empty if this member learns them from the leader
    /// @param onSync gets the nanoseconds of each sync of the log
    public void join(ClusterId cluster, Collection<Peer> members, LongConsumer onSync)
            throws IOException {
        RaftGroupId id = groupId(cluster);
        groupId = id;
        boolean known = false;
        for (RaftGroupId each : server().getGroupIds()) {
            known |= each.equals(id);
        }
        if (!known) {
            RaftGroup group =
                    RaftGroup.valueOf(
                            id, members.stream().map(ConfigurationCodec::encode).toList());
            check(
                    server().groupManagement(
                                    GroupManagementRequest.newAdd(
                                            clientId,
                                            peerId,
                                            callIds.incrementAndGet(),
                                            group,
                                            false)));
        }
        RaftServer.Division joined = server().getDivision(id);
        division = joined;
        SyncMetrics.listen(joined.getRaftLog(), onSync);
    }

    private static void check(RaftClientReply reply) throws IOException {
        if (!reply.isSuccess()) {
            throw new IOException(reply.getException());
        }
    }

    /// The id of the cluster whose group runs here, or empty. Ratis may call others before [#join]
    /// has returned.
    public String cluster() {
        RaftGroupId id = groupId;
        return id == null ? "" : id.getUuid().toString();
    }

    /// The current term, or 0 if there is none yet. Also works while [#join] is in progress.
    public long term() {
        RaftServer.Division now = division;
        RaftGroupId id = groupId;
        try {
            return now != null
                    ? now.getInfo().getCurrentTerm()
                    : id == null ? 0 : server().getDivision(id).getInfo().getCurrentTerm();
        } catch (IOException e) {
            return 0; // the group is gone, the member is being closed
        }
    }

    @Override
    public OptionalLong leads() {
        RaftServer.Division now = division;
        if (now == null) {
            return OptionalLong.empty();
        }
        DivisionInfo info = now.getInfo();
        long term = info.getCurrentTerm();
        boolean ready = info.isLeader() && info.isLeaderReady();
        return ready && info.getCurrentTerm() == term
                ? OptionalLong.of(term)
                : OptionalLong.empty();
    }

    /// Lets a new member answer candidates, which Ratis does only once a leader has said so.
    public void activate() {
        Optional.ofNullable(division).ifPresent(NewServer::activate);
    }

    /// See [RaftCalls#repairTimer].
    public void repairTimer() {
        Optional.ofNullable(division).ifPresent(calls::repairTimer);
    }

    @Override
    public boolean isElected() {
        RaftServer.Division now = division;
        return now != null && now.getInfo().isLeader();
    }

    /// The leader's name, if known.
    public Optional<String> leader() {
        RaftServer.Division now = division;
        // A new member has no timer until it has caught up, and would never forget a leader.
        return now == null || now.getInfo().getLifeCycleState() == LifeCycle.State.STARTING
                ? Optional.empty()
                : Optional.ofNullable(now.getInfo().getLeaderId()).map(RaftPeerId::toString);
    }

    /// The last log index known to be committed, -1 if none is.
    public long committedIndex() {
        RaftServer.Division now = division;
        return now == null ? -1 : now.getRaftLog().getLastCommittedIndex();
    }

    /// The last log index that is on this member's disk, -1 if none is.
    public long syncedIndex() {
        RaftServer.Division now = division;
        return now == null ? -1 : now.getRaftLog().getFlushIndex();
    }

    /// The term of an entry; empty if it is purged or the log is closed.
    public OptionalLong termAt(long index) {
        RaftServer.Division now = division;
        try {
            TermIndex entry = now == null ? null : now.getRaftLog().getTermIndex(index);
            return entry == null ? OptionalLong.empty() : OptionalLong.of(entry.getTerm());
        } catch (IllegalStateException e) {
            return OptionalLong.empty();
        }
    }

    @Override
    public Optional<Configuration> newest() {
        return Optional.ofNullable(division)
                .map(RaftServer.Division::getRaftConf)
                .map(this::decode);
    }

    @SuppressWarnings("ReferenceEquality") // Ratis replaces a configuration, and never changes it
    private Configuration decode(RaftConfiguration now) {
        Decoded last = decoded;
        if (last == null || last.from != now) {
            last = new Decoded(now, ConfigurationCodec.decode(now));
            decoded = last;
        }
        return last.configuration;
    }

    @Override
    public Optional<Configuration> settled() {
        return newest().filter(it -> !it.isJoint() && it.index() <= committedIndex());
    }

    /// Whether the configuration is [#settled], and this member is a voter in it.
    public boolean isSettled() {
        return settled().filter(it -> it.isVoter(peerId.toString())).isPresent();
    }

    /// Stamps an entry and appends it to the leader's log. It is committed, unless this member
    /// loses its leadership first.
    ///
    /// @return its index
    /// @throws concord.raft.peer.RefusedEntry if no leader would accept it
    /// @throws IllegalStateException if this member takes no entry now
    public long append(byte[] entry) {
        RaftServer.Division now = division;
        if (now == null) {
            throw new IllegalStateException(peerId + " has not started");
        }
        return log.append(now, entry);
    }

    @Override
    public CompletableFuture<Void> change(Configuration from, Membership to) {
        RaftConfiguration now = Objects.requireNonNull(division).getRaftConf();
        if (now.getLogEntryIndex() != from.index()) {
            return CompletableFuture.failedFuture(new Overtaken());
        }
        SetConfigurationRequest.Arguments arguments = ConfigurationChange.request(now, to);
        try {
            return ConfigurationChange.outcome(
                    server().setConfigurationAsync(
                                    new SetConfigurationRequest(
                                            clientId,
                                            peerId,
                                            requireGroup(),
                                            callIds.incrementAndGet(),
                                            arguments)));
        } catch (IOException e) {
            return ConfigurationChange.failed(e);
        }
    }

    @Override
    public CompletableFuture<Void> transfer(@Nullable String to, long limitMillis) {
        if (to == null) {
            calls.abstain(abstention);
        }
        try {
            return ConfigurationChange.outcome(
                    server().transferLeadershipAsync(
                                    new TransferLeadershipRequest(
                                            clientId,
                                            peerId,
                                            requireGroup(),
                                            callIds.incrementAndGet(),
                                            to == null ? null : RaftPeerId.valueOf(to),
                                            limitMillis)));
        } catch (IOException e) {
            return ConfigurationChange.failed(e);
        }
    }

    private RaftGroupId requireGroup() throws IOException {
        RaftGroupId id = groupId;
        if (id == null) {
            throw new IOException("this member has not joined a cluster yet");
        }
        return id;
    }

    /// Purges the log up to an index that a durable snapshot covers. Segments that cannot be purged
    /// yet remain for the next call.
    public void purgeLog(long index) {
        RaftServer.Division now = division;
        if (now != null) {
            var _ = now.getRaftLog().purge(index);
        }
    }

    /// The approximate heap size of the log.
    public long logMemoryBytes() {
        RaftServer.Division now = division;
        return now == null ? 0 : LogMemory.of(now.getRaftLog());
    }

    /// The failure, if Ratis has stopped on its own. It silently closes a member whose threads die.
    public Optional<Throwable> failure() {
        RaftServer.Division now = division;
        return now == null || now.getInfo().isAlive()
                ? Optional.empty()
                : Optional.of(
                        new IllegalStateException(
                                "Raft has stopped unexpectedly (its state is "
                                        + now.getInfo().getLifeCycleState()
                                        + "). Nothing that was acknowledged is lost. Check the"
                                        + " member's log output and the disk of data.dir, then"
                                        + " start again"));
    }

    /// The index of the last entry in the log, -1 if the log is empty.
    public long lastLogIndex() {
        RaftServer.Division now = division;
        TermIndex last = now == null ? null : now.getRaftLog().getLastEntryTermIndex();
        return last == null ? -1 : last.getIndex();
    }

    /// Ratis' status, combined with a problem supplied by the caller.
    public EngineStatus status(Optional<String> problem) {
        RaftServer.Division now = division;
        if (now == null) {
            return new EngineStatus(Role.LEARNER, Optional.empty(), 0, -1, -1, problem);
        }
        DivisionInfo info = now.getInfo();
        return new EngineStatus(
                role(now),
                leader(),
                info.getCurrentTerm(),
                now.getRaftLog().getLastCommittedIndex(),
                info.getLastAppliedIndex(),
                problem);
    }

    /// The status of a stopped member.
    public static EngineStatus stopped(Optional<String> problem) {
        return new EngineStatus(Role.STOPPED, Optional.empty(), 0, -1, -1, problem);
    }

    private Role role(RaftServer.Division now) {
        return switch (now.getInfo().getCurrentRole()) {
            case LEADER -> Role.LEADER;
            case CANDIDATE -> Role.CANDIDATE;
            case FOLLOWER ->
                    now.getRaftConf().getPeer(peerId) == null ? Role.LEARNER : Role.FOLLOWER;
            case LISTENER -> Role.LEARNER;
            case UNRECOGNIZED -> Role.STOPPED;
        };
    }

    /// Closes the server. No entries are applied after this returns.
    public void close() {
        starting.lock();
        try {
            isClosed = true;
            if (server != null) {
                server().close();
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "Raft did not shut down cleanly", e);
        } finally {
            starting.unlock();
        }
        RaftServer.Division now = division;
        if (now != null) {
            awaitOwnEnd(now);
            awaitVote(now);
            ClosedServer.finish(now);
        }
    }

    /// Waits for a vote that is being saved under the division's monitor, which Ratis does not.
    /// Another thread takes the monitor, so that the wait has a limit.
    private static void awaitVote(RaftServer.Division closed) {
        Runnable enter =
                () -> {
                    synchronized (closed) {
                        LOG.log(System.Logger.Level.DEBUG, "Raft has shut down");
                    }
                };
        try {
            Thread.ofPlatform().daemon().start(enter).join(OWN_END_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Waits for a division that was closing itself after a failure, and may still have its files.
    private static void awaitOwnEnd(RaftServer.Division closed) {
        try {
            for (int waited = 0; waited < OWN_END_MILLIS; waited += PAUSE_MILLIS) {
                if (closed.getInfo().getLifeCycleState() != LifeCycle.State.CLOSING) {
                    return;
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
