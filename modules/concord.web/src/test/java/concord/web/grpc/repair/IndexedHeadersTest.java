package concord.web.grpc.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Concord;
import concord.core.Settings;
import concord.web.HttpEndpoint;
import concord.web.HttpEndpointProvider;
import concord.web.grpc.GrpcServices;
import concord.web.grpc.wire.FrameClient;
import concord.web.http.Answer;
import concord.web.http.Exchange;
import concord.web.http.Route;
import io.helidon.http.HeaderNames;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Clients that index every header regardless of size, as Python's does.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class IndexedHeadersTest {

    private static final List<String> NAMES = List.of("x-a", "x-b", "if-match", "user-agent");
    private static final int END_HEADERS = 4;
    private static final int REQUESTS = 2_000;
    private static final int TABLE_BYTES = 4096;

    private final Concord concord =
            Concord.inMemory(Settings.builder().set(HttpEndpointProvider.PORT, 0).build());
    private final HttpEndpoint endpoint =
            HttpEndpoint.start(
                    concord.settings(),
                    List.of(Route.get("/headers", IndexedHeadersTest::told).conditional()),
                    GrpcServices.methods(concord),
                    concord.spi().requests(),
                    HttpEndpoint.TIMEOUTS);
    private final FrameClient client = new FrameClient(endpoint.address());
    private final IndexedHeaders headers = new IndexedHeaders();
    private int stream = -1;

    IndexedHeadersTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        client.close();
        endpoint.close();
        concord.close();
    }

    private static Answer told(Exchange exchange) {
        return Answer.ok(data ->
                NAMES.forEach(name ->
                        data.text(name, exchange.header(HeaderNames.create(name)).orElse("none"))));
    }

    /// The headers of a request with these values, as the server sees them.
    private String seen(int cut, List<String> values) throws IOException {
        ask(cut, values);
        return client.body(stream);
    }

    /// @param cut how much of them fits into the first frame
    private void ask(int cut, List<String> values) throws IOException {
        headers.field(":method", "GET");
        headers.field(":scheme", "http");
        headers.field(":authority", "localhost");
        headers.field(":path", "/api/v1/headers");
        for (int i = 0; i < values.size(); i++) {
            headers.field(NAMES.get(i), values.get(i));
        }
        stream += 2;
        byte[] block = headers.block();
        int first = Math.min(cut, block.length);
        client.send(
                FrameClient.HEADERS,
                FrameClient.END_STREAM | (first == block.length ? END_HEADERS : 0),
                stream,
                Arrays.copyOf(block, first));
        if (first < block.length) {
            client.send(
                    FrameClient.CONTINUATION,
                    END_HEADERS,
                    stream,
                    Arrays.copyOfRange(block, first, block.length));
        }
    }

    private static String expected(List<String> values) {
        var json = new StringBuilder("{\"status\":\"ok\",\"data\":{");
        for (int i = 0; i < values.size(); i++) {
            json.append(i == 0 ? "" : ",")
                    .append("\"%s\":\"%s\"".formatted(NAMES.get(i), values.get(i)));
        }
        return json + "}}";
    }

    /// Uses recurring names and values of all sizes.
    @Test
    @Tag("long")
    void areWhatTheyWereHoweverMuchIsRemembered() throws IOException {
        long seed = Long.getLong("seed", System.nanoTime());
        IO.println("Random headers begin with -Dseed=" + seed);
        var random = new SplittableRandom(seed);
        for (int i = 0; i < REQUESTS; i++) {
            if (random.nextInt(50) == 0) {
                headers.resize(random.nextInt(TABLE_BYTES + 1));
            }
            List<String> values =
                    NAMES.stream()
                            .map(_ -> "" + random.nextInt(4) + "o".repeat(length(random)))
                            .toList();
            int cut = random.nextInt(4) == 0 ? 1 + random.nextInt(100) : Integer.MAX_VALUE;
            assertEquals(expected(values), seen(cut, values), "request " + i);
        }
    }

    private static int length(SplittableRandom random) {
        return random.nextInt(20) == 0 ? random.nextInt(TABLE_BYTES) : random.nextInt(3) * 100;
    }

    @Test
    void oneThatIsLargerThanTheTableLeavesItEmpty() throws IOException {
        List<String> small = List.of("1", "2", "3", "4");
        List<String> large = List.of("1", "2".repeat(TABLE_BYTES), "3", "4");
        for (List<String> values : List.of(small, large, small, large, large, small)) {
            assertEquals(expected(values), seen(Integer.MAX_VALUE, values));
        }
    }

    @Test
    void tooManyAreRefusedAndRemembered() throws IOException {
        List<String> small = List.of("1", "2", "3", "4");
        List<String> large = List.of("1", "2".repeat(20_000), "3", "4");
        assertEquals(expected(small), seen(Integer.MAX_VALUE, small));
        ask(Integer.MAX_VALUE, large);
        assertEquals(Map.of(":status", "431"), client.headers(stream));
        assertEquals(expected(small), seen(Integer.MAX_VALUE, small));
    }

    /// nginx behaves like this towards HTTP/2 upstreams.
    @Test
    void aClientThatRemembersNothingUnderstandsEachAnswer() throws IOException {
        byte[] noTable = {0, 1, 0, 0, 0, 0};
        client.send(FrameClient.SETTINGS, 0, 0, noTable);
        for (int i = 0; i < 3; i++) {
            ask(Integer.MAX_VALUE, List.of("1", "2", "3", "4"));
            var answer = client.headers(stream);
            assertEquals("200", answer.get(":status"));
            assertEquals("application/json", answer.get("content-type"));
        }
        client.call(stream + 2, "/concord.v1.Cluster/Status");
        client.data(stream + 2, FrameClient.framed(new byte[0]));
        assertEquals("application/grpc", client.headers(stream + 2).get("content-type"));
    }
}
