package concord.reliability.world;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputTest {

    @Test
    void aFailedAssertionIsReportedOnceEvenAfterARestart(@TempDir Path directory)
            throws IOException {
        Path file = Files.writeString(directory.resolve("output"), "open\n");
        Output output = new Output("n1", file);
        assertEquals(Optional.empty(), output.failedAssertion());

        Files.writeString(file, "Caused by: java.lang.AssertionError\n", APPEND);
        output.forNewProcess();

        assertEquals(
                Optional.of(
                        "an assertion failed in n1\n    n1 | Caused by: java.lang.AssertionError"),
                output.failedAssertion());
        assertEquals(Optional.empty(), output.failedAssertion());
    }
}
