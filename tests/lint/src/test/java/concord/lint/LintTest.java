package concord.lint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LintTest {

    @TempDir Path module;

    private String findings(String folder, String method) throws IOException {
        Files.createFile(Files.createDirectory(module.resolve("target")).resolve("classpath"));
        Path sources = Files.createDirectories(module.resolve(folder).resolve("java/concord"));
        Files.writeString(sources.resolve("A.java"), "package concord; class A { " + method + " }");
        return Lint.findings(module);
    }

    @Test
    void cleanCodeHasNoFinding() throws IOException {
        assertEquals("", findings("src/main", "String name() { return \"a\"; }"));
    }

    /// `UnusedMethod` is only a warning.
    @ParameterizedTest
    @CsvSource({
        "src/main, String name() { return null; }, [NullAway]",
        "src/test, String name() { return null; }, [NullAway]",
        "src/test, private void idle() {}, [UnusedMethod]"
    })
    void errorsAndWarningsAreFindings(String folder, String method, String check)
            throws IOException {
        String findings = findings(folder, method);

        assertTrue(findings.contains(check), findings);
    }
}
