package concord.raft.net;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ConfigurationHooks;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;

/// Serves the leader's streams of appends in place of Ratis' handler. It does not answer commit
/// notices, and acknowledges no entry that is not synced.
public final class AppendReceiver implements ServerInterceptor {

    /// The call id of a commit notice.
    static final long NOTICE = -1;

    /// The leader sends the entries again after its next heartbeat.
    private static final Status NOT_SYNCED =
            Status.UNAVAILABLE.withDescription("the entries are not synced yet");

    private volatile @Nullable RaftServer server;
    private volatile RaftServer.@Nullable Division division;

    private volatile long lastAppendNanos;

    /// A term whose leader wrote the last entry of the log, and so replaces none.
    private volatile long matchedTerm = -1;

    /// The newest append that had something to write. [SerializingInterceptor] orders the access.
    private Future<?> lastWrite = CompletableFuture.completedFuture(null);

    private final LongSupplier committed;
    private final LongConsumer contradicted;

    /// Serves nothing before [#serve].
    ///
    /// @param committed the last entry that this member has ever known to be committed
    /// @param contradicted gets the index of such an entry that the leader lacks
    public AppendReceiver(LongSupplier committed, LongConsumer contradicted) {
        this.committed = committed;
        this.contradicted = contradicted;
    }

    void serve(RaftServer ratis) {
        server = ratis;
    }

    /// Whether this is the method that it serves.
    public static boolean serves(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName()
                .equals(RaftServerProtocolServiceGrpc.getAppendEntriesMethod().getFullMethodName());
    }

    /// A transfer of leadership begins an election without a timeout.
    private static boolean startsElection(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName()
                .equals(
                        RaftServerProtocolServiceGrpc.getStartLeaderElectionMethod()
                                .getFullMethodName());
    }

    /// Whether this member is a follower, and not about to stand for election. In any other role,
    /// an append waits for threads to end.
    public boolean isFollowing() {
        RaftServer.Division now = division;
        return now != null
                && now.getInfo().isFollower()
                && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lastAppendNanos)
                        < now.properties().minRpcTimeoutMs() * 3L / 4;
    }

    /// Whether the next append of the leader will not wait. One that replaces entries syncs first.
    public boolean isQuick() {
        RaftServer.Division now = division;
        return now != null && isFollowing() && matchedTerm == now.getInfo().getCurrentTerm();
    }

    @Override
    @SuppressWarnings("unchecked") // the method determines the types
    public <I, O> ServerCall.Listener<I> interceptCall(
            ServerCall<I, O> call, Metadata headers, ServerCallHandler<I, O> next) {
        if (!serves(call.getMethodDescriptor())) {
            assert division == null
                            || !startsElection(call.getMethodDescriptor())
                            || ConfigurationHooks.actsOnNewest(division)
                    : "a member acts on the newest configuration in its log (dissertation, §4.1)";
            return next.startCall(call, headers);
        }
        call.sendHeaders(new Metadata());
        call.request(1);
        return (ServerCall.Listener<I>) new Appends((ServerCall<?, AppendEntriesReplyProto>) call);
    }

    private final class Appends extends ServerCall.Listener<AppendEntriesRequestProto> {

        private final ServerCall<?, AppendEntriesReplyProto> call;
        private boolean isEnded;

        Appends(ServerCall<?, AppendEntriesReplyProto> call) {
            this.call = call;
        }

        @Override
        public void onMessage(AppendEntriesRequestProto request) {
            try {
                RaftServer ratis = Objects.requireNonNull(server);
                if (division == null) {
                    division =
                            ratis.getDivision(
                                    ProtoUtils.toRaftGroupId(
                                            request.getServerRequest().getRaftGroupId()));
                }
                if (contradictsCommit(request)) {
                    end(Status.UNAVAILABLE.withDescription("the leader lacks a committed entry"));
                    return;
                }
                lastAppendNanos = System.nanoTime();
                if (matchedTerm < request.getLeaderTerm()) {
                    TermIndex last = log().getLastEntryTermIndex();
                    matchedTerm = last == null ? -1 : last.getTerm();
                }
                boolean isResent = isResent(request);
                if (isResent && !lastWrite.isDone()) {
                    end(NOT_SYNCED);
                    return;
                }
                CompletableFuture<AppendEntriesReplyProto> reply =
                        ratis.appendEntriesAsync(request);
                if (!isResent && request.getEntriesCount() > 0 && !reply.isDone()) {
                    lastWrite = reply;
                }
                var unused = reply.whenComplete(this::answer);
                call.request(1);
            } catch (IOException | RuntimeException e) {
                end(Status.UNAVAILABLE.withDescription(e.getMessage()));
            }
        }

        private synchronized void answer(
                @Nullable AppendEntriesReplyProto reply, @Nullable Throwable failure) {
            if (reply == null) {
                end(Status.UNAVAILABLE.withDescription(String.valueOf(failure)));
            } else if (!isSynced(reply)) {
                end(NOT_SYNCED);
            } else if (!isEnded && reply.getServerReply().getCallId() != NOTICE) {
                call.sendMessage(reply);
            }
        }

        /// Only a majority with a wrong disk elects such a leader (Raft paper, §5.4.3). Ratis would
        /// replace the entry, which may be the last copy of a write.
        private boolean contradictsCommit(AppendEntriesRequestProto request) {
            long known = committed.getAsLong();
            boolean differs =
                    request.hasPreviousLog()
                            && differs(
                                    request,
                                    request.getPreviousLog().getTerm(),
                                    request.getPreviousLog().getIndex(),
                                    known);
            for (int i = 0; i < request.getEntriesCount() && !differs; i++) {
                differs =
                        differs(
                                request,
                                request.getEntries(i).getTerm(),
                                request.getEntries(i).getIndex(),
                                known);
            }
            return differs;
        }

        private boolean differs(
                AppendEntriesRequestProto request, long term, long index, long known) {
            TermIndex own = index <= known ? log().getTermIndex(index) : null;
            boolean differs =
                    own != null
                            && own.getTerm() != term
                            && request.getLeaderTerm()
                                    >= Objects.requireNonNull(division).getInfo().getCurrentTerm();
            if (differs) {
                contradicted.accept(index);
            }
            return differs;
        }

        /// Ratis acknowledges such entries at once, even if they are still queued for the disk. Its
        /// synced index does not tell either, while a truncation is queued before them.
        private boolean isResent(AppendEntriesRequestProto request) {
            if (request.getEntriesCount() == 0) {
                return false;
            }
            LogEntryProto last = request.getEntries(request.getEntriesCount() - 1);
            TermIndex own = log().getTermIndex(last.getIndex());
            return own != null && own.getTerm() == last.getTerm();
        }

        private boolean isSynced(AppendEntriesReplyProto reply) {
            return reply.getMatchIndex() <= log().getFlushIndex();
        }

        private RaftLog log() {
            return Objects.requireNonNull(division).getRaftLog();
        }

        @Override
        public void onHalfClose() {
            end(Status.OK);
        }

        private synchronized void end(Status status) {
            if (!isEnded) {
                isEnded = true;
                call.close(status, new Metadata());
            }
        }
    }
}
