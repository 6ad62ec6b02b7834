package concord.system.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;

/// The installed `etcdctl`.
///
/// @param directory the working directory
/// @param options the endpoint and credentials, separated by spaces
record Etcdctl(Path directory, String options) {

    /// The options for the files of `concord cert generate --out .`.
    static final String TLS = " --cacert ca.pem --cert client.pem --key client-key.pem";

    /// Runs a command, asserts that it succeeds, and returns its output.
    String run(String command, String... inputLines) throws IOException, InterruptedException {
        String line = "etcdctl --dial-timeout 1m --command-timeout 1m " + options + " " + command;
        Process process =
                new ProcessBuilder(line.split(" ", -1)).directory(directory.toFile()).start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(String.join("\n", inputLines).getBytes(UTF_8));
        }
        String out = new String(process.getInputStream().readAllBytes(), UTF_8);
        String err = new String(process.getErrorStream().readAllBytes(), UTF_8);
        assertEquals(0, process.waitFor(), err);
        return out.strip();
    }
}
