package concord.raft.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

/// What a follower answers when Ratis acknowledges entries. Its log is synced up to index 5.
class AppendReceiverTest {

    private final List<Object> sent = new ArrayList<>();
    private long committed = Long.MIN_VALUE;
    private final AppendReceiver receiver =
            new AppendReceiver(() -> committed, it -> sent.add("lost " + it));
    private CompletableFuture<AppendEntriesReplyProto> result = new CompletableFuture<>();
    private TermIndex inLog = TermIndex.valueOf(1, 4);

    private static <T> T standIn(Class<T> type, Function<String, Object> results) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, _) -> results.apply(method.getName())));
    }

    AppendReceiverTest() {
        RaftLog log = standIn(RaftLog.class, name -> name.equals("getFlushIndex") ? 5L : inLog);
        DivisionInfo info = standIn(DivisionInfo.class, _ -> 2L);
        RaftServer.Division division =
                standIn(RaftServer.Division.class, name -> name.equals("getInfo") ? info : log);
        receiver.serve(
                standIn(RaftServer.class, name -> name.equals("getDivision") ? division : result));
    }

    /// Receives the entry of term 2 at an index, on a new stream.
    private void receive(long index) {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder();
        request.getServerRequestBuilder()
                .getRaftGroupIdBuilder()
                .setId(RaftGroupId.randomId().toByteString());
        request.setLeaderTerm(2).addEntriesBuilder().setTerm(2).setIndex(index);
        receiver.interceptCall(new Call(), new Metadata(), (_, _) -> new ServerCall.Listener<>() {})
                .onMessage(request.build());
    }

    private void acknowledge(long callId, long index) {
        result =
                CompletableFuture.completedFuture(
                        AppendEntriesReplyProto.newBuilder()
                                .setServerReply(RaftRpcReplyProto.newBuilder().setCallId(callId))
                                .setMatchIndex(index)
                                .build());
        receive(index);
    }

    /// The synced index still stands for the entries that the new one replaces.
    @Test
    void aResentEntryIsNotAcknowledgedWhileItsFirstCopyIsQueued() {
        CompletableFuture<AppendEntriesReplyProto> first = result;
        receive(4);
        inLog = TermIndex.valueOf(2, 4);
        acknowledge(1, 4);
        acknowledge(2, 4);
        assertEquals(List.of(Status.Code.UNAVAILABLE, Status.Code.UNAVAILABLE), sent);

        first.complete(result.join());
        sent.clear();
        acknowledge(3, 4);
        assertEquals(List.of(4L), sent);
    }

    @Test
    void aCommittedEntryIsNotReplaced() {
        committed = 4;
        acknowledge(1, 4);
        assertEquals(List.of("lost 4", Status.Code.UNAVAILABLE), sent);
    }

    @Test
    void aSyncedEntryIsAcknowledged() {
        acknowledge(1, 5);
        assertEquals(List.of(5L), sent);
    }

    @Test
    void anEntryThatIsNotSyncedEndsTheStream() {
        acknowledge(1, 6);
        assertEquals(List.of(Status.Code.UNAVAILABLE), sent);
    }

    @Test
    void aCommitNoticeGetsNoAnswer() {
        acknowledge(AppendReceiver.NOTICE, -1);
        assertEquals(List.of(), sent);
    }

    private final class Call
            extends ServerCall<AppendEntriesRequestProto, AppendEntriesReplyProto> {

        @Override
        public MethodDescriptor<AppendEntriesRequestProto, AppendEntriesReplyProto>
                getMethodDescriptor() {
            return RaftServerProtocolServiceGrpc.getAppendEntriesMethod();
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(AppendEntriesReplyProto message) {
            sent.add(message.getMatchIndex());
        }

        @Override
        public void close(Status status, Metadata trailers) {
            sent.add(status.getCode());
        }

        @Override
        public boolean isCancelled() {
            return false;
        }
    }
}
