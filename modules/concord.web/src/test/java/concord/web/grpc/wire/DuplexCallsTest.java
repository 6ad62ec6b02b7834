package concord.web.grpc.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.proto.v1.KeepAliveRequest;
import concord.proto.v1.KeepAliveResponse;
import concord.proto.v1.LeaseGrpc;
import concord.testkit.Await;
import concord.web.CallServer;
import concord.web.grpc.frame.Frame;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A duplex call is released however it ends.
@Timeout(120)
class DuplexCallsTest {

    private static final String PATH = "/concord.v1.Lease/KeepAlive";
    private static final byte[] REQUEST = FrameClient.framed(new byte[0]);

    private final AtomicInteger serving = new AtomicInteger();
    private volatile boolean endsWithTheRequests;
    private volatile int shortWaits;

    private final Method.Duplex<KeepAliveRequest, KeepAliveResponse> echo =
            (_, requests, answers) -> {
                serving.incrementAndGet();
                try {
                    while (!(endsWithTheRequests && requests.isFinished())) {
                        requests.await(Duration.ofDays(1));
                        for (int i = 0; i < shortWaits; i++) {
                            requests.await(Duration.ofMillis(1));
                        }
                        requests.drain()
                                .forEach(_ ->
                                        answers.accept(KeepAliveResponse.getDefaultInstance()));
                    }
                } finally {
                    serving.decrementAndGet();
                }
            };

    @AutoClose
    private final CallServer server =
            new CallServer(
                    List.of(
                            new Method<>(
                                    LeaseGrpc.getKeepAliveMethod(),
                                    echo,
                                    Method.StallLimit.ENDLESS)));

    private FrameClient connect() throws IOException {
        return new FrameClient(server.endpoint().address());
    }

    private static void exchange(FrameClient client, int stream, int flags) throws IOException {
        client.call(stream, PATH);
        client.send(FrameClient.DATA, flags, stream, REQUEST);
        client.next(FrameClient.DATA);
    }

    private void awaitRelease() {
        Await.until(
                "the calls are released",
                () ->
                        serving.get() == 0
                                && server.endpoint().calls() == 0
                                && server.endpoint().heldBytes() == 0);
    }

    @Test
    void byItsHandler() throws IOException {
        assertEndedByHandler();
    }

    private void assertEndedByHandler() throws IOException {
        endsWithTheRequests = true;
        try (FrameClient client = connect()) {
            exchange(client, 1, FrameClient.END_STREAM);
            assertEquals("0", client.trailers(1).get("grpc-status"));
            awaitRelease();
        }
    }

    @Test
    void byAHandlerWhoseShortWaitsFollowALongOne() throws IOException {
        shortWaits = 5;
        assertEndedByHandler();
    }

    @Test
    void byAMalformedRequest() throws IOException {
        try (FrameClient client = connect()) {
            exchange(client, 1, 0);
            client.data(1, FrameClient.framed(new byte[] {-1}));
            assertEquals("3", client.trailers(1).get("grpc-status"));
            awaitRelease();
        }
    }

    @Test
    void byAResetBeforeOrAfterTheLastRequest() throws IOException {
        byte[] cancel = {0, 0, 0, 8};
        try (FrameClient client = connect()) {
            exchange(client, 1, 0);
            exchange(client, 3, FrameClient.END_STREAM);
            client.send(FrameClient.RST_STREAM, 0, 1, cancel);
            client.send(FrameClient.RST_STREAM, 0, 3, cancel);
            awaitRelease();
        }
    }

    @Test
    void butNotByAClientsGoaway() throws IOException {
        endsWithTheRequests = true;
        try (FrameClient client = connect()) {
            exchange(client, 1, 0);
            client.send(FrameClient.GOAWAY, 0, 0, new byte[8]);
            client.data(1, REQUEST);
            assertEquals("0", client.trailers(1).get("grpc-status"));
        }
    }

    /// A response that is complete here may still be on its way, and a close would discard it.
    @Test
    void norDoesThatGoawayCloseTheConnectionAfterTheLastResponse() throws IOException {
        endsWithTheRequests = true;
        try (FrameClient client = connect()) {
            exchange(client, 1, FrameClient.END_STREAM);
            client.trailers(1);
            client.send(FrameClient.GOAWAY, 0, 0, new byte[8]);
            byte[] payload = {1, 2, 3, 4, 5, 6, 7, 8};
            client.send(Frame.PING, 0, 0, payload);
            assertArrayEquals(payload, client.next(Frame.PING).payload);
        }
    }

    @Test
    void byALostConnection() throws IOException {
        try (FrameClient client = connect()) {
            exchange(client, 1, 0);
            exchange(client, 3, FrameClient.END_STREAM);
            assertEquals(2, serving.get());
        }
        awaitRelease();
    }
}
