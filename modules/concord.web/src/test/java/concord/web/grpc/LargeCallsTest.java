package concord.web.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Lifetime;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.proto.v1.GetRequest;
import concord.proto.v1.InfoRequest;
import concord.proto.v1.KvGrpc;
import concord.testkit.Await;
import concord.web.CallServer;
import concord.web.HttpEndpointProvider;
import concord.web.grpc.wire.FrameClient;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Responses over gRPC of which two fit `limits.requests-max-bytes`.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class LargeCallsTest {

    private static final int LARGE = 15 << 20;
    private static final short INITIAL_WINDOW_SIZE = 4;
    private static final GetRequest GET =
            GetRequest.newBuilder().setKey(CallServer.bytes("large")).build();

    private final CallServer server =
            new CallServer(
                    Settings.builder()
                            .set(HttpEndpointProvider.REQUESTS_MAX_BYTES, 17L << 20)
                            .build());
    private final ManagedChannel channel =
            CallServer.builder(server.endpoint().address())
                    .usePlaintext()
                    .maxInboundMessageSize(2 * LARGE)
                    .build();

    @BeforeEach
    void fill() {
        server.concord().store().put("large", Value.raw(new byte[LARGE]));
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        server.close();
    }

    /// A client that stalls when its window is used up, or else its socket.
    private FrameClient stalled(int window) throws IOException {
        return stalled(window, "Kv/Get", GET.toByteArray(), LARGE);
    }

    private FrameClient stalled(int window, String method, byte[] request, long held)
            throws IOException {
        long before = server.endpoint().heldBytes();
        FrameClient client = new FrameClient(server.endpoint().address());
        client.send(
                FrameClient.SETTINGS,
                0,
                0,
                ByteBuffer.allocate(6).putShort(INITIAL_WINDOW_SIZE).putInt(window).array());
        client.send(FrameClient.WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(window).array());
        client.call(1, "/concord.v1." + method);
        client.data(1, FrameClient.framed(request));
        Await.until("it is held", () -> server.endpoint().heldBytes() >= before + held);
        return client;
    }

    private void assertManyAreServed() throws Exception {
        List<Future<concord.proto.v1.GetResponse>> reads = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            reads.add(KvGrpc.newFutureStub(channel).get(GET));
        }
        KvGrpc.newBlockingStub(channel).put(CallServer.put("small", "1"));
        for (var read : reads) {
            assertEquals(LARGE, read.get().getEntry().getValue().getRaw().size());
        }
    }

    @Test
    void theKeysOfALeaseTakeRoom() throws Exception {
        Store store = server.concord().store();
        long id = store.leases().grant(Duration.ofHours(1)).id();
        for (int i = 0; i < 1000; i++) {
            store.put("k".repeat(1000) + i, Value.of(i), Lifetime.lease(id));
        }
        byte[] request = InfoRequest.newBuilder().setId(id).build().toByteArray();
        stalled(1 << 10, "Lease/Info", request, 1_000_000).close();
        Await.until("the room is free", () -> server.endpoint().heldBytes() == 0);
    }

    @Test
    void waitForRoomAndTakeItFromClientsThatHaveStoppedReading() throws Exception {
        try (FrameClient _ = stalled(1 << 30);
                FrameClient _ = stalled(1 << 10)) {
            assertManyAreServed();
            Await.until("the stalled calls have ended", () -> server.endpoint().calls() <= 1);
        }
        Await.until("the room is free", () -> server.endpoint().heldBytes() == 0);
    }
}
