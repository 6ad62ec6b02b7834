package concord.web.grpc;

import static concord.web.CallServer.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Range;
import concord.proto.v1.AcquireRequest;
import concord.proto.v1.AcquireResponse;
import concord.proto.v1.GetHolderRequest;
import concord.proto.v1.GetHolderResponse;
import concord.proto.v1.HeartbeatRequest;
import concord.proto.v1.HeartbeatResponse;
import concord.proto.v1.HoldsRequest;
import concord.proto.v1.LocksGrpc;
import concord.testkit.Await;
import concord.web.CallServer;
import io.grpc.Status;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Elections and partitions over gRPC.
@Timeout(120)
class LockCallsTest {

    private static final AcquireRequest CAMPAIGN =
            AcquireRequest.newBuilder()
                    .setElection("boss")
                    .setHolder("ann")
                    .setTtlMillis(3_600_000)
                    .build();

    private final CallServer server = new CallServer();
    private final LocksGrpc.LocksBlockingStub locks = LocksGrpc.newBlockingStub(server.client());

    @AfterEach
    void close() {
        server.close();
    }

    private Future<AcquireResponse> waitBehindLeader() {
        var waiting =
                LocksGrpc.newFutureStub(server.client())
                        .acquire(CAMPAIGN.toBuilder().setWaitMillis(300_000).build());
        awaitQueue(2);
        return waiting;
    }

    private void awaitQueue(int length) {
        Await.until(
                length + " keys",
                () -> server.concord().store().count(Range.prefix("elections/")) == length);
    }

    private GetHolderResponse leader() {
        return locks.getHolder(GetHolderRequest.newBuilder().setElection("boss").build());
    }

    @Test
    void theNextCandidateLeadsWhenTheFirstReleases() throws Exception {
        assertFalse(leader().getHeld());
        AcquireResponse first = locks.acquire(CAMPAIGN);
        var holds = HoldsRequest.newBuilder().addHolds(first.getHold()).build();
        refused(
                Status.Code.FAILED_PRECONDITION,
                "CONDITION_FAILED",
                "another caller holds",
                () -> locks.acquire(CAMPAIGN));
        Future<AcquireResponse> next = waitBehindLeader();

        assertEquals(
                GetHolderResponse.newBuilder()
                        .setHeld(true)
                        .setHolder("ann")
                        .setToken(first.getToken())
                        .setWaiters(1)
                        .build(),
                leader());
        assertEquals(3_564_000, locks.renew(holds).getValidForMillis());
        assertEquals(List.of(first.getHold()), locks.release(holds).getReleasedList());
        assertEquals(next.get().getToken(), leader().getToken());
        assertEquals(List.of(first.getHold()), locks.renew(holds).getLostList());
    }

    @Test
    void aCancelledCallLeavesTheQueue() {
        locks.acquire(CAMPAIGN);

        waitBehindLeader().cancel(true);

        awaitQueue(1);
    }

    @Test
    void aServerThatStopsSendsItsWaitersElsewhere() {
        locks.acquire(CAMPAIGN);
        Future<AcquireResponse> waiting = waitBehindLeader();

        server.endpoint().close();

        var failure = assertThrows(ExecutionException.class, waiting::get);
        assertEquals(Status.Code.UNAVAILABLE, Status.fromThrowable(failure).getCode());
    }

    @Test
    @Tag("long")
    void aHeartbeatTakesAndReleasesPartitions() {
        HeartbeatRequest beat =
                HeartbeatRequest.newBuilder()
                        .setGroup("relay")
                        .setCount(2)
                        .setTtlMillis(100_000)
                        .setId(new UUID(0, 1).toString())
                        .build();
        HeartbeatResponse first = locks.heartbeat(beat);

        HeartbeatResponse leaving =
                locks.heartbeat(
                        beat.toBuilder().setLeaving(true).addReleased(first.getOwn(0)).build());

        assertEquals(99_000, first.getValidForMillis());
        assertEquals(List.of(first.getOwn(1)), leaving.getGiveUpList());
        refused(
                Status.Code.FAILED_PRECONDITION,
                "CONDITION_FAILED",
                "has 2 partitions",
                () -> locks.heartbeat(beat.toBuilder().setCount(3).build()));
        refused(
                Status.Code.INVALID_ARGUMENT,
                "INVALID_REQUEST",
                "at least one second",
                () -> locks.heartbeat(beat.toBuilder().setTtlMillis(10).build()));
    }
}
