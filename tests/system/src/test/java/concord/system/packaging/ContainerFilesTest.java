package concord.system.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.image.Image;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The files that start containers.
class ContainerFilesTest {

    private static final String SECRET =
            "kubectl create secret generic concord .*\\n#? +--from-literal=root-token=(.*)";

    static String text(String file) throws IOException {
        return Files.readString(Image.ROOT.resolve(file));
    }

    static MatchResult found(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow();
    }

    /// Long enough for a root token.
    static final String PASSWORD = "0123456789abcdef".repeat(2);

    /// The variables that a manifest or Compose file sets, with a value for each secret.
    static Map<String, String> variables(String file) throws IOException {
        return Pattern.compile("(?m)^[^#$\\n]*?(CONCORD_\\w+)(?:(?:: |, value: )\"?([\\w.:/-]+))?")
                .matcher(text(file))
                .results()
                .collect(
                        Collectors.toMap(
                                it -> it.group(1),
                                it -> Objects.requireNonNullElse(it.group(2), PASSWORD)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "deploy/kubernetes/concord.yaml",
                "deploy/kubernetes/autopilot.yaml",
                "deploy/kubernetes/application.yaml",
                "deploy/docker/compose.yaml"
            })
    void eachClusterHasASecretAndNoWayOut(String file) throws IOException {
        Map<String, String> variables = variables(file);

        assertEquals(PASSWORD, variables.get("CONCORD_CLUSTER_SECRET"));
        assertFalse(variables.containsKey("CONCORD_RAFT_INSECURE"));
        assertEquals("true", variables.getOrDefault("CONCORD_AUTH_ENABLED", "true"));
    }

    @Test
    void theSettingsOfTheManualStartNoMemberWithoutASecretOfItsOwn(@TempDir Path directory)
            throws IOException {
        Map<String, String> texts = new HashMap<>(Map.of("data.dir", directory.toString()));
        Pattern.compile("(?m)^  ([a-z-]+): (.*)")
                .matcher(found("(?s)```yaml(.*?)```", text("docs/autopilot.md")).group(1))
                .results()
                .forEach(it -> texts.put("cluster." + it.group(1), it.group(2)));
        // A member that accepted the secret would give up, and would ask no name server.
        texts.put("cluster.open-timeout", "1s");
        texts.put("raft.host", "127.0.0.1");
        texts.put("raft.port", FreePorts.find(1).getFirst().toString());
        texts.put("cluster.dns-name", "127.0.0.1");

        var refused =
                assertThrows(ConcordException.class, () -> Concord.open(Settings.parse(texts)));

        assertTrue(refused.toString().contains("cluster.secret"), refused::toString);
    }

    @Test
    @Tag("system")
    void theSecretThatTheManifestsAskForIsAToken() throws Exception {
        for (String file : List.of("deploy/kubernetes/concord.yaml", "docs/deployment.md")) {
            String token = found(SECRET, text(file)).group(1);
            Process shell = new ProcessBuilder("sh", "-c", "printf %s " + token).start();
            String made = shell.inputReader().readAllAsString();
            assertEquals(0, shell.waitFor());
            assertTrue(made.matches("ccd_[A-Za-z0-9_-]{43}"), made);
        }
    }

    @Test
    void aPodLeavesItsServiceBeforeItStopsAndHasTimeToStop() throws IOException {
        String manifests = text("deploy/kubernetes/concord.yaml");
        int pause =
                Integer.parseInt(
                        found("preStop:\\s+sleep: \\{seconds: (\\d+)", manifests).group(1));
        int grace = Integer.parseInt(found("GracePeriodSeconds: (\\d+)", manifests).group(1));
        assertTrue(pause > 0 && pause <= grace / 2, pause + " s of " + grace + " s");
    }
}
