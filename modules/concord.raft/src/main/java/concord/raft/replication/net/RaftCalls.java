package concord.raft.replication.net;

import concord.raft.health.Progress;
import concord.raft.life.Timing.Deadline;
import concord.raft.peer.PeerService.Caller;
import concord.raft.peer.PeerService.Receiver;
import concord.raft.wire.PeerCall;
import concord.raft.wire.RaftOpening;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ConfigurationHooks;
import org.apache.ratis.server.impl.ElectionTimer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/// Serves the streams of Raft: appends, snapshots and votes.
///
/// It refuses a stream that is meant for another member or another directory, or that has a stale
/// copy of a directory at either end. Addresses are reused when machines are replaced, and names
/// when members are rebuilt; the leader would count one disk for another.
///
/// It takes the requests of all streams one at a time. A follower checks an append's term first and
/// writes its entries later, and Ratis holds no lock in between. A vote for a new leader and that
/// leader's entries can arrive in this gap, and the old leader's late entries would then overwrite
/// committed ones. An append does not hold the lock while it waits for the disk.
///
/// The lock guards no field. The thread that starts the transport sets the server, any thread may
/// begin an abstention, and one thread at a time handles each stream.
public final class RaftCalls {

    /// Gives the reason to refuse a stream, if there is one.
    @FunctionalInterface
    public interface Objection {
        Optional<String> to(PeerCall stream, RaftOpening opening, boolean isPreVote);
    }

    private static final int TURN_SECONDS = 5;

    private final Objection objection;
    private final AppendReceiver appends;
    private final SnapshotReceiver snapshots;
    private final Runnable wakeMaintenance;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicLong begun = new AtomicLong();
    private volatile @Nullable RaftServer server;
    private volatile @Nullable Deadline abstention;

    /// @param wakeMaintenance called when a request may have to wait for the disk
    public RaftCalls(
            Objection objection,
            AppendReceiver appends,
            SnapshotReceiver snapshots,
            Runnable wakeMaintenance) {
        this.objection = objection;
        this.appends = appends;
        this.snapshots = snapshots;
        this.wakeMaintenance = wakeMaintenance;
    }

    void serve(RaftServer ratis) {
        server = ratis;
    }

    /// The progress of the requests, during which Ratis stores terms, votes and snapshots.
    public Progress progress() {
        return new Progress(begun.get(), lock.isLocked());
    }

    /// Accepts one of Raft's streams.
    public Receiver open(PeerCall stream, RaftOpening opening, Caller caller) {
        RaftServer ratis = Objects.requireNonNull(server);
        Receiver receiver =
                switch (stream) {
                    case APPEND -> appends.open(ratis, opening, caller);
                    case SNAPSHOT -> snapshots.open(ratis, caller);
                    case VOTE ->
                            message ->
                                    caller.reply(
                                            ratis.requestVote(
                                                            RequestVoteRequestProto.parseFrom(
                                                                    message))
                                                    .toByteArray());
                    case TIMEOUT_NOW -> message -> caller.reply(stand(ratis, opening, message));
                    default -> throw new IllegalArgumentException(stream + " is no call of Raft");
                };
        return new Guarded(stream, opening, receiver);
    }

    /// Starts an election at once, for a transfer of leadership (TimeoutNow).
    private static byte[] stand(RaftServer ratis, RaftOpening opening, byte[] message)
            throws IOException {
        assert ConfigurationHooks.actsOnNewest(ratis.getDivision(opening.group()))
                : "a member acts on the newest configuration in its log (dissertation, §4.1)";
        return ratis.startLeaderElection(StartLeaderElectionRequestProto.parseFrom(message))
                .toByteArray();
    }

    /// Stands for election at once, as if the leader had asked for that. Does nothing unless this
    /// member is still [an orphan][AppendReceiver#orphanedAt] in that term.
    public void succeed(String leader, long term) throws IOException {
        awaitTurn();
        try {
            begun.incrementAndGet();
            Optional<TermIndex> last = appends.orphanedAt().filter(it -> it.getTerm() == term);
            if (last.isPresent()) {
                RaftServer ratis = Objects.requireNonNull(server);
                var head =
                        RaftRpcRequestProto.newBuilder()
                                .setRequestorId(RaftPeerId.valueOf(leader).toByteString())
                                .setRaftGroupId(
                                        ProtoUtils.toRaftGroupIdProtoBuilder(
                                                appends.member().getMemberId().getGroupId()));
                ratis.startLeaderElection(
                        StartLeaderElectionRequestProto.newBuilder()
                                .setServerRequest(head)
                                .setLeaderLastEntry(last.get().toProto())
                                .build());
            }
        } finally {
            lock.unlock();
        }
    }

    /// Replaces an election timer that is stopped although no request is in progress. It takes a
    /// turn for that, and never waits for one.
    public void repairTimer(RaftServer.Division member) {
        if (appends.isIdle() && ElectionTimer.isStopped(member) && lock.tryLock()) {
            try {
                if (appends.isIdle()) {
                    ElectionTimer.repair(member);
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /// Keeps this member's election timeouts from starting an election for so long. It still votes.
    public void abstain(Duration time) {
        abstention = new Deadline(time);
    }

    boolean abstains() {
        Deadline end = abstention;
        return end != null && !end.hasPassed();
    }

    /// Takes the lock, with a timeout: while a disk hangs, each retry would park another thread.
    private void awaitTurn() throws IOException {
        try {
            if (!lock.tryLock(TURN_SECONDS, TimeUnit.SECONDS)) {
                throw new IOException("this member still waits for its disk");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while an earlier request is handled");
        }
    }

    /// An append advances the commit index after its sync, and so outside its turn. If a snapshot
    /// were being installed by then, a configuration that is applied late would replace its newer
    /// one on the disk.
    private void awaitAppends() throws IOException {
        Deadline end = new Deadline(Duration.ofSeconds(TURN_SECONDS));
        while (!appends.isIdle()) {
            if (end.hasPassed()) {
                throw new IOException("this member still waits for its disk");
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    private final class Guarded implements Receiver {

        private final PeerCall stream;
        private final RaftOpening opening;
        private final Receiver receiver;
        private boolean isAdmitted;

        Guarded(PeerCall stream, RaftOpening opening, Receiver receiver) {
            this.stream = stream;
            this.opening = opening;
            this.receiver = receiver;
        }

        @Override
        public boolean tryReceiveInline(byte[] message) throws IOException {
            if (!isAdmitted || !lock.tryLock()) {
                return false;
            }
            try {
                begun.incrementAndGet();
                return receiver.tryReceiveInline(message);
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void receive(byte[] message) throws IOException {
            Optional<String> why =
                    isAdmitted
                            ? Optional.empty()
                            : objection.to(stream, opening, isPreVote(message));
            wakeMaintenance.run();
            if (why.isPresent()) {
                throw new IOException(why.get());
            }
            isAdmitted = true;
            awaitTurn();
            try {
                begun.incrementAndGet();
                if (stream == PeerCall.SNAPSHOT) {
                    awaitAppends();
                }
                receiver.receive(message);
            } finally {
                lock.unlock();
            }
        }

        private boolean isPreVote(byte[] message) throws IOException {
            return stream == PeerCall.VOTE
                    && RequestVoteRequestProto.parseFrom(message).getPreVote();
        }

        @Override
        public void ended() {
            receiver.ended();
        }
    }
}
