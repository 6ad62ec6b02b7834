package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/// Variables that are unset or empty, and secrets in files.
class SecretPropertiesTest {

    @RegisterExtension final Applications applications = new Applications();

    @TempDir Path directory;

    @Test
    void anUnresolvedSecretStopsTheStartAndIsNamed() {
        String said =
                applications.failure(
                        "concord.cluster.secret=${CLUSTER_SECRET} concord.data.dir=" + directory);
        assertTrue(said.contains("the variable CLUSTER_SECRET"), said);
    }

    @Test
    void anEmptyVariableDoesNotClearAProperty() {
        var environment = new StandardEnvironment();
        var sources = environment.getPropertySources();
        sources.addFirst(
                new SystemEnvironmentPropertySource(
                        "systemEnvironment",
                        Map.of("CONCORD_CLUSTER_MEMBERS", "", "CONCORD_CLUSTER_DNS_NAME", "shop")));
        sources.addLast(
                new MapPropertySource(
                        "file", Map.of("concord.cluster.members[0]", "n1@${host}:1", "host", "a")));

        Settings settings = MemberProperties.of(environment);

        assertEquals("n1@a:1", settings.get(ClusterSettings.MEMBERS));
        assertEquals("shop", settings.get(ClusterSettings.DNS_NAME));
    }

    @Test
    void aClientReadsItsTokenFromAFile() throws IOException {
        try (Concord server =
                Concord.inMemory(
                        Settings.parse(Map.of("http.port", "0", "auth.enabled", "true")))) {
            String secret = server.access().tokens().create("shop", List.of("editor")).secret();
            Path file =
                    Files.writeString(
                            directory.resolve("token"), secret + "\r\n", StandardCharsets.UTF_16);
            try (var context =
                    applications.start(
                            Applications.client(server) + " concord.client.token-file=" + file)) {
                context.getBean(Store.class).put("a", Value.of(1));
            }
            assertTrue(server.store().get("a").isPresent());
        }
    }
}
