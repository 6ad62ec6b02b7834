package concord.raft.tls;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.Value;
import concord.core.spi.Surroundings;
import concord.raft.RecordedLog;
import concord.raft.cluster.Endpoint;
import concord.raft.config.NetworkSettings;
import concord.raft.message.Handshake;
import concord.raft.peer.Links;
import concord.raft.wire.PeerCall;
import concord.testkit.FreePorts;
import concord.tls.SharedSecret;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// TLS between members from `cluster.secret` alone.
class SecretTlsTest {

    private static final String OLD = "the-old-secret-of-the-test";
    private static final String NEW = "the-new-secret-of-the-test";

    private final RecordedLog log = new RecordedLog();
    private final List<Integer> ports = FreePorts.find(2);

    @TempDir Path directory;

    private PeerTls tls(String... secrets) {
        return SecretTls.forPeers(new SharedSecret("concord", List.of(secrets)), log);
    }

    private static void meet(PeerTls server, PeerTls client) throws SSLException {
        TlsHandshake.meet(server, client, "any.example.com");
    }

    @Test
    void membersMeetOnlyIfTheyShareASecret() throws SSLException {
        PeerTls old = tls(OLD);
        PeerTls both = tls(NEW, OLD);
        PeerTls rotated = tls(NEW);
        for (PeerTls other : List.of(old, both, rotated)) {
            meet(both, other);
            meet(other, both);
        }
        assertThrows(SSLException.class, () -> meet(old, rotated));
        assertThrows(SSLException.class, () -> meet(old, rotated));
        assertEquals(
                "WARNING The member at any.example.com:7000 has another cluster.secret or"
                        + " cluster.name; both must be the same on all members.",
                log.lines().getFirst());
    }

    @Test
    void theServerChecksTheClientToo() throws IOException {
        PeerTls member = tls(OLD);
        Authority other = new Authority("other");
        var files = other.write(directory, other.sign("n2"));
        var keys =
                MutualTls.open(files, Settings.defaults(), Surroundings.REAL, log)
                        .forPeers()
                        .keys();
        var stranger =
                new PeerTls(keys, member.trust(), member.protocols(), member.suites(), List.of());

        var refused = assertThrows(SSLException.class, () -> meet(member, stranger));
        assertTrue(refused.toString().contains("cluster.secret"), refused::toString);
        assertThrows(
                SSLException.class, () -> meet(member, TlsHandshake.withoutCertificate(member)));
    }

    @Test
    @Tag("long")
    void aMemberWithTheNextSecretJoinsAndRecoveryHearsIt() {
        Settings first = settings(0, Map.of("cluster.secret", OLD));
        Settings second =
                settings(1, Map.of("cluster.secret", NEW, "cluster.previous-secret", OLD));
        try (Concord one = Concord.open(first)) {
            one.store().put("key", Value.of(1));
            try (Concord two = Concord.open(second)) {
                assertEquals(Value.of(1), two.store().get("key").orElseThrow().value());
            }
            assertThrows(CompletionException.class, this::greetInPlaintext);

            Set<String> lost = Set.of(one.status().node());
            var refused =
                    assertThrows(
                            ConcordException.ConditionFailed.class,
                            () -> Concord.recover(second, lost));
            assertTrue(refused.toString().contains(" answers at "), refused::toString);
        }
    }

    @Test
    @Tag("long")
    void aMemberWithAWrongSecretStaysOutAndSaysWhy() {
        // The first handshake of a JVM can take longer than the member waits.
        assertThrows(SSLException.class, () -> meet(tls(OLD), tls(NEW)));
        try (Concord one = Concord.open(settings(0, Map.of("cluster.secret", OLD)))) {
            Settings wrong =
                    settings(1, Map.of("cluster.secret", NEW, "cluster.open-timeout", "6s"));
            String why =
                    assertThrows(ConcordException.OpenFailed.class, () -> Concord.open(wrong))
                            .toString();
            assertTrue(why.contains("has another cluster.secret"), why);
            assertFalse(why.contains(NEW), why);
            assertEquals(1, one.cluster().members().size());
        }
    }

    @Test
    void certificatesTakePrecedenceAndLoopbackNeedsNeither() throws IOException {
        assertNull(NetworkSettings.of(settings(0, Map.of())).tls(Surroundings.REAL, _ -> {}));

        Map<String, String> texts = new HashMap<>(new Authority("ca").settings(directory, "n0"));
        texts.put("raft.host", "192.0.2.1");
        assertNotNull(NetworkSettings.of(settings(0, texts)));
        texts.put("cluster.secret", OLD);
        PeerTls tls =
                requireNonNull(
                        NetworkSettings.of(settings(0, texts)).tls(Surroundings.REAL, _ -> {}));
        assertFalse(tls.trust() instanceof SecretTls);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster.secret", "cluster.previous-secret"})
    void anInvalidSecretIsNotShown(String name) {
        var refused =
                assertThrows(
                        ConcordException.InvalidRequest.class,
                        () -> Settings.parse(Map.of(name, "a secret with spaces")));
        assertEquals(
                name + " is invalid; it must be 16 to 256 characters without whitespace",
                refused.getMessage());
    }

    private Handshake greetInPlaintext() {
        try (Links links = new Links("other", () -> "", null, 1 << 20)) {
            Endpoint first = new Endpoint("127.0.0.1", ports.getFirst());
            return Handshake.read(
                    links.ask(first, PeerCall.HELLO, new byte[0], Duration.ofSeconds(20)).join());
        }
    }

    private Settings settings(int number, Map<String, String> more) {
        Map<String, String> texts = new HashMap<>();
        texts.put("node.id", "n" + number);
        texts.put("data.dir", directory.resolve("n" + number).toString());
        texts.put("raft.port", ports.get(number).toString());
        texts.put("raft.advertise", "127.0.0.1:" + ports.get(number));
        texts.put("cluster.members", "n0@127.0.0.1:" + ports.getFirst());
        texts.put("cluster.autopilot", "true");
        texts.put("cluster.open-timeout", "60s");
        texts.putAll(more);
        return Settings.parse(texts);
    }
}
