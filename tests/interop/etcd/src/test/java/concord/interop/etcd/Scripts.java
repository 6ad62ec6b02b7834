package concord.interop.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/// Runs the scripts of this module.
final class Scripts {

    private Scripts() {}

    /// Runs a command that must succeed, and returns its output.
    static String run(String... command) throws IOException, InterruptedException {
        Path file = Files.createTempFile("script", ".txt");
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(file.toFile())
                        .start();
        try {
            boolean ended = process.waitFor(Duration.ofMinutes(15));
            String output = Files.readString(file).strip();
            assertTrue(ended, "timed out: " + output);
            assertEquals(0, process.exitValue(), output);
            return output;
        } finally {
            process.destroy();
            Files.delete(file);
        }
    }
}
