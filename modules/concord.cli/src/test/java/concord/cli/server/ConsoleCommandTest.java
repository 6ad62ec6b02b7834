package concord.cli.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Main;
import concord.cli.shell.ExitCode;
import concord.cli.shell.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsoleCommandTest {

    @TempDir Path directory;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private int concord(String... arguments) {
        var stream = new PrintStream(output, true, UTF_8);
        var environment =
                Map.of("BROWSER", directory + "/browser", "CONCORD_TOKEN", "never-in-an-address");
        return new Main(new Terminal(stream, stream), environment, directory).run(arguments);
    }

    @ParameterizedTest
    @CsvSource({
        "localhost, http://localhost:4000/console",
        "'https://localhost:1/,https://localhost:2', https://localhost:1/console",
        "https://localhost/tools/concord, https://localhost/tools/concord/console"
    })
    void printsTheAddress(String endpoint, String url) {
        assertEquals(ExitCode.OK, concord("console", "--print", "--endpoint", endpoint));
        assertEquals(url, output.toString(UTF_8).strip());
    }

    @Test
    @Timeout(60)
    void passesTheAddressToTheBrowser() throws Exception {
        String script = "#!/bin/sh\necho \"$@\" > \"$0.tmp\" && mv \"$0.tmp\" \"$0.url\"\n";
        Path browser = Files.writeString(directory.resolve("browser"), script);
        assertTrue(browser.toFile().setExecutable(true));
        assertEquals(ExitCode.OK, concord("console"));
        Path opened = directory.resolve("browser.url");
        while (!Files.exists(opened)) {
            Thread.sleep(10);
        }
        assertEquals("http://127.0.0.1:4000/console\n", Files.readString(opened));
    }

    @Test
    void explainsAMissingBrowser() {
        assertEquals(ExitCode.FAILED, concord("console"));
        assertTrue(output.toString(UTF_8).contains("open the address yourself"));
    }

    @Test
    void refusesOtherSchemes() {
        assertEquals(ExitCode.USAGE, concord("console", "--endpoint", "ftp://localhost"));
    }
}
