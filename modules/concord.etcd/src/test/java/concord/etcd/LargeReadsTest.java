package concord.etcd;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Value;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Reads of more than `limits.requests-max-bytes`, and of more than the sockets hold.
@Timeout(120)
@Tag("long")
class LargeReadsTest {

    private static final int KEYS = 24;
    private static final byte[] VALUE = new byte[500_000];
    private static final String RANGE = "{'key':<s/>,'range_end':<s0>}";

    @AutoClose
    private final Served etcd =
            new Served(
                    Map.of("limits.value-max-bytes", "1MiB", "limits.requests-max-bytes", "4MiB"));

    @BeforeEach
    void fill() {
        for (int i = 0; i < KEYS; i++) {
            etcd.store.put("s/" + i, Value.raw(VALUE));
        }
    }

    private static void assertWhole(JsonNode range) {
        assertEquals(KEYS, range.path("count").asInt());
        assertEquals(KEYS, range.path("kvs").size());
        assertArrayEquals(VALUE, Served.bytes(range.path("kvs").get(KEYS - 1).path("value")));
    }

    private Socket stalled(String path, String body) throws IOException {
        URI uri = URI.create(etcd.address);
        Socket socket = new Socket(uri.getHost(), uri.getPort());
        String json = Served.json(body).toString();
        socket.getOutputStream()
                .write(
                        "POST /v3/%s HTTP/1.1\r\nHost: test\r\nContent-Length: %d\r\n\r\n%s"
                                .formatted(path, json.length(), json)
                                .getBytes(StandardCharsets.UTF_8));
        assertEquals(
                "HTTP/1.1 200",
                new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8));
        return socket;
    }

    @Test
    void manyAtOnceAreAllServed() {
        IntStream.range(0, 6)
                .boxed()
                .gather(Gatherers.mapConcurrent(6, _ -> etcd.call("kv/range", RANGE)))
                .forEach(LargeReadsTest::assertWhole);
        assertWhole(
                etcd.call(
                                "kv/txn",
                                "{'success':[{'request_txn':{'success':[{'request_range':%s}]}}]}"
                                        .formatted(RANGE))
                        .findPath("response_range"));
    }

    @Test
    void aStalledReaderDoesNotBlockOthers() throws IOException {
        etcd.call("lease/grant", "{'ID':1,'TTL':600}");
        Iterator<JsonNode> watch = etcd.stream("watch", "{'create_request':{'key':<a>}}");
        watch.next();
        try (Socket _ = stalled("kv/range", RANGE)) {
            etcd.call("kv/put", "{'key':<a>,'value':<%s>}".formatted("x".repeat(200_000)));
            assertEquals(200_000, Served.bytes(watch.next().findPath("value")).length);
            assertEquals(
                    600, etcd.stream("lease/keepalive", "{'ID':1}").next().path("TTL").asInt());
            assertWhole(etcd.call("kv/range", RANGE));
        }
    }

    @Test
    void aStalledWatcherGivesWayToAnother() throws IOException {
        String replay = "{'create_request':{'key':<s/>,'range_end':<s0>,'start_revision':1}}";
        try (Socket _ = stalled("watch", replay)) {
            Iterator<JsonNode> watch = etcd.stream("watch", replay);
            int events = 0;
            while (events < KEYS) {
                events += watch.next().path("events").size();
            }
            assertEquals(KEYS, events);
        }
    }
}
