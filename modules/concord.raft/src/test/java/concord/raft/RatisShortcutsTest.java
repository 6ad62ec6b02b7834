package concord.raft;

import static concord.raft.Hidden.field;
import static concord.raft.message.Capabilities.OLDEST_PEER_FORMAT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// The edits of Ratis that save work (ADR 16) do save it.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("long")
class RatisShortcutsTest {

    private Engines members;
    private RaftServer.Division leader;

    @BeforeAll
    void open(@TempDir Path directory) {
        members =
                new Engines(
                        directory,
                        2,
                        Map.of(
                                "n1",
                                Map.of("raft.election-timeout", "2s"),
                                "n2",
                                Map.of("raft.election-timeout", "30s")));
        members.open(Map.of("n1", OLDEST_PEER_FORMAT, "n2", OLDEST_PEER_FORMAT));
        members.of("n1").cluster().transfer("n1");
        leader =
                (RaftServer.Division)
                        field(members.of("n1"), "mode", "part", "consensus", "raft", "division");

        write();
    }

    @AfterAll
    void close() {
        members.close();
    }

    private void write() {
        members.add("n1", OLDEST_PEER_FORMAT, 100);
    }

    @Test
    void positionsAreNotInterned() {
        assertNotSame(TermIndex.valueOf(1, 1), TermIndex.valueOf(1, 1));
    }

    @Test
    void anEntryLeavesNoReplyOrTransaction() {
        write();
        assertEquals(0, leader.getRetryCache().getStatistics().size());
        assertEquals(Map.of(), field(leader, "transactionManager", "contexts"));
    }

    @Test
    void noServerIsRegisteredAsABean() throws MalformedObjectNameException {
        var beans = ManagementFactory.getPlatformMBeanServer();
        assertEquals(Set.of(), beans.queryNames(new ObjectName("Ratis:*"), null));
    }

    @Test
    void theApplyingThreadSleepsBetweenCommits() throws InterruptedException {
        Object updater = ((Supplier<?>) field(leader, "state", "stateMachineUpdater")).get();
        Thread applying = (Thread) field(updater, "updater");
        var threads = ManagementFactory.getThreadMXBean();
        long begun = System.nanoTime();
        long before = threads.getThreadInfo(applying.threadId()).getWaitedCount();
        Thread.sleep(1_000);
        long waits = threads.getThreadInfo(applying.threadId()).getWaitedCount() - before;
        assertTrue(waits <= 3 + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun));
    }

    @Test
    void noThreadWatchesForPauses() {
        assertFalse(
                Thread.getAllStackTraces().keySet().stream()
                        .anyMatch(it -> it.getName().contains("JvmPauseMonitor")));
    }

    /// Only when the leader's own sync is the last is the event thread needed.
    @Test
    void theNetworkThreadCommits() throws ReflectiveOperationException {
        Object role =
                Objects.requireNonNull(
                        ((AtomicReference<?>) field(leader, "role", "leaderState")).get());
        Object event = field(role, "updateCommitEvent");
        Runnable commit = (Runnable) field(event, "handler");
        AtomicInteger events = new AtomicInteger();
        Runnable counted =
                () -> {
                    events.incrementAndGet();
                    commit.run();
                };
        Hidden.declared(event, "handler").set(event, counted);
        IntStream.range(0, 100).forEach(_ -> write());
        assertTrue(events.get() < 90, events::toString);
    }
}
