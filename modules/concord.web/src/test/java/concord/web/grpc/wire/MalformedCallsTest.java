package concord.web.grpc.wire;

import static concord.web.grpc.wire.FrameClient.DATA;
import static concord.web.grpc.wire.FrameClient.END_STREAM;
import static concord.web.grpc.wire.FrameClient.HEADERS;
import static concord.web.grpc.wire.FrameClient.RST_STREAM;
import static concord.web.grpc.wire.FrameClient.WINDOW_UPDATE;
import static concord.web.grpc.wire.FrameClient.framed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.proto.v1.StatusRequest;
import concord.testkit.Await;
import concord.web.CallServer;
import io.grpc.Status;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Malformed calls end with the right status and do not affect other calls.
@Timeout(60)
class MalformedCallsTest {

    private static final String STATUS = "/concord.v1.Cluster/Status";
    private static final String PUT = "/concord.v1.Kv/Put";
    private static final String KEEP_ALIVE = "/concord.v1.Lease/KeepAlive";
    private static final byte[] EMPTY = framed(StatusRequest.getDefaultInstance().toByteArray());

    private final CallServer server = new CallServer();
    private final FrameClient client;
    private int stream = 1;

    MalformedCallsTest() throws IOException {
        client = new FrameClient(server.endpoint().address());
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        Await.until("all calls are gone", () -> server.endpoint().calls() == 0);
        Await.until("nothing is held", () -> server.endpoint().heldBytes() == 0);
        server.close();
    }

    private void isRefused(Status.Code status, String message) throws IOException {
        Map<String, String> trailers = client.trailers(stream);
        assertEquals(
                Integer.toString(status.value()), trailers.get("grpc-status"), trailers::toString);
        String told = trailers.getOrDefault("grpc-message", "");
        assertTrue(told.contains(message), told);
        goesOn();
    }

    /// Asserts that the connection still works.
    private void goesOn() throws IOException {
        stream += 2;
        client.call(stream, STATUS);
        client.send(DATA, END_STREAM, stream, EMPTY);
        assertEquals("0", client.trailers(stream).get("grpc-status"));
        stream += 2;
    }

    @Test
    void messagesMayBeCutAnywhere() throws IOException {
        client.call(stream, STATUS);
        for (byte it : EMPTY) {
            client.send(DATA, 0, stream, it);
        }
        client.send(DATA, END_STREAM, stream);
        isRefused(Status.Code.OK, "");
    }

    @Test
    void aMethodThatIsNotThere() throws IOException {
        client.call(stream, "/concord.v1.Kv/Nothing");
        isRefused(Status.Code.UNIMPLEMENTED, "unknown method /concord.v1.Kv/Nothing");
        client.call(stream, "/");
        isRefused(Status.Code.UNIMPLEMENTED, "unknown method /");
    }

    @Test
    void dataSentAfterAnEarlyRefusalIsIgnored() throws IOException {
        client.call(stream, "/concord.v1.Kv/Nothing");
        client.trailers(stream);
        FrameClient.Frame reset = client.next(RST_STREAM);
        assertEquals(stream, reset.stream);
        assertEquals(0, ByteBuffer.wrap(reset.payload).getInt(), "no error: nobody reads the rest");
        client.send(DATA, 0, stream, new byte[10_000]);
        client.send(DATA, END_STREAM, stream, new byte[10_000]);
        goesOn();
    }

    @Test
    void aMalformedMessageIsRefused() throws IOException {
        client.call(stream, PUT);
        client.send(DATA, END_STREAM, stream, framed(new byte[] {-1, -1, -1, -1}));
        isRefused(Status.Code.INVALID_ARGUMENT, "malformed request message for concord.v1.Kv/Put");
    }

    @Test
    void aMessageThatEndsTooEarly() throws IOException {
        client.call(stream, PUT);
        client.send(
                DATA,
                END_STREAM,
                stream,
                (byte) 0,
                (byte) 0,
                (byte) 0,
                (byte) 0,
                (byte) 9,
                (byte) 1);
        isRefused(Status.Code.INVALID_ARGUMENT, "ends in the middle of a message");
        client.call(stream, PUT);
        client.send(DATA, END_STREAM, stream, (byte) 0, (byte) 0);
        isRefused(Status.Code.INVALID_ARGUMENT, "ends in the middle of a message");
    }

