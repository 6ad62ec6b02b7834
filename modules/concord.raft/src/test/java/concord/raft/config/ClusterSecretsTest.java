package concord.raft.config;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.Value;
import concord.core.spi.Surroundings;
import concord.raft.Durable;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Secrets come from settings or files, and a placeholder is not one.
@Timeout(90)
class ClusterSecretsTest {

    private static final String PLACEHOLDER = "${CLUSTER_SECRET}";
    private static final String REAL = "/k3Jx+9Qw/Zr7$Tb1mN0pLs=";

    private final List<Integer> ports = FreePorts.find(2);

    @TempDir Path directory;

    private Settings settings(int number, String... more) {
        Map<String, String> texts = new HashMap<>();
        texts.put("data.dir", directory.resolve("n" + number).toString());
        texts.put("raft.host", "127.0.0.1");
        texts.put("raft.port", ports.get(number).toString());
        texts.put("cluster.members", "n0@127.0.0.1:" + ports.getFirst());
        texts.put("cluster.autopilot", "true");
        for (int i = 0; i < more.length; i += 2) {
            texts.put(more[i], more[i + 1]);
        }
        return Settings.parse(texts);
    }

    private static void assertRefused(String reason, Settings settings) {
        String said =
                assertThrows(
                                ConcordException.OpenFailed.class,
                                () -> Concord.open(settings).close())
                        .toString();
        assertTrue(said.contains(reason), said);
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PLACEHOLDER,
                "a-random-string-of-16-characters-or-more",
                "/run/secrets/cluster_secret"
            })
    void aNewDirectoryRefusesAPlaceholderAtEveryStart(String text) {
        assertRefused("cluster.secret is ", settings(0, "cluster.secret", text));
        assertRefused("cluster.secret-file", settings(0, "cluster.secret", text));
    }

    @Test
    @Tag("long")
    void aDirectoryThatHadARealSecretRefusesAPlaceholder() {
        Concord.open(settings(0, "cluster.secret", REAL)).close();
        assertRefused("CLUSTER_SECRET", settings(0, "cluster.secret", PLACEHOLDER));
        assertRefused(
                "cluster.previous-secret is ",
                settings(0, "cluster.secret", REAL, "cluster.previous-secret", PLACEHOLDER));
    }

    @Test
    @Tag("long")
    void anExistingDirectoryOpensAndANewOneJoinsItWithARealSecret() throws IOException {
        Concord.open(settings(0)).close();
        Settings successor =
                settings(
                        1,
                        "cluster.secret-file",
                        file("new", REAL),
                        "cluster.previous-secret-file",
                        file("old", "\ufeff" + PLACEHOLDER + "\r\n"));
        try (Concord old = Concord.open(settings(0, "cluster.secret", PLACEHOLDER))) {
            old.store().put("key", Value.of(1));
            try (Concord next = Concord.open(successor)) {
                assertTrue(next.store().get("key").isPresent());
            }
        }
    }

    @Test
    void aFileMustHoldTheOnlySecret() throws IOException {
        String name = "cluster.secret-file";
        assertRefused("cannot be read", settings(0, name, directory + "/missing"));
        assertRefused("is empty", settings(0, name, file("empty", "\n")));
        assertRefused("16 to 256", settings(0, name, file("short", "short")));
        assertRefused("CLUSTER_SECRET", settings(0, name, file("template", PLACEHOLDER)));
        assertRefused("both", settings(0, name, file("real", REAL), "cluster.secret", REAL));
    }

    @Test
    void aPlaceholderNeverBecomesTheRootToken() {
        String text = "${THE_ROOT_TOKEN_OF_THE_SHOP_CLUSTER}";
        Surroundings given =
                new Surroundings() {
                    @Override
                    public Optional<String> rootToken() {
                        return Optional.of(text);
                    }
                };
        Settings settings =
                Settings.builder()
                        .set(Settings.DATA_DIR, directory)
                        .set(Settings.AUTH_ENABLED, true)
                        .build();
        assertThrows(
                ConcordException.OpenFailed.class,
                () -> Concord.open(settings, List.of(), given).close());

        new Durable(directory).open().close();
        try (Concord existing = Concord.open(settings, List.of(), given)) {
            Durable.await(() -> Files.exists(directory.resolve("root-token")));
            assertThrows(ConcordException.Unauthorized.class, () -> existing.as(text));
        }
    }
}
