package concord.raft.replication;

import concord.core.Consistency;
import concord.raft.disk.log.LogEntry;
import concord.raft.peer.PeerService;
import concord.raft.peer.RefusedEntry;
import concord.raft.replication.apply.LogClock;
import concord.raft.replication.apply.StateCheck;
import concord.raft.replication.commit.TraceSteps;
import concord.raft.replication.net.Followers;
import concord.raft.replication.net.RaftCalls;
import concord.raft.replication.read.ReadBarrier;
import concord.raft.wire.PeerCall;
import concord.raft.wire.RaftOpening;
import concord.raft.wire.Request;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// Answers the other members' calls about terms, log time, read indexes and state hashes, and
/// receives their Raft streams and forwarded writes.
///
/// @param run see [IdentityChecks#incarnation]
record ReplicationService(
        ClusterContext context,
        RaftCalls calls,
        ReadBarrier barrier,
        Followers followers,
        LogClock clock,
        StateCheck check,
        TraceSteps steps,
        Supplier<String> run,
        Runnable wakeMaintenance)
        implements PeerService {

    @Override
    public CompletionStage<byte[]> answer(PeerCall call, Request request) {
        return switch (call) {
            case TERM -> term(text(request.content()));
            case CLOCK -> logTime(request);
            case READ_INDEX ->
                    readIndex(
                            request,
                            () -> barrier.readIndex(Consistency.of(text(request.content()))));
            case READ_INDEX_IN_TERM ->
                    readIndex(
                            request,
                            () ->
                                    barrier.readIndex(
                                            request.from(),
                                            ByteBuffer.wrap(request.content()).getLong()));
            case STATE_HASH ->
                    check.of(Long.parseLong(text(request.content())))
                            .thenApply(hash -> hash.getBytes(StandardCharsets.US_ASCII));
            default -> throw new IllegalArgumentException(call + " is no question about the log");
        };
    }

    /// Reports the current term. A member without a term cannot vouch that no newer one exists: it
    /// may have lost its log.
    ///
    /// @param asked the member that the caller wants, or empty. Another member may have taken over
    ///   its address.
    private CompletionStage<byte[]> term(String asked) {
        if (!asked.isEmpty() && !asked.equals(node())) {
            return refuse("this is " + node() + ", not " + asked);
        }
        long term = context.raft().term();
        byte[] own = run.get().getBytes(StandardCharsets.US_ASCII);
        return term > 0
                ? CompletableFuture.completedFuture(
                        ByteBuffer.allocate(Long.BYTES + own.length).putLong(term).put(own).array())
                : refuse(node() + " has no term yet");
    }

    /// Reports the log time, or fails if it is unknown: the wall clock is no substitute.
    private CompletionStage<byte[]> logTime(Request request) {
        followers.called(request.from(), request.content().length == 0);
        return clock.isKnown()
                ? CompletableFuture.completedFuture(clock.reading().encoded())
                : refuse(node() + " does not know the log time");
    }

    private CompletionStage<byte[]> readIndex(
            Request request, Supplier<CompletableFuture<Long>> round) {
        if (context.leads().isEmpty()) {
            return refuse(node() + " is not the leader");
        }
        return round.get()
                .thenApply(index -> {
                    followers.awaits(request.from(), index);
                    return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
                });
    }

    @Override
    public Receiver open(PeerCall stream, Request request, Caller caller) {
        return stream == PeerCall.PROPOSE
                ? new Proposals(caller)
                : calls.open(stream, RaftOpening.read(request), caller);
    }

    /// The entries that one member forwards to this leader. The first failure ends the stream, and
    /// that member resends all that are unconfirmed.
    private final class Proposals implements Receiver {

        private final Caller proposer;

        Proposals(Caller proposer) {
            this.proposer = proposer;
        }

        /// Declines during a membership change: a leader that removes itself holds Ratis' lock
        /// while it closes.
        @Override
        public boolean tryReceiveInline(byte[] message) {
            boolean isNonBlocking = context.raft().isSettled();
            if (isNonBlocking) {
                receive(message);
            }
            return isNonBlocking;
        }

        @Override
        public void receive(byte[] message) {
            Request entry = Request.read(message);
            if (!context.isFromThisCluster(entry) || context.leads().isEmpty()) {
                throw new IllegalStateException(node() + " is not the leader");
            }
            if (!entry.traces().isEmpty()) {
                LogEntry head = LogEntry.read(ByteBuffer.wrap(entry.content()));
                steps.forwarded(head.origin(), entry.traces());
            }
            wakeMaintenance.run();
            try {
                followers.awaits(entry.from(), context.raft().append(entry.content()));
            } catch (RefusedEntry e) {
                proposer.reply(e.encoded());
                throw e;
            }
        }
    }

    private String node() {
        return context.self().id();
    }

    private static CompletionStage<byte[]> refuse(String why) {
        return CompletableFuture.failedFuture(new IllegalStateException(why));
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.US_ASCII);
    }
}
