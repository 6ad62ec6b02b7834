package concord.raft.net;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.jspecify.annotations.Nullable;

/// A log appender that propagates the commit index promptly. Ratis sends it only with the next
/// entry or heartbeat, which would delay readers, writers and watchers on the follower.
///
/// A follower that has forwarded a client request is always notified at once. So are the others,
/// but at most every 10 ms: in a stream of entries each one carries the commit of the previous one,
/// and separate notifications would double the number of messages.
///
/// Ratis considers an append lost after a fixed time, and sends no heartbeats while it waits for a
/// congested link. A large entry on a slow link would cause an election and be resent behind
/// itself. Here the timeout grows with the size, and while much data is in flight only heartbeats
/// are sent, on their own connection. See [InFlightAppends].
final class EagerAppender extends GrpcLogAppender {

    private static final long NOTIFY_INTERVAL_NANOS = 10_000_000;

    /// The minimum age of a connection before it may be replaced.
    private static final long CONNECTION_MIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// The timeout for a snapshot chunk: on a slow link the follower receives nothing else
    /// meanwhile.
    private static final long SNAPSHOT_SILENCE_MILLIS = TimeUnit.SECONDS.toMillis(60);

    /// Every member accepts a request with this many bytes of entries, whatever its settings.
    private static final long REQUEST_MAX_BYTES = 16 << 20;

    private final Followers followers;
    private final InFlightAppends inFlight = new InFlightAppends();
    private volatile @Nullable Thread sender;
    private volatile boolean streamBroke;
    private volatile long connectedNanos = System.nanoTime();
    private volatile boolean isSendingSnapshot;
    private volatile boolean isSnapshotWithheld;
    private volatile long told = -1;
    private volatile long notifiedNanos = System.nanoTime();

    EagerAppender(
            RaftServer.Division server,
            LeaderState state,
            FollowerInfo follower,
            Followers followers) {
        super(server, state, follower);
        this.followers = followers;
    }

    /// Replicates until this member loses leadership, then cancels its streams. An open stream
    /// would delay closing the connection, and thus the member, by seconds.
    @Override
    public void run() throws IOException {
        Context.CancellableContext streams = Context.ROOT.withCancellation();
        Context outer = streams.attach();
        try {
            super.run();
        } finally {
            streams.detachAndCancel(outer, null);
        }
    }