    @Test
    void noMessageOrTwo() throws IOException {
        client.call(stream, STATUS);
        client.send(DATA, END_STREAM, stream);
        isRefused(Status.Code.INVALID_ARGUMENT, "the request has no message");
        client.call(stream, STATUS);
        client.send(DATA, 0, stream, EMPTY);
        client.send(DATA, END_STREAM, stream, EMPTY);
        isRefused(Status.Code.INVALID_ARGUMENT, "more than one message");
    }

    @Test
    void aMessageThatIsLongerThanAnyMayBe() throws IOException {
        client.call(stream, PUT);
        client.send(DATA, 0, stream, (byte) 0, (byte) -1, (byte) -1, (byte) -1, (byte) -1);
        isRefused(Status.Code.INVALID_ARGUMENT, "a message has 4294967295 bytes");
    }

    @Test
    void compression() throws IOException {
        client.call(stream, STATUS, "grpc-encoding", "snappy");
        isRefused(Status.Code.UNIMPLEMENTED, "grpc-encoding is 'snappy'");
        client.call(stream, STATUS, "grpc-encoding", "gzip");
        client.send(DATA, END_STREAM, stream, (byte) 1, (byte) 0, (byte) 0, (byte) 0, (byte) 0);
        isRefused(Status.Code.INVALID_ARGUMENT, "is not valid gzip");
        client.call(stream, STATUS);
        client.send(DATA, END_STREAM, stream, (byte) 1, (byte) 0, (byte) 0, (byte) 0, (byte) 0);
        isRefused(Status.Code.INTERNAL, "a message is compressed");
    }

    @Test
    void headersThatAreNotAsTheyShouldBe() throws IOException {
        client.call(stream, STATUS, "grpc-timeout", "5 seconds");
        isRefused(Status.Code.INVALID_ARGUMENT, "grpc-timeout is '5 seconds'");
        client.call(stream, STATUS, "content-type", "application/grpc+json");
        isRefused(Status.Code.UNIMPLEMENTED, "application/grpc+json");
    }

    @Test
    void aDeadlineThatHasPassed() throws IOException {
        client.call(stream, STATUS, "grpc-timeout", "1n");
        client.send(DATA, END_STREAM, stream, EMPTY);
        isRefused(Status.Code.DEADLINE_EXCEEDED, "the deadline was exceeded");
    }

    @Test
    void aStreamWhoseClientSaysNothingEndsWithItsDeadline() throws IOException {
        client.call(stream, KEEP_ALIVE, "grpc-timeout", "200m");
        isRefused(Status.Code.DEADLINE_EXCEEDED, "the deadline was exceeded");
    }

    @Test
    void resetsAndSilence() throws IOException {
        client.call(stream, PUT);
        client.send(RST_STREAM, 0, stream, (byte) 0, (byte) 0, (byte) 0, (byte) 8);
        goesOn();
        client.call(stream, KEEP_ALIVE);
        client.send(DATA, 0, stream, (byte) 0, (byte) 0);
        goesOn();
        // closed in the middle: see close()
    }

    /// As every client does whose cancel crosses an answer.
    @Test
    void resetsOfFinishedCallsEndNoOtherCall() throws IOException {
        client.call(stream, STATUS);
        client.send(DATA, END_STREAM, stream, EMPTY);
        client.trailers(stream);
        int over = stream;
        stream += 2;
        client.call(stream, KEEP_ALIVE);
        for (int i = 0; i < 3; i++) {
            client.send(RST_STREAM, 0, over, (byte) 0, (byte) 0, (byte) 0, (byte) 8);
        }
        goesOn();
    }

    /// As clients of Netty do when a call is cancelled before its message is on the wire.
    @Test
    void theRestOfACallBehindItsReset() throws IOException {
        client.call(stream, PUT);
        client.send(RST_STREAM, 0, stream, (byte) 0, (byte) 0, (byte) 0, (byte) 8);
        client.send(DATA, END_STREAM, stream, EMPTY);
        ByteBuffer room = ByteBuffer.wrap(client.next(WINDOW_UPDATE).payload);
        while (room.getInt() != EMPTY.length) { // of the window, which it has taken from all calls
            room = ByteBuffer.wrap(client.next(WINDOW_UPDATE).payload);
        }
        goesOn();
    }

    @Test
    void aRequestThatIsNotGrpcIsServedAsHttp() throws IOException {
        client.call(stream, STATUS, "content-type", "text/plain");
        client.send(DATA, END_STREAM, stream);
        assertEquals(stream, client.next(HEADERS).stream);
        goesOn();
    }
}
