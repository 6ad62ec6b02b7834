package concord.cli.command;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Commands;
import concord.core.Settings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compose names a host `project_service`, which `java.net.URI` does not take for a host name.
@Tag("long")
class HostNamesTest {

    @TempDir Path directory;

    /// The server is no etcd, so its refusal shows that the import has reached it.
    @ParameterizedTest
    @CsvSource({
        "put a 1, revision 1",
        "doctor, n1",
        "console --print, URL/console",
        "import --from-etcd URL, URL refused kv/range",
    })
    void aHostNameMayHaveAnUnderscore(String command, String expected) throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 shop_concord\n");
        try (Commands concord = new Commands(directory, Settings.defaults())) {
            String url = concord.address().replace("127.0.0.1", "shop_concord");
            List<String> line = new ArrayList<>();
            line.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
            line.addAll(List.of("-XX:TieredStopAtLevel=1", "-Djdk.net.hosts.file=" + hosts));
            line.addAll(List.of("-cp", System.getProperty("java.class.path"), "concord.cli.Main"));
            line.addAll(List.of(command.replace("URL", url).split(" ")));
            ProcessBuilder builder = new ProcessBuilder(line).directory(directory.toFile());
            builder.environment().put("CONCORD_ENDPOINT", url);
            builder.environment().put("CONCORD_TIMEOUT", "1m");
            byte[] out = builder.redirectErrorStream(true).start().getInputStream().readAllBytes();

            String said = new String(out, StandardCharsets.UTF_8);
            assertTrue(said.contains(expected.replace("URL", url)), said);
            assertFalse(said.contains("unreachable"), said);
        }
    }

    @Test
    void aPortOutOfRangeIsNamed() {
        try (Commands concord = new Commands(directory, Settings.defaults())) {
            Commands.Ended ended = concord.run("get", "a", "--endpoint", "127.0.0.1:70000");

            assertFalse(ended.err().contains("bug"), ended.err());
            assertTrue(ended.err().contains("it must be http://host:port"), ended.err());
        }
    }
}
