package concord.raft.replication.net;

import static concord.raft.Hidden.field;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Concord;
import concord.core.Value;
import concord.raft.replication.server.ScriptedFollower;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A leader's network thread stalls after it has read an entry, and before it reads the commit
/// index. Meanwhile a successor replaces that entry, and commits its own. The old entry with the
/// new commit index would make a follower in the old term apply what was never committed (ADR 34).
///
/// The test speaks for the successor. It stands for the three other members of a cluster of five,
/// which can elect one without the leader and this follower.
@Timeout(120)
@Tag("long")
class LateAppendTest {

    private final CompletableFuture<Void> stalled = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    @Test
    void aDeposedLeaderDoesNotVouchForItsEntryWithItsSuccessorsCommit(@TempDir Path directory)
            throws Exception {
        try (TestCluster cluster =
                TestCluster.of(3).set("raft.election-timeout", "1s").start(directory)) {
            Concord leader = cluster.awaitLeader();
            List<String> others =
                    cluster.ids().stream()
                            .filter(it -> !it.equals(leader.status().node()))
                            .toList();
            String follower = others.getFirst();
            String successor = others.getLast();
            cluster.awaitApplied();
            cluster.stop(successor);
            RaftLog log = server(leader).getRaftLog();
            TermIndex last = log.getLastEntryTermIndex();
            LogEntryProto winner = ScriptedFollower.entry(last.getTerm() + 1, last.getIndex() + 1);

            try {
                stallBeforeSending(leader, follower);
                var _ = leader.store().async().put("key", Value.of("late"));
                Await.until("the stall", stalled::isDone);
                commit(server(leader), successor, last, winner);
                Await.until("the commit", () -> log.getLastCommittedIndex() >= winner.getIndex());
            } finally {
                released.complete(null);
            }

            RaftLog followed = server(cluster.member(follower)).getRaftLog();
            Await.until("its commit", () -> followed.getLastCommittedIndex() >= winner.getIndex());
            assertEquals(TermIndex.valueOf(winner), followed.getTermIndex(winner.getIndex()));
        }
    }

    private static Object consensus(Concord member) {
        return field(member, "member", "engine", "mode", "part", "consensus");
    }

    private static Division server(Concord member) {
        return (Division) field(consensus(member), "raft", "division");
    }

    /// Holds the first look at the log that an appender takes once it has entries to send.
    private void stallBeforeSending(Concord leader, String follower)
            throws ReflectiveOperationException {
        var appenders = (Map<?, ?>) field(consensus(leader), "followers", "appenders");
        Division real = server(leader);
        Object stalling =
                Proxy.newProxyInstance(
                        Division.class.getClassLoader(),
                        new Class<?>[] {Division.class},
                        (_, method, arguments) -> {
                            if (method.getName().equals("getRaftLog") && isSendingEntries()) {
                                stalled.complete(null);
                                released.join();
                            }
                            return method.invoke(real, arguments);
                        });
        Field server = LogAppenderBase.class.getDeclaredField("server");
        server.setAccessible(true);
        server.set(requireNonNull(appenders.get(follower)), stalling);
    }

    private static boolean isSendingEntries() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(it -> it.getMethodName().equals("send")));
    }

    private static void commit(Division at, String from, TermIndex previous, LogEntryProto entry)
            throws IOException {
        var head =
                RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8(from))
                        .setRaftGroupId(
                                ProtoUtils.toRaftGroupIdProtoBuilder(at.getGroup().getGroupId()));
        var request =
                AppendEntriesRequestProto.newBuilder()
                        .setServerRequest(head)
                        .setLeaderTerm(entry.getTerm())
                        .setPreviousLog(previous.toProto())
                        .addEntries(entry)
                        .setLeaderCommit(entry.getIndex())
                        .build();
        assertEquals(AppendResult.SUCCESS, at.getRaftServer().appendEntries(request).getResult());
    }
}
