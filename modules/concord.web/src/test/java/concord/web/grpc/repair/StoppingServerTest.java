package concord.web.grpc.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationKind;
import concord.core.spi.OperationObserver;
import concord.core.spi.Surroundings;
import concord.proto.v1.Condition;
import concord.proto.v1.KvGrpc;
import concord.proto.v1.PutRequest;
import concord.testkit.Await;
import concord.web.CallServer;
import concord.web.HttpEndpoint;
import concord.web.HttpEndpointProvider;
import concord.web.grpc.GrpcServices;
import concord.web.grpc.wire.FrameClient;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A stopping server responds to every request it may have executed, and identifies the unprocessed
/// ones so that clients can retry them.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StoppingServerTest {

    private static final String PUT = "/concord.v1.Kv/Put";
    private static final int NO_ERROR = 0;
    private static final int PROTOCOL_ERROR = 1;

    /// Lets puts commit, but holds back their responses.
    private static final class Holding implements Observer, OperationObserver {

        private final CountDownLatch written = new CountDownLatch(1);
        private final CountDownLatch answered = new CountDownLatch(1);

        @Override
        public void on(Event event) {
            // irrelevant to this test
        }

        @Override
        public Optional<OperationObserver> operations() {
            return Optional.of(this);
        }

        @Override
        public boolean hears(OperationKind kind) {
            return kind == OperationKind.KV_PUT;
        }

        @Override
        public Observation begin(OperationCall call) {
            return _ -> {
                written.countDown();
                try {
                    answered.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            };
        }
    }

    private final Holding puts = new Holding();
    private final Concord concord =
            Concord.inMemory(
                    Settings.builder().set(HttpEndpointProvider.PORT, 0).build(),
                    List.of(puts),
                    Surroundings.REAL);
    private final HttpEndpoint endpoint = HttpEndpoint.start(concord.settings(), concord);

    @AfterEach
    void stop() {
        puts.answered.countDown();
        endpoint.close();
        concord.close();
    }

    private static void assertGone(int lastStream, int code, FrameClient client)
            throws IOException {
        ByteBuffer payload = ByteBuffer.wrap(client.next(FrameClient.GOAWAY).payload);
        assertEquals(lastStream, payload.getInt(), "the last stream that counts");
        assertEquals(code, payload.getInt(), "why");
    }

    private static PutRequest absent(String key) {
        return CallServer.put(key, "1").toBuilder()
                .setCondition(Condition.newBuilder().setPresent(false))
                .build();
    }

    @Test
    void saysWhichCallsCountAndAnswersThem() throws Exception {
        try (FrameClient client = new FrameClient(endpoint.address())) {
            client.call(1, "/concord.v1.Cluster/Status");
            client.data(1, FrameClient.framed(new byte[0]));
            assertEquals("0", client.trailers(1).get("grpc-status"));
            client.call(3, PUT);
            client.data(3, FrameClient.framed(absent("a").toByteArray()));
            puts.written.await();

            CompletableFuture<Void> stopped = CompletableFuture.runAsync(endpoint::close);
            assertGone(3, NO_ERROR, client);
            client.call(5, PUT);
            client.data(5, FrameClient.framed(absent("b").toByteArray()));
            puts.answered.countDown();

            assertEquals("0", client.trailers(3).get("grpc-status"));
            assertThrows(IOException.class, () -> client.trailers(5)); // reset, or at the end
            stopped.join();
            assertEquals(1, concord.status().revision(), "the late one was not carried out");
        }
    }

    @Test
    void notifiesIdleClients() throws Exception {
        try (FrameClient client = new FrameClient(endpoint.address())) {
            client.next(FrameClient.SETTINGS);
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(endpoint::close);
            assertGone(0, NO_ERROR, client);
            stopped.join();
        }
    }

    @Test
    void endsWatchesAsAnswersEnd() throws Exception {
        var headers = new IndexedHeaders();
        headers.field(":method", "GET");
        headers.field(":scheme", "http");
        headers.field(":authority", "localhost");
        headers.field(":path", "/api/v1/watch?key=a");
        try (FrameClient client = new FrameClient(endpoint.address())) {
            client.send(FrameClient.HEADERS, FrameClient.END_STREAM | 4, 1, headers.block());
            client.next(FrameClient.DATA);
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(endpoint::close);
            FrameClient.Frame last = client.next(FrameClient.DATA);
            while (last.flags != FrameClient.END_STREAM) {
                last = client.next(FrameClient.DATA);
            }
            stopped.join();
        }
    }

    /// Repeated, because the error can overtake the thread that has sent the response.
    @Test
    @Tag("long")
    void saysItOfAConnectionThatIsEndedForAnErrorToo() throws Exception {
        for (int connection = 0; connection < 200; connection++) {
            try (FrameClient client = new FrameClient(endpoint.address())) {
                client.call(1, "/concord.v1.Cluster/Status");
                client.data(1, FrameClient.framed(new byte[0]));
                client.trailers(1);
                client.send(FrameClient.DATA, 0, 3, (byte) 1); // of a stream that has not begun
                assertGone(1, PROTOCOL_ERROR, client);
            }
        }
    }

    @Test
    void saysItOfAConnectionThatIsIdle() throws Exception {
        var soon = Duration.ofMillis(100);
        HttpEndpoint impatient =
                HttpEndpoint.start(
                        concord.settings(),
                        List.of(),
                        GrpcServices.methods(concord),
                        concord.spi().requests(),
                        new HttpEndpoint.Timeouts(soon, soon, soon, Duration.ofMillis(10)));
        try (FrameClient client = new FrameClient(impatient.address())) {
            client.call(1, "/concord.v1.Cluster/Status");
            client.data(1, FrameClient.framed(new byte[0]));
            client.trailers(1);
            assertGone(1, NO_ERROR, client);
        } finally {
            impatient.close();
        }
    }

    /// Uses the library's own retry rules.
    @Test
    void letsNoClientRepeatAWriteThatWasCarriedOut() throws Exception {
        ManagedChannel channel = CallServer.builder(endpoint.address()).usePlaintext().build();
        KvGrpc.KvFutureStub kv = KvGrpc.newFutureStub(channel);
        try {
            var first = kv.put(absent("first"));
            puts.written.await();
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(endpoint::close);
            HttpEndpoint next = again();
            try {
                var second = kv.withWaitForReady().put(absent("second"));
                puts.answered.countDown();
                assertEquals(1, first.get().getRevision());
                assertEquals(2, second.get().getRevision());
                stopped.join();
            } finally {
                next.close();
            }
        } finally {
            channel.shutdownNow();
        }
    }

    /// The server that comes after this one, as soon as its port is free.
    private HttpEndpoint again() {
        Settings settings =
                concord.settings().toBuilder()
                        .set(HttpEndpointProvider.PORT, URI.create(endpoint.address()).getPort())
                        .build();
        var next = new CompletableFuture<HttpEndpoint>();
        Await.until(
                "the port is free",
                () -> {
                    try {
                        return next.complete(HttpEndpoint.start(settings, concord));
                    } catch (ConcordException.OpenFailed e) {
                        return false;
                    }
                });
        return next.join();
    }
}
