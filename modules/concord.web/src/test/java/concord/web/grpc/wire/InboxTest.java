package concord.web.grpc.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.CodedOutputStream;
import concord.proto.v1.KeepAliveRequest;
import concord.proto.v1.KeepAliveResponse;
import concord.proto.v1.LeaseGrpc;
import concord.testkit.Await;
import concord.web.CallServer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A duplex call whose handler does not keep up with its requests.
@Timeout(120)
class InboxTest {

    private static final int MAX_BYTES = 4 << 20;

    /// What one request counts, with 32 bytes of overhead.
    private static final int REQUEST_BYTES = 16 << 10;

    private final CompletableFuture<Inbox<KeepAliveRequest>> inbox = new CompletableFuture<>();

    private final Method.Duplex<KeepAliveRequest, KeepAliveResponse> idle =
            (_, requests, _) -> {
                inbox.complete(requests);
                while (!requests.isFinished()) {
                    requests.await();
                }
            };

    @AutoClose
    private final CallServer server =
            new CallServer(
                    List.of(
                            new Method<>(
                                    LeaseGrpc.getKeepAliveMethod(),
                                    idle,
                                    Method.StallLimit.ENDLESS)));

    private void fill(FrameClient client) throws IOException {
        // Field 2 is unknown to the message, and its tag and length take three bytes.
        byte[] request = new byte[REQUEST_BYTES - 32];
        CodedOutputStream.newInstance(request).writeByteArray(2, new byte[request.length - 3]);
        for (int sent = REQUEST_BYTES; sent <= MAX_BYTES; sent += REQUEST_BYTES) {
            client.send(FrameClient.DATA, 0, 1, FrameClient.framed(request));
            if (sent % (512 << 10) == 0) { // stays within the window of flow control
                awaitHeld(sent);
            }
        }
    }

    private void awaitHeld(long bytes) {
        Await.until(bytes + " bytes are held", () -> server.endpoint().heldBytes() == bytes);
    }

    @Test
    void readingMakesRoomAndOneRequestTooManyEndsTheCall() throws Exception {
        try (FrameClient client = new FrameClient(server.endpoint().address())) {
            client.call(1, "/concord.v1.Lease/KeepAlive");
            fill(client);
            assertEquals(MAX_BYTES / REQUEST_BYTES, inbox.get().drain().size());
            awaitHeld(0);

            fill(client);
            client.send(FrameClient.DATA, 0, 1, FrameClient.framed(new byte[0]));
            Map<String, String> end = client.trailers(1);
            assertEquals("8", end.get("grpc-status"));
            assertTrue(end.toString().contains("too many unanswered requests"), end::toString);
            awaitHeld(0);
        }
    }
}
