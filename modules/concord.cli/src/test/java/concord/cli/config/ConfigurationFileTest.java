package concord.cli.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigurationFileTest {

    @TempDir private Path directory;

    private Optional<Path> find() {
        return ConfigurationFile.find(null, Map.of(), directory);
    }

    private List<String> warnings() {
        return ConfigurationFile.warnings(null, Map.of(), directory);
    }

    @Test
    void theOptionComesFirstThenTheVariableThenWhatIsThere() throws IOException {
        assertEquals(Optional.empty(), find());
        Path yml = Files.createFile(directory.resolve("concord.yml"));
        assertEquals(Optional.of(yml), find());
        Path yaml = Files.createFile(directory.resolve("concord.yaml"));
        assertEquals(Optional.of(yaml), find());

        Map<String, String> environment = Map.of("CONCORD_CONFIG", "/etc/one.yaml");
        assertEquals(
                Optional.of(Path.of("/etc/one.yaml")),
                ConfigurationFile.find(null, environment, directory));
        assertEquals(
                Optional.of(directory.resolve("two.yaml")),
                ConfigurationFile.find("two.yaml", environment, directory));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Concord.yaml", "concord.yaml.txt", "CONCORD.YML", "concord.json"})
    void aFileThatWouldNotBeReadIsNamed(String name) throws IOException {
        Files.createFile(directory.resolve(name));

        assertEquals(Optional.empty(), find());
        assertEquals(
                List.of(name + " is not read; rename it to concord.yaml, or pass it with --config"),
                warnings());
        assertEquals(List.of(), ConfigurationFile.warnings(name, Map.of(), directory));
    }

    @Test
    void aSecondFileIsNamed() throws IOException {
        Files.createFile(directory.resolve("concord.yml"));
        assertEquals(List.of(), warnings());
        Files.createFile(directory.resolve("concord.yaml"));
        assertEquals(
                List.of(
                        "concord.yml is not read; move its settings to concord.yaml,"
                                + " or pass it with --config"),
                warnings());
    }

    @Test
    void unrelatedFilesAreNotTakenForSettings() throws IOException {
        Files.createFile(directory.resolve("other.yaml"));
        Files.createFile(directory.resolve("concord.yaml.bak"));

        assertEquals(Optional.empty(), find());
        assertEquals(List.of(), warnings());
    }
}
