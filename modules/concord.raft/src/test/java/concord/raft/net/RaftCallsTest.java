package concord.raft.net;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Settings;
import concord.core.value.DiskReserve;
import concord.raft.peer.PeerService;
import concord.raft.wire.PeerCall;
import concord.raft.wire.RaftOpening;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Test;

/// A stand-in for Ratis holds each request.
class RaftCallsTest {

    private final Semaphore arrived = new Semaphore(0);
    private final Semaphore mayReturn = new Semaphore(0);
    private final RaftCalls calls =
            new RaftCalls(
                    (_, it) -> Optional.of("a copy").filter(_ -> it.from().equals("copy")),
                    new AppendReceiver(() -> -1, _ -> {}, Runnable::run, () -> {}),
                    new SnapshotReceiver(Path.of("unused"), DiskReserve.of(Settings.defaults())),
                    () -> {});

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
        var opening = new RaftOpening(candidate, "", "n1", new byte[0]);
        calls.open(PeerCall.VOTE, opening, StandIn.of(PeerService.Caller.class, _ -> "ignored"))
                .receive(new byte[0]);
    }

    @Test
    void requestsReachRatisOneAtATime() throws InterruptedException {
        try {
            Thread.ofPlatform().start(() -> assertDoesNotThrow(() -> requestVote("n2")));
            assertTrue(arrived.tryAcquire(20, SECONDS));
            assertTrue(calls.progress().isPending());

            Thread.ofPlatform().start(() -> assertDoesNotThrow(() -> requestVote("n3")));
            assertFalse(arrived.tryAcquire(500, MILLISECONDS), "overtook the first request");

            mayReturn.release();
            assertTrue(arrived.tryAcquire(20, SECONDS));
        } finally {
            mayReturn.release(2);
        }
    }

    @Test
    void aRefusedStreamNeverReachesRatis() {
        mayReturn.release();
        assertEquals(
                "a copy", assertThrows(IOException.class, () -> requestVote("copy")).getMessage());
        assertEquals(0, arrived.availablePermits());
    }
}
