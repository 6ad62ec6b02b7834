package concord.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/// Compares `docs/configuration.md` with the settings that are linked. To regenerate it:
///
/// ```
/// ./build -Dquick -Dgolden.update=true verify
/// ```
class ConfigurationPageIT {

    private static final Path PAGE = Image.ROOT.resolve("docs/configuration.md");

    @Test
    void describesEverySettingCorrectly() throws IOException {
        String renewed = renewed();
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(PAGE, renewed);
        }
        assertEquals(Files.readString(PAGE), renewed);
    }

    /// A process of its own, because only there are all modules linked as they are in the image.
    private static String renewed() throws IOException {
        Path target = Image.ROOT.resolve("jlink/target");
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                                "-p",
                                target.resolve("classes") + ":" + target.resolve("modules"),
                                "-m",
                                "concord.image/concord.image.ConfigurationPage",
                                PAGE.toString())
                        .redirectError(ProcessBuilder.Redirect.INHERIT)
                        .start();
        try (var page = process.inputReader(StandardCharsets.UTF_8)) {
            return page.readAllAsString();
        }
    }
}
