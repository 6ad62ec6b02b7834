package concord.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.Value;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What probes, runbooks and installers see.
class OperatorsTest {

    private static final Map<String, String> SMALL =
            Map.of("limits.store-max-bytes", "1MiB", "compression.min-bytes", "2MiB");

    private static String put(Served etcd, String key, int bytes) {
        return etcd.error("kv/put", "{'key':<%s>,'value':<%s>}".formatted(key, "x".repeat(bytes)));
    }

    private static void assertAlarm(boolean isRaised, Served etcd) {
        assertEquals(isRaised, etcd.call("maintenance/alarm", "").toString().contains("NOSPACE"));
        assertEquals(isRaised, etcd.call("maintenance/status", "").toString().contains("NOSPACE"));
        assertEquals(isRaised, etcd.get("/health").matches("503 .*ALARM NOSPACE.*"));
        assertTrue(etcd.get("/health?exclude=NOSPACE&exclude=CORRUPT&other").startsWith("200"));
        assertTrue(etcd.get("/health?serializable=true").startsWith("200"));
        assertEquals("200 ok\n", etcd.get("/readyz"));
    }

    @Test
    @Tag("long")
    void aRefusedWriteRaisesTheAlarmUntilKeysAreDeletedOrItIsDisarmed() {
        try (var etcd = new Served(SMALL)) {
            assertTrue(put(etcd, "larger than the store", 1_200_000).startsWith("429"));
            put(etcd, "a", 400_000);
            put(etcd, "b", 400_000);
            assertAlarm(false, etcd);
            put(etcd, "c", 400_000);
            assertAlarm(true, etcd);
            etcd.call("maintenance/alarm", "{'action':'DEACTIVATE','alarm':'NOSPACE'}");
            assertAlarm(false, etcd);
            put(etcd, "c", 400_000);
            assertAlarm(true, etcd);
            etcd.store.delete("a");
            assertAlarm(false, etcd);
        }
    }

    @Test
    void aStoreThatOthersFilledRaisesTheAlarmToo() {
        try (var etcd = new Served(SMALL)) {
            assertThrows(
                    ConcordException.Overloaded.class,
                    () -> {
                        for (int i = 0; i < 1000; i++) {
                            etcd.store.put("k" + i, Value.raw(new byte[4000]));
                        }
                    });
            assertFalse(etcd.call("maintenance/alarm", "{'action':'DEACTIVATE'}").has("alarms"));
            assertAlarm(true, etcd);
            JsonNode status = etcd.call("maintenance/status", "");
            assertEquals(1 << 20, status.path("dbSizeQuota").asInt());
            assertEquals(1 << 20, status.path("dbSize").asInt(), 5000);
        }
    }

    @Test
    void aMemberThatReadsButIsNotReadyIsOnlyAlive() {
        try (var etcd = new Served(Map.of())) {
            etcd.problem = Optional.of("a thread has died");
            for (String path : List.of("/readyz", "/health", "/health?exclude=NOSPACE")) {
                assertTrue(etcd.get(path).matches("(?s)503 .*a thread has died.*"), path);
            }
            assertTrue(etcd.get("/livez").startsWith("200"));
            assertTrue(etcd.get("/health?serializable=true").startsWith("200"));
        }
    }

    @Test
    void anEmbeddedMemberIsNotReadyWhileAPortDoesNotListen() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Concord member =
                        Concord.inMemory(
                                Settings.parse(
                                        Map.of(
                                                "http.port",
                                                "0",
                                                "etcd.port",
                                                String.valueOf(taken.getLocalPort()))))) {
            assertThrows(ConcordException.OpenFailed.class, member::serve);
            assertFalse(member.status().ready());
        }
    }

    @Test
    void checksCanBeListedExcludedAndRunAlone() {
        try (var etcd = new Served(Map.of())) {
            assertEquals(
                    "200 [+]serializable_read ok\nok\n",
                    etcd.get("/readyz?verbose&exclude=linearizable_read"));
            assertEquals("200 ok\n", etcd.get("/readyz/linearizable_read"));
            assertTrue(etcd.get("/readyz/other").startsWith("404"));
            assertTrue(etcd.get("/console/").matches("404 .*CONCORD_HTTP_PORT.*"));
        }
    }

    @Test
    void aHashNamesItsRevision() {
        try (var etcd = new Served(Map.of())) {
            etcd.store.put("a", 1);
            assertEquals(2, etcd.call("maintenance/hashkv", "").path("hash_revision").asInt());
            assertEquals(
                    1,
                    etcd.call("maintenance/hashkv", "{'revision':1}")
                            .path("hash_revision")
                            .asInt());
        }
    }

    @Test
    void aShortLeaseGetsTheMinimum() {
        try (var etcd = new Served(Map.of("etcd.lease-min-ttl", "1500ms"))) {
            assertEquals(2, etcd.call("lease/grant", "{'TTL':1}").path("TTL").asInt());
        }
    }

    @Test
    @Tag("long")
    void theGatewayTakesATokenAsMetadata() {
        try (var etcd = new Served(Map.of())) {
            String root = "{'name':'root','password':'p'}";
            etcd.call("auth/user/add", root);
            etcd.call("auth/user/grant", "{'user':'root','role':'root'}");
            etcd.call("auth/enable", "");
            etcd.token = etcd.call("auth/authenticate", root).path("token").asText();
            etcd.tokenHeader = "Grpc-Metadata-Token";
            etcd.call("kv/put", "{'key':<a>}");
        }
    }
}
