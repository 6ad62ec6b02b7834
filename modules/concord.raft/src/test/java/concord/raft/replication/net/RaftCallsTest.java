package concord.raft.replication.net;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Settings;
import concord.core.value.DiskReserve;
import concord.raft.health.Progress;
import concord.raft.peer.PeerService;
import concord.raft.replication.server.ScriptedFollower;
import concord.raft.wire.Append;
import concord.raft.wire.PeerCall;
import concord.raft.wire.RaftOpening;
import concord.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.DirectLog;
import org.apache.ratis.server.impl.ElectionTimer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A stand-in for Ratis holds each request.
class RaftCallsTest {

    private final Semaphore arrived = new Semaphore(0);
    private final Semaphore mayReturn = new Semaphore(0);
    private final AtomicInteger wakeUps = new AtomicInteger();
    private final RaftCalls calls =
            new RaftCalls(
                    (_, it, _) -> Optional.of("a copy").filter(_ -> it.from().equals("copy")),
                    new AppendReceiver(() -> -1, _ -> {}, Runnable::run, () -> {}, () -> {}),
                    new SnapshotReceiver(
                            Path.of("unused"),
                            DiskReserve.of(Settings.defaults()),
                            () -> -1,
                            _ -> {},
                            () -> {}),
                    wakeUps::incrementAndGet);

    RaftCallsTest() {
        calls.serve(
                StandIn.of(
                        RaftServer.class,
                        _ -> {
                            arrived.release();
                            mayReturn.acquireUninterruptibly();
                            return RequestVoteReplyProto.getDefaultInstance();
                        }));
    }

    private void requestVote(String candidate) throws IOException {
        open(candidate).receive(new byte[0]);
    }

    private PeerService.Receiver open(String candidate) {
        var opening = new RaftOpening(candidate, "", "n1", new byte[0]);
        return calls.open(
                PeerCall.VOTE, opening, StandIn.of(PeerService.Caller.class, _ -> "ignored"));
    }

    @Test
    void requestsReachRatisOneAtATime() throws InterruptedException {
        try {
            Thread.ofPlatform().start(() -> assertDoesNotThrow(() -> requestVote("n2")));
            assertTrue(arrived.tryAcquire(20, SECONDS));
            assertTrue(calls.progress().isPending());

            Thread second =
                    Thread.ofPlatform().start(() -> assertDoesNotThrow(() -> requestVote("n3")));
            Await.until("the second request waits", () -> LockSupport.getBlocker(second) != null);
            assertEquals(0, arrived.availablePermits(), "overtook the first request");

            mayReturn.release();
            assertTrue(arrived.tryAcquire(20, SECONDS));
        } finally {
            mayReturn.release(2);
        }
    }

    /// The member could otherwise become leader, and lose its entries to the end of a slow append.
    @Test
    void aHeldTimerIsReplacedOnlyBetweenRequests(@TempDir Path directory) throws Exception {
        try (var follower = new ScriptedFollower(directory)) {
            follower.append(1, null, ScriptedFollower.entry(1, 0, "a", "b"));
            RaftServer.Division member = follower.division();
            Thread request =
                    Thread.ofPlatform().start(() -> assertDoesNotThrow(() -> requestVote("n2")));
            try {
                assertTrue(arrived.tryAcquire(20, SECONDS));
                assertTrue(DirectLog.deferElection(member).isPresent());
                calls.repairTimer(member);
                assertTrue(ElectionTimer.isStopped(member));
            } finally {
                mayReturn.release();
            }
            request.join();
            calls.repairTimer(member);
            assertFalse(ElectionTimer.isStopped(member));
        }
    }

    @Test
    void aHeldTimerStaysUntilAnAppendIsSynced(@TempDir Path directory) throws IOException {
        try (var follower = new ScriptedFollower(directory)) {
            follower.append(1, null, ScriptedFollower.entry(1, 0, "a", "b"));
            RaftServer.Division member = follower.division();
            var synced = new CompletableFuture<AppendEntriesReplyProto>();
            calls.serve(
                    StandIn.of(RaftServer.class, it -> it.equals("getDivision") ? member : synced));
            var opening = new RaftOpening("b", UUID.randomUUID().toString(), "a", new byte[0]);
            calls.open(PeerCall.APPEND, opening, StandIn.of(PeerService.Caller.class, _ -> null))
                    .receive(new Append(2, 0, false, -1, null, List.of()).encoded());
            assertTrue(DirectLog.deferElection(member).isPresent());
            calls.repairTimer(member);
            assertTrue(ElectionTimer.isStopped(member));

            synced.completeExceptionally(new OutOfMemoryError("imitated"));
            calls.repairTimer(member);
            assertFalse(ElectionTimer.isStopped(member));
        }
    }

    @Test
    void aRefusedStreamNeverReachesRatis() {
        mayReturn.release();
        assertEquals(
                "a copy", assertThrows(IOException.class, () -> requestVote("copy")).getMessage());
        assertEquals(0, arrived.availablePermits());
    }

    /// The watchdog would take a busy member for a stuck one, or sleep through a stuck one.
    @Test
    void theWatchdogLearnsOfEachRequestOfAnAdmittedStream() throws IOException {
        mayReturn.release();
        PeerService.Receiver stream = open("n2");
        assertFalse(stream.tryReceiveInline(new byte[0]));
        assertEquals(new Progress(0, false), calls.progress());
        stream.receive(new byte[0]);
        assertEquals(new Progress(1, false), calls.progress());
        assertEquals(1, wakeUps.get());
        assertFalse(stream.tryReceiveInline(new byte[0]));
        assertEquals(new Progress(2, false), calls.progress());
    }
}
