package concord.web;

import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Settings;
import concord.testkit.ShellExample;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the examples of `docs/http.md`.
@Tag("system")
class HttpDocumentTest {

    private static final Path DOCUMENT =
            Path.of(System.getProperty("project.root", "../.."), "docs", "http.md");

    @TempDir private Path directory;

    @Test
    void showsWhatTheServerDoes() throws Exception {
        List<ShellExample> examples = ShellExample.of(DOCUMENT);
        assertTrue(examples.size() > 10, () -> "only " + examples);
        try (TestServer server = TestServer.withoutTime(Settings.defaults())) {
            String here = server.address().replace("http://", "");
            for (ShellExample example : examples) {
                String command = example.command().replace("localhost:4000", here);
                example.assertPrinted(ShellExample.run(command, directory));
            }
        }
    }
}
