package concord.raft.net;

import concord.core.log.QueuedLogger;
import concord.raft.peer.Connection;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Links;
import concord.raft.wire.Append;
import concord.raft.wire.AppendReply;
import concord.raft.wire.NetworkLoop;
import concord.raft.wire.PeerCall;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.OpenSegment;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.jspecify.annotations.Nullable;

/// Replicates the leader's log to one follower (ADR 25).
///
/// All of it runs on the [NetworkLoop], where the replies arrive. The thread that Ratis gives each
/// appender only does what may block: it reads old entries from disk, and sends snapshots.
///
/// Entries and commit notices use the bulk connection, and heartbeats the other one, so a large
/// entry on a slow link causes no election. [DueEntries] and [CommitNotices] decide when each is
/// due.
///
/// A learner gets only committed entries, and so needs no notices. Unless its callers wait, it gets
/// them at most every 20 ms, which bounds the leader's work for many learners.
final class Appender extends LogAppenderBase {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");

    private static final long LEARNER_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /// Longer than the members of a cluster need to stop one after another.
    private static final long WARN_AFTER_MILLIS = 5_000;

    private final FrameTransport.Parts parts;
    private final Links links;
    private final NetworkLoop loop;
    private final SnapshotSender snapshots;

    private final BlockingQueue<Runnable> slowWork = new LinkedBlockingQueue<>();
    private final AtomicBoolean isWoken = new AtomicBoolean(true); // until it runs
    private final AtomicLong awaited = new AtomicLong(-1);
    private volatile boolean isAnswering;
    private volatile boolean isActive;
    private volatile boolean hasEnded;

    /// The first index of the log that is newer than this appender.
    private final long begunAt;

    private final long term;

    /// The last entry that the follower has said that it has synced.
    private volatile long acknowledged = -1;

    // Confined to the loop.
    private final InFlightAppends inFlight = new InFlightAppends();
    private final CommitNotices notices = new CommitNotices(System.nanoTime());
    private final DueEntries due = new DueEntries(System.nanoTime());
    private @Nullable Endpoint address;
    private Connection.@Nullable Stream entries;
    private Connection.@Nullable Stream heartbeats;
    private long callId;

    /// The last request that told the follower to stay passive.
    private long lastPassiveCall = Append.NOTICE;

    /// A refusal of an earlier request is out of date.
    private long firstValidCall;

    /// Whether only heartbeats are sent until the follower answers.
    private boolean isProbing;

    private boolean isCatchingUp;
    private boolean hasWarned;

    /// When entries were last sent.
    private long sentNanos = System.nanoTime();

    private boolean votes = true;
    private boolean isAdvanceScheduled;

    Appender(
            RaftServer.Division server,
            LeaderState state,
            FollowerInfo follower,
            FrameTransport.Parts parts) {
        super(server, state, follower);
        this.parts = parts;
        this.links = parts.links();
        this.loop = links.loop();
        this.snapshots = new SnapshotSender(this, links);

        this.begunAt = server.getRaftLog().getNextIndex();
        this.term = server.getInfo().getCurrentTerm();
    }

    /// Runs until Ratis stops it, when this member loses leadership or the follower is gone.
    @Override
    public void run() {
        try {
            loop.repeat(this::keepTime, 0);
            loop.execute(this::woken);
            while (isRunning()) {
                try {
                    slowWork.take().run();
                } catch (InterruptedException e) {
                    // Ratis stops an appender before it interrupts, and replaces none that returns.
                }
            }
        } finally {
            hasEnded = true;
            loop.execute(this::disconnect);
        }
    }

