package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The forms of a server's address.
@Timeout(300)
class EndpointsTest {

    /// Writes one key. It runs in a JVM of its own, which takes host names from a file.
    static final class Application {

        private Application() {}

        public static void main(String[] args) {
            try (Client client = Client.builder(args[0]).timeout(Duration.ofMinutes(1)).connect()) {
                client.store().put("a", Value.of(1));
            }
        }
    }

    @Test
    @Tag("long")
    void aHostNameMayHaveAnUnderscoreAsInDocker(@TempDir Path directory)
            throws IOException, InterruptedException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 shop_kv_1\n");
        try (Concord concord = Concord.inMemory();
                Served served = Served.over(concord)) {
            Process process =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin/java").toString(),
                                    "-XX:TieredStopAtLevel=1",
                                    "-Djdk.net.hosts.file=" + hosts,
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    Application.class.getName(),
                                    "http://no_such_host,"
                                            + served.address().replace("127.0.0.1", "shop_kv_1"))
                            .redirectErrorStream(true)
                            .start();
            String said =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

            assertEquals(0, process.waitFor(), said);
            assertTrue(concord.store().get("a").isPresent());
        }
    }

    @Test
    void theSchemeMayBeInCapitals() {
        try (Concord concord = Concord.inMemory();
                Served served = Served.over(concord);
                Client client =
                        Clients.patient(served.address().toUpperCase(Locale.ROOT)).connect()) {
            assertTrue(client.status().ready());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "https://my_kv:4000, use another name",
        "http://my_kv:port, it must be http://host:port",
        "http://my_kv:4000/v1, it must be http://host:port",
        "http://ann@my_kv:4000, it must be http://host:port"
    })
    void aRefusalSaysWhatToDo(String endpoint, String advice) {
        var refusal =
                assertThrows(ConcordException.InvalidRequest.class, () -> Client.builder(endpoint));

        assertTrue(refusal.toString().contains(advice), refusal::toString);
    }
}
