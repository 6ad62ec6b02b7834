package concord.raft;

import static concord.raft.Hidden.field;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.raft.life.Timing;
import concord.raft.replication.net.FrameTransport;
import concord.raft.replication.server.ScriptedFollower;
import concord.raft.wire.NetworkLoop;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.DirectLog;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An application shares its heap with a member, and can interrupt its threads.
@Isolated("it searches all threads of the JVM")
class DisturbedThreadsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir Path directory;

    /// A thread that keeps the flag cannot wait any more, and spins.
    private static void assertOutlivesAnInterrupt(Thread thread) throws InterruptedException {
        thread.interrupt();
        assertTrue(Timing.await(PATIENCE, () -> !thread.isInterrupted()), "the flag stays");
        assertFalse(thread.join(Duration.ofMillis(100)), "the thread has ended");
    }

    @Test
    void theNetworkThreadOutlivesAnInterrupt() throws InterruptedException {
        try (NetworkLoop loop = new NetworkLoop()) {
            assertOutlivesAnInterrupt(
                    CompletableFuture.supplyAsync(Thread::currentThread, loop).join());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"concord-tick", "concord-hub", "concord-backup"})
    void aThreadOfTheStoreOutlivesAnInterrupt(String name) throws InterruptedException {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (Concord _ =
                new Durable(directory).with(Settings.BACKUP_INTERVAL, Duration.ofHours(1)).open()) {
            assertOutlivesAnInterrupt(
                    Thread.getAllStackTraces().keySet().stream()
                            .filter(it -> it.getName().equals(name) && !before.contains(it))
                            .findAny()
                            .orElseThrow());
        }
    }

    @Test
    @Tag("long")
    void heartbeatsOutliveAnInterrupt() throws InterruptedException {
        try (TestCluster cluster = TestCluster.of(2).start(directory)) {
            LogAppender appender = appender(cluster);
            String name = appender.getFollower().getName();
            assertOutlivesAnInterrupt(
                    Thread.getAllStackTraces().keySet().stream()
                            .filter(it -> it.getName().startsWith(name))
                            .findAny()
                            .orElseThrow());
            assertSends(appender);
        }
    }

    @Test
    @Tag("long")
    void heartbeatsOutliveAMomentWithoutHeap() {
        try (TestCluster cluster = TestCluster.of(2).start(directory)) {
            LogAppender appender = appender(cluster);
            var real = (FrameTransport.Parts) field(appender, "parts");
            CompletableFuture<Boolean> thrown = new CompletableFuture<>();
            var failing =
                    new FrameTransport.Parts(
                            real.links(),
                            real.port(),
                            real.calls(),
                            real.addresses(),
                            real.followers(),
                            id -> {
                                if (thrown.complete(true)) {
                                    throw new OutOfMemoryError("imitated");
                                }
                                return real.openings().apply(id);
                            },
                            real.dismissed());
            real.links()
                    .loop()
                    .execute(() -> {
                        Hidden.set(field(appender, "streams"), "parts", failing);
                        Hidden.set(
                                field(appender, "streams"),
                                "heartbeats",
                                null); // the next heartbeat opens a stream
                    });
            thrown.join();
            assertSends(appender);
        }
    }

    @Test
    @Tag("long")
    void theElectionTimerOutlivesAnInterrupt() {
        assertTimesOutAfter(follower -> {
            String name = follower.getMemberId() + "-FollowerState";
            List<Thread> timers =
                    Thread.getAllStackTraces().keySet().stream()
                            .filter(it -> it.getName().startsWith(name))
                            .toList();
            timers.forEach(Thread::interrupt);
            return !timers.isEmpty();
        });
    }

    /// An append holds the timer, and does not release it if the heap is full.
    @Test
    @Tag("long")
    void theElectionTimerOutlivesABrokenAppend() {
        assertTimesOutAfter(follower -> DirectLog.deferElection(follower).isPresent());
    }

    /// Of two members, none can succeed the leader at once, so only the timer notices its death.
    private void assertTimesOutAfter(Predicate<RaftServer.Division> disturbs) {
        try (TestCluster cluster = TestCluster.of(2).start(directory)) {
            LogAppender appender = appender(cluster);
            Concord member = cluster.member(appender.getFollowerId().toString());
            var follower = (RaftServer.Division) field(consensus(member), "raft", "division");
            assertTrue(Timing.await(PATIENCE, () -> disturbs.test(follower)), "it has no timer");
            cluster.crash(appender.getServer().getId().toString());
            assertTrue(
                    Timing.await(PATIENCE, () -> follower.getInfo().getLeaderId() == null),
                    "it still waits for its leader");
        }
    }

    /// The log's thread cannot tell how much it has written, so the member must stop.
    @Test
    void aLogThreadWithoutHeapReportsItsEnd() throws Exception {
        var error = new OutOfMemoryError("imitated");
        try (var member = new ScriptedFollower(directory)) {
            member.beforeSync =
                    () -> {
                        throw error;
                    };
            var _ = member.log().appendEntry(ScriptedFollower.entry(0, 0));
            assertSame(error, member.logFailure.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        }
    }

    /// An append waits under the log's lock, which would keep the member from closing.
    @Test
    void anAppendDoesNotWaitForALogThreadThatHasEnded() throws Exception {
        try (var member = new ScriptedFollower(directory)) {
            member.beforeSync =
                    () -> {
                        throw new OutOfMemoryError("imitated");
                    };
            RaftLog log = member.log();
            Executable fillTheQueue =
                    () -> {
                        for (long index = 0; ; index++) {
                            var _ = log.appendEntry(ScriptedFollower.entry(0, index));
                        }
                    };
            assertTimeoutPreemptively(
                    PATIENCE, () -> assertThrows(RuntimeException.class, fillTheQueue));
            assertEquals(LifeCycle.State.CLOSED, member.division().getInfo().getLifeCycleState());
        }
    }

    @Test
    @Tag("long")
    void aLogWithoutHeapAsksForMemory() {
        try (TestCluster cluster = TestCluster.of(2).start(directory)) {
            Concord leader = cluster.awaitLeader();
            var division = (RaftServer.Division) field(consensus(leader), "raft", "division");
            var error = new OutOfMemoryError("imitated");
            division.getStateMachine().event().notifyLogFailed(error, null);
            String message =
                    assertThrows(ConcordException.class, () -> leader.store().delete("a"))
                            .getMessage();
            assertTrue(message.contains("Give the JVM more memory"), message);
        }
    }

    private static Object consensus(Concord member) {
        return field(member, "member", "engine", "mode", "part", "consensus");
    }

    private static LogAppender appender(TestCluster cluster) {
        Concord leader = cluster.awaitLeader();
        cluster.awaitApplied();
        var all = (Map<?, ?>) field(consensus(leader), "followers", "appenders");
        return (LogAppender) all.values().iterator().next();
    }

    private static void assertSends(LogAppender appender) {
        long before = (long) field(appender, "callId");
        assertTrue(
                Timing.await(PATIENCE, () -> (long) field(appender, "callId") > before + 3),
                "the heartbeats have ended");
    }
}
