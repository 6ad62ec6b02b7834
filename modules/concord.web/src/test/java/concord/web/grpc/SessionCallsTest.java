package concord.web.grpc;

import static concord.web.CallServer.put;
import static concord.web.CallServer.refused;
import static concord.web.CallServer.trailer;
import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.proto.v1.Condition;
import concord.proto.v1.GrantRequest;
import concord.proto.v1.KvGrpc;
import concord.proto.v1.LeaseGrpc;
import concord.proto.v1.OpenSessionRequest;
import concord.proto.v1.Operation;
import concord.proto.v1.PipelineRequest;
import concord.proto.v1.SessionGrpc;
import concord.proto.v1.TxnRequest;
import concord.web.CallServer;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.stub.MetadataUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Sessions as a client in another language uses them.
@Timeout(60)
class SessionCallsTest {

    private final CallServer server = new CallServer();
    private final SessionGrpc.SessionBlockingStub sessions =
            SessionGrpc.newBlockingStub(server.client());
    private final long session = sessions.open(OpenSessionRequest.getDefaultInstance()).getId();

    @AfterEach
    void close() {
        server.close();
    }

    private Channel with(String ticket) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("concord-ticket", Metadata.ASCII_STRING_MARSHALLER), ticket);
        return ClientInterceptors.intercept(
                server.client(), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private KvGrpc.KvBlockingStub kv(long number) {
        return KvGrpc.newBlockingStub(with(session + "/0/" + number));
    }

    @Test
    void aTicketIsAppliedOnceAndRefusedAfterAHigherOne() {
        assertEquals(1, kv(1).put(put("k", "1")).getRevision());
        assertEquals(1, kv(1).put(put("k", "1")).getRevision());
        assertEquals(2, kv(5).put(put("k", "5")).getRevision());

        Metadata trailers =
                refused(
                        Status.Code.UNAVAILABLE,
                        "CLUSTER_UNAVAILABLE",
                        "not the next",
                        () -> kv(3).put(put("k", "3")));

        assertEquals("null", trailer(trailers, "concord-session"));
        assertEquals(
                session,
                sessions.open(OpenSessionRequest.newBuilder().setPrevious(session).build())
                        .getId());
    }

    @Test
    void aLoneWriteWhoseConditionFailsIsRefusedUnlessItIsABulk() {
        var put = put("k", "1").toBuilder().setCondition(Condition.newBuilder().setPresent(true));
        var txn = TxnRequest.newBuilder().addSuccess(Operation.newBuilder().setPut(put));

        refused(
                Status.Code.FAILED_PRECONDITION,
                "CONDITION_FAILED",
                "condition",
                () -> kv(1).txn(txn.build()));

        assertEquals(0, kv(2).txn(txn.setBulk(true).build()).getRevision());
    }

    @Test
    void theTrailerTellsARecordedFailureAndAnUnknownSession() {
        var leased = put("k", "1").toBuilder().setLease(9).build();
        Metadata recorded =
                refused(Status.Code.NOT_FOUND, "NOT_FOUND", "no lease 9", () -> kv(1).put(leased));
        Metadata again =
                refused(
                        Status.Code.NOT_FOUND,
                        "NOT_FOUND",
                        "an earlier attempt",
                        () -> kv(1).put(leased));
        Metadata unknown =
                refused(
                        Status.Code.UNAVAILABLE,
                        "CLUSTER_UNAVAILABLE",
                        "session",
                        () -> KvGrpc.newBlockingStub(with("-1/0/1")).put(leased));

        assertEquals("recorded", trailer(recorded, "concord-session"));
        assertEquals("recorded", trailer(again, "concord-session"));
        assertEquals("unknown", trailer(unknown, "concord-session"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "1",
                "1/0",
                "1/0/",
                "/0/1",
                "a/0/1",
                "1/0/1/2",
                "1/-1/1",
                "1/0/0",
                "1/0/9223372036854775807"
            })
    void aMalformedTicketIsRefused(String ticket) {
        refused(
                Status.Code.INVALID_ARGUMENT,
                "INVALID_REQUEST",
                "",
                () -> KvGrpc.newBlockingStub(with(ticket)).put(put("k", "1")));

        assertEquals(1, kv(1).put(put("k", "1")).getRevision());
    }

    @Test
    void aTicketThatIsUsedForAnotherKindOfWriteFailsOnlyThatCall() {
        kv(1).put(put("k", "1"));
        var grant = GrantRequest.newBuilder().setTtlMillis(1_000).build();

        refused(
                Status.Code.INTERNAL,
                "INTERNAL",
                "",
                () -> LeaseGrpc.newBlockingStub(with(session + "/0/1")).grant(grant));

        assertEquals(2, kv(2).put(put("k", "2")).getRevision());
    }

    @Test
    void aPipelineNeedsATicket() {
        refused(
                Status.Code.INVALID_ARGUMENT,
                "INVALID_REQUEST",
                "open a session first",
                () -> sessions.pipeline(PipelineRequest.getDefaultInstance()).next());
    }
}
