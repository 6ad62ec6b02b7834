package concord.raft.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import concord.core.Settings;
import concord.core.value.DiskReserve;
import concord.raft.peer.PeerService;
import concord.raft.wire.Append;
import concord.raft.wire.AppendReply;
import concord.raft.wire.PeerCall;
import concord.raft.wire.RaftOpening;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// What a follower answers when Ratis acknowledges entries. Its log is synced up to index 5.
class AppendReceiverTest {

    private static final String REFUSED = "refused";

    private final List<Object> sent = new ArrayList<>();
    private long committed = Long.MIN_VALUE;
    private final AppendReceiver receiver =
            new AppendReceiver(
                    () -> committed, it -> sent.add("lost " + it), Runnable::run, () -> {});
    private final RaftCalls calls =
            new RaftCalls(
                    _ -> Optional.empty(),
                    receiver,
                    new SnapshotReceiver(Path.of("unused"), DiskReserve.of(Settings.defaults())),
                    () -> {});
    private CompletableFuture<AppendEntriesReplyProto> result = new CompletableFuture<>();
    private TermIndex inLog = TermIndex.valueOf(1, 4);

    AppendReceiverTest() {
        RaftLog log = StandIn.of(RaftLog.class, name -> name.equals("getFlushIndex") ? 5L : inLog);
        DivisionInfo info = // it knows no leader, so nothing takes the short way
                StandIn.of(DivisionInfo.class, name -> name.equals("getLeaderId") ? null : 2L);
        RaftServer.Division division =
                StandIn.of(RaftServer.Division.class, name -> name.equals("getInfo") ? info : log);
        calls.serve(
                StandIn.of(
                        RaftServer.class,
                        name -> name.equals("getDivision") ? division : appended()));
    }

    private Object appended() {
        inLog = TermIndex.valueOf(2, 4);
        return result;
    }

    /// Receives an entry on a new stream.
    private void receive(long term, long index) {
        var entries = List.of(Append.entry(term, index, ByteString.EMPTY));
        var append = new Append(term, 0, false, -1, TermIndex.valueOf(1, index - 1), entries);
        receive(PeerCall.APPEND, append.encoded());
    }

    private void receive(PeerCall stream, byte[] message) {
        var opening = new RaftOpening("n2", UUID.randomUUID().toString(), "n1", new byte[0]);
        try {
            calls.open(stream, opening, new Leader()).receive(message);
        } catch (IOException e) {
            sent.add(REFUSED);
        }
    }

    private void acknowledge(long callId, long index) {
        result =
                CompletableFuture.completedFuture(
                        AppendEntriesReplyProto.newBuilder()
                                .setServerReply(RaftRpcReplyProto.newBuilder().setCallId(callId))
                                .setMatchIndex(index)
                                .build());
        receive(2, index);
    }

    /// The synced index still stands for the entries that the new one replaces.
    @Test
    void aResentEntryIsNotAcknowledgedWhileItsFirstCopyIsQueued() throws InterruptedException {
        CompletableFuture<AppendEntriesReplyProto> first = result;
        receive(2, 4);
        result =
                CompletableFuture.completedFuture(
                        AppendEntriesReplyProto.newBuilder()
                                .setServerReply(
                                        RaftRpcReplyProto.newBuilder().setCallId(Append.NOTICE))
                                .build());

        Thread later =
                Thread.ofPlatform()
                        .daemon()
                        .start(() -> {
                            receive(1, 9); // Ratis answers a deposed leader at once
                            acknowledge(1, 4);
                        });
        assertFalse(later.join(Duration.ofMillis(500)), sent::toString);

        first.complete(result.join());
        later.join();
        assertEquals(List.of(4L), sent);
    }

    @ParameterizedTest
    @EnumSource(names = {"APPEND", "SNAPSHOT", "VOTE", "STAND"})
    void noRequestFollowsATruncationThatHasFailed(PeerCall stream) {
        result = CompletableFuture.failedFuture(new IOException("the disk is gone"));
        receive(2, 4);
        receive(stream, new byte[0]);
        assertEquals(List.of(REFUSED, REFUSED), sent);
    }

    @Test
    void aCommittedEntryIsNotReplaced() {
        committed = 4;
        acknowledge(1, 4);
        assertEquals(List.of("lost 4", REFUSED), sent);
    }

    @Test
    void aSyncedEntryIsAcknowledged() {
        acknowledge(1, 5);
        assertEquals(List.of(5L), sent);
    }

    @Test
    void anEntryThatIsNotSyncedEndsTheStream() {
        acknowledge(1, 6);
        assertEquals(List.of(REFUSED), sent);
    }

    @Test
    void aCommitNoticeGetsNoAnswer() {
        acknowledge(Append.NOTICE, -1);
        assertEquals(List.of(), sent);
    }

    private final class Leader implements PeerService.Caller {

        @Override
        public void reply(byte[] message) {
            sent.add(AppendReply.read(message).match());
        }

        @Override
        public void refuse(String why) {
            sent.add(REFUSED);
        }
    }
}
