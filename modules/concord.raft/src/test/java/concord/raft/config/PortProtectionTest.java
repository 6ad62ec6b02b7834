package concord.raft.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.raft.RaftEngineProvider;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A Raft port beyond loopback admits only members. No machine has the address [#FAR], so a member
/// that is wrongly let through cannot listen there.
@Timeout(90)
class PortProtectionTest {

    private static final String FAR = "raft.host=192.0.2.1";
    private static final String SECRET = "cluster.secret=7c41e0b95ad2486f93b1";
    private static final String INSECURE = "raft.insecure=true";
    private static final String AUTOPILOT = "cluster.autopilot=true";
    private static final String PLACEHOLDER = "cluster.secret=${CLUSTER_SECRET}";
    private static final String SELF_SIGNED = "raft.tls.self-signed=true";
    private static final String REPLACING = SECRET + " cluster.previous-secret=${CLUSTER_SECRET}";

    private final int port = FreePorts.find(1).getFirst();
    private final RaftEngineProvider engine = new RaftEngineProvider();

    @TempDir Path directory;

    @ParameterizedTest
    @CsvSource({
        "raft.insecure=false, cluster.secret-file: FILE",
        "cluster.previous-secret=7c41e0b95ad2486f93b1, neither cluster.secret",
        SELF_SIGNED + ", authenticates nobody",
        PLACEHOLDER + ", variable CLUSTER_SECRET",
        REPLACING + ", Remove cluster.previous-secret",
        "cluster.initial-only=true cluster.join-only=true node.id=n1, neither cluster.secret"
    })
    void eachGapIsRefusedBeforeTheDirectoryExistsUnlessItIsWanted(String gap, String reason) {
        String said = refusal(settings(FAR, gap));
        assertTrue(said.contains(reason) && said.contains("raft.insecure: true"), said);
        assertFalse(Files.exists(data()));

        engine.check(settings(FAR, gap, INSECURE, "node.id=n0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "::", "192.0.2.1"})
    void everyOtherHostNeedsASecretOrCertificates(String host) {
        String far = "raft.host=" + host;
        assertThrows(ConcordException.OpenFailed.class, () -> engine.check(settings(far)));
        engine.check(settings(far, SECRET));
        engine.check(settings(far, "raft.tls.cert=c raft.tls.key=k raft.tls.ca=a"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.0.0.9", "::1", "localhost"})
    void loopbackNeedsNothing(String host) {
        engine.check(settings("raft.host=" + host));
        engine.check(settings("raft.host=" + host, AUTOPILOT));
    }

    @Test
    void theAutopilotHasNoWayOutButToReplaceAPlaceholder() {
        for (String gap : new String[] {INSECURE, SELF_SIGNED, PLACEHOLDER}) {
            String said = refusal(settings(FAR, AUTOPILOT, INSECURE, gap));
            assertTrue(said.contains("cluster.secret-file: FILE"), said);
        }
        engine.check(settings(FAR, AUTOPILOT, INSECURE, REPLACING));
    }

    @ParameterizedTest
    @ValueSource(strings = {INSECURE, SELF_SIGNED, PLACEHOLDER, REPLACING})
    @Tag("long")
    void aForgottenWayOutDoesNotOpenAClosedMember(String mistake) throws IOException {
        Concord.open(settings()).close();
        Concord.open(settings(SECRET, INSECURE)).close();
        Settings mistaken = settings(FAR, INSECURE, mistake);
        assertTrue(refusal(mistaken).contains("delete the line requires-tls"));

        Path format = data().resolve("format");
        Files.writeString(format, Files.readString(format).replace("requires-tls=true\n", ""));
        engine.check(mistaken);
    }

    @Test
    @Tag("long")
    void aMemberThatHasOnlyEncryptedKeepsItsWayOut() {
        Concord.open(settings(SELF_SIGNED)).close();
        engine.check(settings(FAR, SELF_SIGNED, INSECURE));
    }

    @ParameterizedTest
    @CsvSource({
        FAR + ", true",
        FAR + " " + INSECURE + ", false",
        FAR + " " + SELF_SIGNED + ", false",
        "raft.host=127.0.0.1, false"
    })
    void anInvitationOpensOnlyAMemberThatMayBeOpen(String given, boolean objects) {
        assertEquals(
                objects,
                new PortProtection(settings(SECRET, given)).objectionToOpenCluster().isPresent());
    }

    private static String refusal(Settings settings) {
        return assertThrows(ConcordException.OpenFailed.class, () -> Concord.open(settings).close())
                .toString();
    }

    private Path data() {
        return directory.resolve("data");
    }

    private Settings settings(String... more) {
        Map<String, String> texts = new HashMap<>();
        texts.put("node.id", "n0");
        texts.put("data.dir", data().toString());
        texts.put("raft.port", Integer.toString(port));
        texts.put("cluster.members", "n0@127.0.0.1:" + port);
        texts.put("cluster.open-timeout", "30s");
        for (String group : more) {
            for (String setting : group.split(" ", -1)) {
                String[] parts = setting.split("=", 2);
                texts.put(parts[0], parts[1]);
            }
        }
        return Settings.parse(texts);
    }
}
