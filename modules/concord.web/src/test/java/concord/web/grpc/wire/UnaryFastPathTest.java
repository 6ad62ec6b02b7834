package concord.web.grpc.wire;

import static concord.web.grpc.wire.FrameClient.DATA;
import static concord.web.grpc.wire.FrameClient.END_STREAM;
import static concord.web.grpc.wire.FrameClient.RST_STREAM;
import static concord.web.grpc.wire.FrameClient.SETTINGS;
import static concord.web.grpc.wire.FrameClient.WINDOW_UPDATE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.proto.v1.GetRequest;
import concord.proto.v1.GetResponse;
import concord.proto.v1.KvGrpc;
import concord.testkit.Await;
import concord.web.CallServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Unary calls that arrive in one packet and bypass Helidon's streams.
@Timeout(60)
class UnaryFastPathTest {

    private static final String GET = "/concord.v1.Kv/Get";
    private static final int PING = 6;
    private static final int WINDOW = 65_535;

    private final CountDownLatch aborted = new CountDownLatch(1);
    private final Semaphore waiting = new Semaphore(0);
    private volatile boolean isWhole;
    private final CallServer server =
            new CallServer(List.of(Method.single(KvGrpc.getGetMethod(), this::answer)));
    private final FrameClient client = new FrameClient(server.endpoint().address());
    private int stream = -1;

    UnaryFastPathTest() throws IOException {}

    /// The key is the size of the answer, or `wait`.
    private GetResponse answer(Call call, GetRequest request) {
        isWhole =
                StackWalker.getInstance()
                        .walk(frames ->
                                frames.anyMatch(
                                        it -> it.getClassName().contains("UnaryFastPath$")));
        String key = request.getKey().toStringUtf8();
        if (key.equals("wait")) {
            call.whenEnded(aborted::countDown);
            waiting.release();
            Await.until("the abort", () -> aborted.getCount() == 0);
            call.check();
        }
        var response = GetResponse.newBuilder();
        response.getEntryBuilder().setKey(CallServer.bytes("x".repeat(Integer.parseInt(key))));
        return response.build();
    }

    /// The first call has a stream of Helidon's, whose window the others borrow.
    @BeforeEach
    void callUntilOneIsWhole() throws IOException {
        do {
            client.trailers(call("0"));
        } while (!isWhole);
        client.send(WINDOW_UPDATE, 0, 0, number(7 * (stream / 2 + 1))); // what they were sent
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    private int call(String key, String... headers) throws IOException {
        stream += 2;
        byte[] request =
                GetRequest.newBuilder().setKey(CallServer.bytes(key)).build().toByteArray();
        var packet = new ByteArrayOutputStream();
        packet.writeBytes(FrameClient.headers(stream, GET, headers));
        packet.writeBytes(FrameClient.frame(DATA, END_STREAM, stream, FrameClient.framed(request)));
        client.write(packet.toByteArray());
        return stream;
    }

    private static byte[] number(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }

    private void setInitialWindow(int bytes) throws IOException {
        client.send(
                SETTINGS, 0, 0, ByteBuffer.allocate(6).putShort((short) 4).putInt(bytes).array());
    }

    /// Reads so many bytes of data, and checks that no more follow.
    private void receiveExactly(int bytes) throws IOException {
        int received = 0;
        while (received < bytes) {
            received += client.next(DATA).payload.length;
        }
        assertEquals(bytes, received);
        client.patience(150);
        assertThrows(SocketTimeoutException.class, () -> client.next(DATA));
        client.patience(FrameClient.PATIENCE_MILLIS);
    }

    @Test
    void anAnswerKeepsToItsStreamsWindow() throws IOException {
        setInitialWindow(100);
        int id = call("1000");
        receiveExactly(100);
        client.send(WINDOW_UPDATE, 0, id, number(50));
        receiveExactly(50);
        setInitialWindow(300);
        receiveExactly(200);
        client.send(WINDOW_UPDATE, 0, id, number(1000));

        assertEquals("0", client.trailers(id).get("grpc-status"));
        assertTrue(isWhole);
    }

    @Test
    void answersShareTheConnectionsWindowWithHelidonsStreams() throws IOException {
        setInitialWindow(1 << 20);
        client.trailers(call("40000", "x_unusual", "1"));
        assertFalse(isWhole);
        int id = call("40000");
        receiveExactly(WINDOW - 40_013);
        client.send(WINDOW_UPDATE, 0, 0, number(WINDOW));

        assertEquals("0", client.trailers(id).get("grpc-status"));
        assertTrue(isWhole);
    }

    @Test
    void theBorrowedWindowDoesNotRunOut() throws IOException {
        client.send(WINDOW_UPDATE, 0, 0, number(1 << 20));
        for (int i = 0; i < 10; i++) {
            assertEquals("0", client.trailers(call("30000")).get("grpc-status"));
        }
    }

    @Test
    void aResetAbortsTheCallAndSparesTheConnection() throws Exception {
        int id = call("wait");
        waiting.acquire();
        assertTrue(isWhole);
        client.send(RST_STREAM, 0, id, number(8));
        aborted.await();
        client.send(WINDOW_UPDATE, 0, id, number(1));

        assertEquals("0", client.trailers(call("1")).get("grpc-status"));
    }

    @Test
    void aLostConnectionAbortsTheCall() throws Exception {
        call("wait");
        waiting.acquire();
        client.close();

        assertTrue(aborted.await(20, TimeUnit.SECONDS));
    }

    @Test
    void headersAreCheckedAsForAnyCall() throws IOException {
        assertEquals("3", client.trailers(call("1", "grpc-timeout", "soon")).get("grpc-status"));
        int id = call("1", "connection", "close");
        assertThrows(IOException.class, () -> client.trailers(id));
    }

    @Test
    void aPingIsAnsweredWithoutOtherFrames() throws IOException {
        byte[] payload = {1, 2, 3, 4, 5, 6, 7, 8};
        client.send(PING, 0, 0, payload);

        assertArrayEquals(payload, client.next(PING).payload);
    }
}
