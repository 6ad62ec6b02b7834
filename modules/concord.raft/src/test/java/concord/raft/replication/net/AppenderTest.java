package concord.raft.replication.net;

import static concord.raft.Hidden.field;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.raft.Calm;
import concord.raft.Durable;
import concord.raft.wire.NetworkLoop;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.RaftServer.Division;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.statemachine.StateMachine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("long")
class AppenderTest {

    /// That happens to a leader that is deposed at once.
    @Test
    void oneThatIsStoppedBeforeItRunsHasEnded(@TempDir Path directory) {
        try (TestCluster cluster = Calm.cluster(3).start(directory)) {
            Concord leader = cluster.awaitLeader();
            cluster.awaitApplied();
            Appender real = anAppenderOf(leader);
            var parts = (FrameTransport.Parts) field(real, "parts");
            Appender late =
                    Appender.of(real.getServer(), real.getLeaderState(), real.getFollower(), parts);

            var _ = late.stopAsync();

            assertTrue(late.hasEnded());
            assertFalse(late.votes());
        }
    }

    /// The leader has the entry that the follower needs next, but not the term of the one before.
    @Test
    void aFollowerWithOnlyTheFirstEntryCatchesUpAfterThatIsPurged(@TempDir Path directory)
            throws ReflectiveOperationException {
        try (TestCluster cluster =
                Calm.cluster(3)
                        .set("snapshot.log-bytes", "1MiB")
                        .set("compression.min-bytes", "256MiB")
                        .start(directory)) {
            // A new term closes the first segment, so that its entries are read as old ones.
            Concord first = cluster.awaitLeader();
            String successor = first.status().node().equals("n3") ? "n2" : "n3";
            first.cluster().transfer(successor);
            Concord leader = cluster.member(successor);
            Durable.fill(leader.store(), "k", 20, 64 << 10);
            Appender appender = anAppenderOf(leader);
            StateMachine machine = appender.getServer().getStateMachine();
            Await.until("a snapshot", () -> machine.getLatestSnapshot() != null);
            cluster.awaitApplied();
            hideFirstEntry(appender);
            FollowerInfo follower = appender.getFollower();

            var loop = (NetworkLoop) field(appender, "loop");
            CompletableFuture.runAsync(() -> follower.setNextIndex(1), loop).join();

            Await.until("its progress", () -> follower.getNextIndex() > 1);
        }
    }

    private static Appender anAppenderOf(Concord leader) {
        Object consensus = field(leader, "member", "engine", "mode", "part", "consensus");
        var appenders = (Map<?, ?>) field(consensus, "followers", "appenders");
        return (Appender) appenders.values().iterator().next();
    }

    /// Shows the appender a log that begins at index 1 whenever it reads old entries.
    private static void hideFirstEntry(Appender appender) throws ReflectiveOperationException {
        Division real = appender.getServer();
        RaftLog purged =
                proxy(
                        RaftLog.class,
                        (_, method, arguments) ->
                                switch (method.getName()) {
                                    case "getStartIndex" -> 1L;
                                    case "getTermIndex" -> null;
                                    default -> method.invoke(real.getRaftLog(), arguments);
                                });
        InvocationHandler server =
                (_, method, arguments) ->
                        method.getName().equals("getRaftLog") && isCatchingUp()
                                ? purged
                                : method.invoke(real, arguments);
        Field field = LogAppenderBase.class.getDeclaredField("server");
        field.setAccessible(true);
        field.set(appender, proxy(Division.class, server));
    }

    private static boolean isCatchingUp() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(it -> it.getMethodName().equals("catchUp")));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler calls) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }
}
