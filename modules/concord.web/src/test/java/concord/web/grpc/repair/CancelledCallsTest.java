package concord.web.grpc.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.proto.v1.KvGrpc;
import concord.proto.v1.RangeResponse;
import concord.testkit.Await;
import concord.web.CallServer;
import concord.web.grpc.wire.FrameClient;
import concord.web.grpc.wire.Method;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A connection survives the cancelling of its calls, unless they were opened only to be cancelled.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CancelledCallsTest {

    private static final String RANGE = "/concord.v1.Kv/Range";
    private static final int CALLS = 2_200;
    private static final int LAST = 1_000_001;
    private static final byte[] CANCEL = {0, 0, 0, 8};

    private final CallServer server =
            new CallServer(
                    List.of(
                            Method.streamed(
                                    KvGrpc.getRangeMethod(),
                                    Method.StallLimit.ENDLESS,
                                    (call, _, answers) -> {
                                        answers.accept(RangeResponse.getDefaultInstance());

                                        var ended = new CompletableFuture<Void>();
                                        call.whenEnded(() -> ended.complete(null));
                                        ended.join();
                                        call.check();
                                    })));

    @AfterEach
    void close() {
        server.close();
    }

    private static String statusOfAnotherCall(FrameClient client) throws IOException {
        client.call(LAST, "/unknown");
        return String.valueOf(client.trailers(LAST).get("grpc-status"));
    }

    @Test
    @Tag("long")
    void answeredCallsMayBeCancelledAllAtOnce() throws IOException {
        try (FrameClient client = new FrameClient(server.endpoint().address())) {
            for (int i = 0; i < CALLS; i++) {
                client.call(2 * i + 1, RANGE);
                client.data(2 * i + 1, FrameClient.framed(new byte[0]));
                client.next(FrameClient.DATA);
            }
            for (int i = 0; i < CALLS; i++) {
                client.send(FrameClient.RST_STREAM, 0, 2 * i + 1, CANCEL);
            }
            assertEquals("12", statusOfAnotherCall(client));
        }
    }

    @Test
    void aFloodOfCallsThatAreCancelledAtOnceEndsItsConnection() throws IOException {
        var flood = new ByteArrayOutputStream();
        for (int i = 0; i < 2 * CALLS; i++) {
            flood.writeBytes(FrameClient.headers(2 * i + 1, RANGE));
            flood.writeBytes(FrameClient.frame(FrameClient.RST_STREAM, 0, 2 * i + 1, CANCEL));
        }
        try (FrameClient client = new FrameClient(server.endpoint().address())) {
            assertThrows(
                    IOException.class,
                    () -> {
                        client.write(flood.toByteArray());
                        statusOfAnotherCall(client);
                    });
        }
        Await.until("no call is left", () -> server.endpoint().calls() == 0);
    }
}