    /// Whether the follower has replied recently, and since the connection was last opened or
    /// broken.
    ///
    /// @param silence the maximum age of the reply
    boolean isHeard(Duration silence) {
        long answered = getFollower().getLastRpcResponseTime().elapsedTimeMs();
        long connected = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - connectedNanos);
        return answered < Math.min(silence.toMillis(), connected);
    }

    /// Called when the follower stands for election, which shows that it does not hear this leader.
    /// If it has not replied either, the connection is stuck: it looks healthy but loses messages
    /// until TCP gives up, minutes later. A large transfer can delay heartbeats too, and
    /// reconnecting would restart it, so it is given its time.
    void standsForElection() {
        long limit =
                isSendingSnapshot
                        ? SNAPSHOT_SILENCE_MILLIS
                        : getServer().properties().maxRpcTimeoutMs()
                                + TimeUnit.NANOSECONDS.toMillis(inFlight.transferNanos());
        if (getFollower().getLastRpcResponseTime().elapsedTimeMs() > limit) {
            reconnect();
        }
    }

    private void reconnect() {
        long now = System.nanoTime();
        if (now - connectedNanos > CONNECTION_MIN_NANOS) {
            connectedNanos = now;
            members().reconnect(getFollowerId().toString());
        }
    }

    private ResolvingServices members() {
        return (ResolvingServices) getServer().getRaftServer().getServerRpc();
    }

    /// Makes a heartbeat due when the commit index has advanced. Not while entries are in flight:
    /// the follower may lack the committed entries and would ignore it.
    @Override
    public long getHeartbeatWaitTimeMs() {
        boolean hasNews =
                getRaftLog().getLastCommittedIndex() > told
                        && !hasPendingDataRequests()
                        && getFollower().getMatchIndex() + 1 >= getRaftLog().getNextIndex();
        long usual = super.getHeartbeatWaitTimeMs();
        return hasNews ? Math.min(usual, commitDelayMillis()) : usual;
    }

    /// While entries are in flight, a heartbeat omits the last sent index. Otherwise it includes
    /// it, and the follower requests missing entries. So lost entries are detected, and slow ones
    /// are not sent twice.
    @Override
    public boolean hasPendingDataRequests() {
        updateInFlight();
        return (super.hasPendingDataRequests() || !inFlight.isEmpty())
                && !inFlight.isOverdue(System.nanoTime());
    }

    /// Ratis calls this on the sender thread when it opens a stream, and on the connection's thread
    /// when a stream has failed.
    @Override
    public GrpcServicesImpl getServerRpc() {
        if (!Thread.currentThread().equals(sender)) {
            streamBroke = true;
            connectedNanos = System.nanoTime();
        }
        // Ratis expects its own implementation, also from the superclass constructor.
        return members().services();
    }

    /// A leader elected during the follower's removal completes the removal, but Ratis keeps its
    /// appender running. That would prevent adding a member with the same name again.
    private boolean isRemoved() {
        return getServer().getRaftConf().getPeer(getFollowerId()) == null
                && !getLeaderState().isFollowerBootstrapping(getFollower());
    }

    private void updateInFlight() {
        if (streamBroke) {
            streamBroke = false;
            inFlight.clear();
        }
        inFlight.update(getFollower().getMatchIndex(), getFollower().getNextIndex());
    }

    @Override
    public long getWaitTimeMs() {
        return sendsOnlyHeartbeats() ? getHeartbeatWaitTimeMs() : super.getWaitTimeMs();
    }

    private boolean sendsOnlyHeartbeats() {
        updateInFlight();
        return inFlight.isEnough() || isSnapshotWithheld;
    }

    private long commitDelayMillis() {
        if (followers.isWaiting(getFollowerId().toString())) {
            return 0;
        }
        long left = NOTIFY_INTERVAL_NANOS - (System.nanoTime() - notifiedNanos);
        return left <= 0 ? 0 : 1 + TimeUnit.NANOSECONDS.toMillis(left);
    }

    /// Withholds the snapshot until the follower answers. Ratis would read and send it several
    /// times a second for as long as the follower is down.
    @Override
    public @Nullable SnapshotInfo shouldInstallSnapshot() {
        SnapshotInfo needed = super.shouldInstallSnapshot();
        isSnapshotWithheld =
                needed != null
                        && !isHeard(Duration.ofMillis(getServer().properties().maxRpcTimeoutMs()));
        return isSnapshotWithheld ? null : needed;
    }

    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(
            String requestId, SnapshotInfo snapshot) {
        isSendingSnapshot = true;
        return super.newInstallSnapshotRequests(requestId, snapshot);
    }

    /// Nothing is appended while a snapshot is being sent.
    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(
            long callId, boolean heartbeat) throws RaftLogIOException {
        isSendingSnapshot = false;
        sender = Thread.currentThread();
        if (isRemoved()) {
            getLeaderState().restart(this); // stops this appender, as the member is gone
            return null;
        }
        boolean withholdsEntries = sendsOnlyHeartbeats();
        if (inFlight.isStuck(System.nanoTime())) {
            reconnect();
        }
        if (withholdsEntries && !heartbeat && getHeartbeatWaitTimeMs() > 0) {
            return null;
        }
        AppendEntriesRequestProto request =
                super.newAppendEntriesRequest(callId, heartbeat || withholdsEntries);
        if (request != null) {
            request = withinEveryLimit(request);
            int entries = request.getEntriesCount();
            if (entries > 0) {
                long last = request.getEntries(entries - 1).getIndex();
                inFlight.add(last, request.getSerializedSize(), System.nanoTime());
            } else if (request.getLeaderCommit() > told) {
                notifiedNanos = System.nanoTime();
            }
            told = request.getLeaderCommit();
        }
        return request;
    }

    /// Ratis fills a request up to this member's largest entry. A follower with a lower limit on
    /// values would refuse that request for ever, although it accepts each entry.
    private static AppendEntriesRequestProto withinEveryLimit(AppendEntriesRequestProto request) {
        long bytes = 0;
        for (int count = 0; count < request.getEntriesCount(); count++) {
            bytes += request.getEntries(count).getSerializedSize();
            if (count > 0 && bytes > REQUEST_MAX_BYTES) {
                return request.toBuilder()
                        .clearEntries()
                        .addAllEntries(request.getEntriesList().subList(0, count))
                        .build();
            }
        }
        return request;
    }
}
