package concord.web.grpc.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.proto.v1.KvGrpc;
import concord.proto.v1.PutResponse;
import concord.web.CallServer;
import io.grpc.stub.StreamObserver;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Many concurrent calls on one connection.
@Timeout(60)
@Tag("long")
class ManyCallsTest {

    private static final int CALLS = 10_000;
    private static final int UNDER_WAY = 2_000;

    /// The connection window must be refilled exactly: grpc-java closes the connection on an
    /// increment of 0, and stalls on too little.
    @Test
    void shareTheWindowOfTheirConnection() throws Exception {
        try (CallServer server = new CallServer()) {
            KvGrpc.KvStub kv = KvGrpc.newStub(server.client());
            var room = new Semaphore(UNDER_WAY);
            var done = new AtomicLong();
            var failed = new CompletableFuture<Void>();
            String value = "\"" + "v".repeat(1_000) + "\"";
            for (int i = 0; i < CALLS && !failed.isDone(); i++) {
                room.acquire();
                kv.put(
                        CallServer.put("k" + i % 100, value),
                        new StreamObserver<PutResponse>() {
                            @Override
                            public void onNext(PutResponse answer) {
                                done.incrementAndGet();
                            }

                            @Override
                            public void onError(Throwable failure) {
                                failed.completeExceptionally(failure);
                                room.release();
                            }

                            @Override
                            public void onCompleted() {
                                room.release();
                            }
                        });
            }
            room.acquire(UNDER_WAY);
            if (failed.isDone()) {
                failed.get();
            }
            assertEquals(CALLS, done.get());
        }
    }

    /// Helidon must not collect the credit itself: it loses some when streams run concurrently.
    @Test
    void haveTheirPartOfTheWindowGivenBackAfter16Kib() throws Exception {
        try (CallServer server = new CallServer();
                FrameClient client = new FrameClient(server.endpoint().address())) {
            String value = '"' + "x".repeat(20_000) + '"';
            byte[] message = FrameClient.framed(CallServer.put("k", value).toByteArray());
            client.call(1, "/concord.v1.Kv/Put");
            client.data(1, message);
            long given = 0; // the newest: the first makes the window larger
            FrameClient.Frame frame = client.read();
            while (frame.stream != 1
                    || frame.type != FrameClient.HEADERS
                    || (frame.flags & FrameClient.END_STREAM) == 0) {
                if (frame.type == FrameClient.WINDOW_UPDATE && frame.stream == 0) {
                    given = ByteBuffer.wrap(frame.payload).getInt();
                }
                frame = client.read();
            }
            assertEquals(16 << 10, given);
        }
    }
}