    /// The term of this leadership.
    long term() {
        return term;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    /// Called by Ratis when the log or the commit index has advanced.
    @Override
    public void notifyLogAppender() {
        if (isWoken.compareAndSet(false, true)) {
            loop.execute(this::woken);
        }
    }

    private void woken() {
        isWoken.set(false);
        advance();
    }

    /// Records that callers on the follower wait until it knows that this index is committed.
    void isAwaited(long index) {
        if (awaited.getAndAccumulate(index, Math::max) < index
                && index <= getRaftLog().getLastCommittedIndex()) {
            notifyLogAppender();
        }
    }

    /// Whether the follower has replied within this time, on a stream that is still open.
    boolean isHeard(Duration timeout) {
        return isAnswering
                && getFollower().getLastRpcResponseTime().elapsedTimeMs() < timeout.toMillis();
    }

    Followers.Acknowledged acknowledged() {
        return new Followers.Acknowledged(term, acknowledged);
    }

    /// Whether the follower has been told to take part in elections.
    boolean isActive() {
        return isActive;
    }

    /// Sends whatever is due.
    private void advance() {
        try {
            votes = !isLearner();
            if (!isRunning() || isProbing) {
                return;
            }
            if (!votes) {
                advanceLearner();
                return;
            }
            boolean isUrgent = notices.isUrgent(awaited.get());
            if (isUrgent) {
                sendNotice();
            }
            release(isUrgent);
            if (getFollower().getNextIndex() <= due.last()) {
                sendEntries(due.last());
            }
            if (!isUrgent && !notices.isTold(known())) {
                noticeSoon();
            }
        } catch (IOException | RuntimeException e) {
            resend(e); // Ratis also throws when this member has just lost leadership
        }
    }

    private void release(boolean isUrgent) {
        long end = OpenSegment.end(getRaftLog());
        if (end > due.last()) {
            boolean isNeeded = isUrgent || !parts.followers().isAwaitedByMajority(end);
            long left = due.offer(end, isNeeded, System.nanoTime());
            if (left > 0) {
                advanceAfter(left);
            }
        }
    }

    /// Whether the follower was a voter when this appender last looked. Called on the loop.
    boolean votes() {
        return votes && !hasEnded;
    }

    /// Whether the follower keeps up, and its callers wait for this entry. Called on the loop.
    boolean awaits(long index) {
        return awaited.get() >= index && !isProbing && !isCatchingUp;
    }

    private boolean isLearner() {
        return getServer().getRaftConf().getPeer(getFollowerId()) == null;
    }

    private void advanceLearner() throws IOException {
        long next = getFollower().getNextIndex();
        long committed = getRaftLog().getLastCommittedIndex();
        long left = LEARNER_NANOS - (System.nanoTime() - sentNanos);
        if (left <= 0 || next <= awaited.get()) {
            sendEntries(committed);
        } else if (next <= committed) {
            advanceAfter(left);
        }
    }

    private void sendEntries(long last) throws IOException {
        while (!isCatchingUp && !inFlight.isFull()) {
            long next = getFollower().getNextIndex();
            if (next > last) {
                return;
            }
            TermIndex previous = before(next);
            if (previous == null || !OpenSegment.has(getRaftLog(), next)) {
                Endpoint to = address();
                slowWork.add(() -> catchUp(next, last, to));
                isCatchingUp = true;
            } else {
                send(Excerpt.read(getRaftLog(), previous, next, last));
            }
        }
    }

    /// The entry before an index, which the log must have reached. Those of this leader's own term
    /// need no look into the log.
    private @Nullable TermIndex before(long next) {
        return next > begunAt ? TermIndex.valueOf(term, next - 1) : getPrevious(next);
    }

    /// Runs on the appender's thread.
    private void catchUp(long next, long last, Endpoint to) {
        Runnable then;
        try {
            SnapshotInfo snapshot = shouldInstallSnapshot();
            if (snapshot == null) {
                Excerpt excerpt = Excerpt.read(getRaftLog(), getPrevious(next), next, last);
                then = () -> sendUnlessRewound(excerpt);
            } else {
                snapshots.send(snapshot, to, parts.opening(getFollowerId()));
                then = () -> installed(snapshot);
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            if (!isRunning()) {
                return;
            }
            then = () -> resend(e);
        }
        Runnable result = then;
        loop.execute(() -> {
            isCatchingUp = false;
            result.run();
            advance();
        });
    }

    private void sendUnlessRewound(Excerpt excerpt) {
        try {
            if (isRunning() && !isProbing && excerpt.first() == getFollower().getNextIndex()) {
                send(excerpt);
            }
        } catch (RuntimeException e) {
            resend(e);
        }
    }

    private void installed(SnapshotInfo snapshot) {
        rewind(snapshot.getIndex() + 1);
        getFollower().updateMatchIndex(snapshot.getIndex());
        getFollower().setAttemptedToInstallSnapshot();
    }

    private void send(Excerpt excerpt) {
        Append request = request(excerpt.entries(), excerpt.previous(), callId++);
        entries().send(request.encoded());
        sentNanos = System.nanoTime();
        notices.entriesSent(request.commit(), sentNanos);
        inFlight.add(excerpt.first(), excerpt.last(), excerpt.bytes(), sentNanos);
        getFollower().increaseNextIndex(excerpt.last() + 1);
    }

    /// Throws if this member has left its term. What was read from the log before is therefore this
    /// leader's.
    private Append request(List<LogEntryProto> sent, @Nullable TermIndex previous, long id) {
        long commit =
                Math.min(
                        getRaftLog().getLastCommittedIndex(),
                        Append.indexOf(previous) + sent.size());
        if (!isInTerm()) {
            throw new IllegalStateException("this member has left term " + term);
        }
        // A new learner must not act on old configurations, which may name a predecessor.
        boolean isPassive = getFollower().getMatchIndex() < begunAt && isLearner();
        if (isPassive) {
            lastPassiveCall = id;
        }
        return new Append(
                term,
                id,
                isPassive || getLeaderState().isFollowerBootstrapping(getFollower()),
                commit,
                previous,
                sent);
    }

    private boolean isInTerm() {
        return getServer().getInfo().getCurrentTerm() == term;
    }

    /// The highest index that the follower can apply: it is committed, and on its disk.
    private long known() {
        return Math.min(getRaftLog().getLastCommittedIndex(), getFollower().getMatchIndex());
    }

    private void sendNotice() {
        long index = known();
        TermIndex previous = notices.notice(index) ? before(index + 1) : null;
        if (previous != null) {
            entries().send(request(List.of(), previous, Append.NOTICE).encoded());
        }
    }

    private void noticeSoon() {
        long left = notices.delayNanos(System.nanoTime());
        if (left == 0) {
            sendNotice();
        } else {
            advanceAfter(left);
        }
    }

    private void advanceAfter(long nanos) {
        if (!isAdvanceScheduled) {
            loop.schedule(
                    () -> {
                        isAdvanceScheduled = false;
                        advance();
                    },
                    nanos);
            isAdvanceScheduled = true;
        }
    }

    /// Sends heartbeats and resends what is lost.
    ///
    /// @return the nanoseconds until it is due again, or -1 once this appender has stopped
    private long keepTime() {
        if (!isRunning()) {
            return -1;
        }
        isWoken.set(false); // a lack of heap may have kept the task out of the queue
        try {
            checkEntries();
            reportSilence();
            if (getHeartbeatWaitTimeMs() <= 0) {
                sendHeartbeat();
            }
        } catch (RuntimeException e) {
            resend(e);
        }
        return TimeUnit.MILLISECONDS.toNanos(Math.max(1, getHeartbeatWaitTimeMs()));
    }

    private void checkEntries() {
        Endpoint to = address();
        if (!parts.addresses().of(getFollowerId().toString()).orElse(to).equals(to)) {
            disconnect();
            resend("it has moved");
        } else if (inFlight.isOverdue(System.nanoTime(), links.bulk(to).isCarrying())) {
            resend("entries were not acknowledged");
        }
    }

    private void reportSilence() {
        boolean isSilent =
                getFollower().getLastRpcResponseTime().elapsedTimeMs() > WARN_AFTER_MILLIS;
        if (isSilent != hasWarned) {
            hasWarned = isSilent;
            LOG.log(
                    isSilent ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
                    isSilent
                            ? "Member {0} at {1} does not answer the leader: check that it runs and is reachable."
                            : "Member {0} at {1} answers the leader again.",
                    getFollowerId(),
                    address);
        }
    }

    /// Names the follower's last entry, so that it reports a gap, unless more are on their way.
    private void sendHeartbeat() {
        getFollower().updateLastRpcSendTime(true);
        resetHeartbeatTrigger();
        TermIndex previous =
                inFlight.isEmpty() && !isCatchingUp
                        ? getPrevious(getFollower().getNextIndex())
                        : null;
        Append request = request(List.of(), previous, callId++);
        if (heartbeats == null) {
            heartbeats = open(links.control(address()), this::heartbeatsEnded);
        }
        heartbeats.send(request.encoded());
    }

    private void heartbeatsEnded(Throwable why) {
        LOG.log(System.Logger.Level.DEBUG, "A heartbeat to {0} failed: {1}", getFollowerId(), why);
        heartbeats = null;
        isAnswering = false;
    }

    private void replied(byte[] message) {
        try {
            if (isRunning()) {
                take(AppendReply.read(message));
            }
        } catch (IllegalStateException e) {
            if (isRunning()) { // otherwise the member has closed its log meanwhile
                throw e;
            }
        }
    }

    private void take(AppendReply reply) {
        FollowerInfo follower = getFollower();
        boolean counts = !isAhead(reply);
        if (counts) {
            follower.updateLastRpcResponseTime();
        }
        isAnswering = true;
        isProbing = false;
        isActive |= reply.call() > lastPassiveCall;
        switch (reply.result()) {
            case SUCCESS -> {
                inFlight.acknowledge(reply.match());
                if (reply.match() > acknowledged) {
                    acknowledged = reply.match();
                }
                // Its commit index stands in for an acknowledgement that was lost.
                long match = Math.max(reply.match(), reply.commit());
                if (counts && follower.updateMatchIndex(match) && !isLearner()) {
                    notices.entriesAcknowledged(System.nanoTime());
                    getLeaderState().onFollowerSuccessAppendEntries(follower);
                }
                if (!isActive && match >= begunAt) {
                    sendHeartbeat(); // it may be needed as a voter at once
                }
            }
            case INCONSISTENCY -> {
                if (reply.call() >= firstValidCall) {
                    rewind(reply.next());
                }
            }
            case NOT_LEADER, UNRECOGNIZED -> {
                resend("it is in term " + reply.term());
                getLeaderState().onFollowerTerm(follower, reply.term());
            }
        }
        advance();
    }

    /// Whether the follower knows of a commit that this leader should have made, and has not.
    /// Either there is a later leader, or this machine was reverted with its memory (ADR 31). The
    /// follower then has other entries under the same term and indexes, and cannot tell them apart.
    private boolean isAhead(AppendReply reply) {
        return reply.commit() >= begunAt && reply.commit() > getRaftLog().getLastCommittedIndex();
    }

    private void rewind(long next) {
        inFlight.clear();
        getFollower().setNextIndex(next);
        firstValidCall = callId;
    }

    /// Gives up on what is in flight, and sends it again once the follower answers a heartbeat.
    private void resend(Object why) {
        LOG.log(System.Logger.Level.DEBUG, "Replication to {0} paused: {1}", getFollowerId(), why);
        closeEntries();
        rewind(inFlight.clear().orElse(getFollower().getNextIndex()));
        isProbing = true;
        notices.lost();
    }

    private Connection.Stream entries() {
        if (entries == null) {
            entries = open(links.bulk(address()), this::resend);
        }
        return entries;
    }

    private Connection.Stream open(Connection connection, Consumer<Throwable> ended) {
        return connection.open(
                PeerCall.APPEND, parts.opening(getFollowerId()), this::replied, ended);
    }

    private Endpoint address() {
        if (address == null) {
            address = parts.addresses().require(getFollowerId().toString());
        }
        return address;
    }

    private void closeEntries() {
        if (entries != null) {
            entries.close();
            entries = null;
        }
    }

    private void disconnect() {
        closeEntries();
        if (heartbeats != null) {
            heartbeats.close();
            heartbeats = null;
        }
        address = null;
    }

    /// Only Ratis' read index uses call ids, and Concord has its own.
    @Override
    public long getCallId() {
        return 0;
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Comparator.naturalOrder();
    }
}
