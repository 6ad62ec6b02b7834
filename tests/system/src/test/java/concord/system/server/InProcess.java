package concord.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Main;
import concord.cli.shell.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/// Runs `concord` commands in this process.
record InProcess(Path directory) {

    /// Returns all that the command printed.
    String run(int expectedCode, String line) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        var terminal = new Terminal(InputStream.nullInputStream(), out, out, false, false);
        int code = new Main(terminal, Map.of(), directory).run(line.split(" ", -1));
        String printed = bytes.toString(StandardCharsets.UTF_8).strip();
        assertEquals(expectedCode, code, printed);
        return printed;
    }

    static void assertSays(String expected, String said) {
        assertTrue(said.contains(expected), said);
    }
}
