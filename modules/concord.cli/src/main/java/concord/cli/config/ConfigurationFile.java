package concord.cli.config;

import concord.core.ConcordException;
import concord.core.spi.Typed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Which file has the settings: the one that an option names, or `CONCORD_CONFIG`, or
/// `concord.yaml` in the working directory.
public final class ConfigurationFile {

    /// The option that names it.
    public static final String OPTION = "--config";

    /// What the option is, for the help of a command.
    public static final String DESCRIPTION =
            "Configuration file. Default: CONCORD_CONFIG, or concord.yaml in the working directory"
                    + " if it exists.";

    private static final String VARIABLE = "CONCORD_CONFIG";

    /// What is read without being named, the first that is there.
    private static final List<String> DEFAULTS = List.of("concord.yaml", "concord.yml");

    /// How it is called by mistake, too: `Concord.yaml`, `concord.yaml.txt`.
    private static final Pattern MEANT =
            Pattern.compile("concord\\.ya?ml(\\.txt)?", Pattern.CASE_INSENSITIVE);

    private ConfigurationFile() {}

    /// The file to read, or empty when there is none.
    ///
    /// @param named what the option was given, null when it was not
    /// @throws ConcordException.InvalidRequest when the only one has another name
    public static Optional<Path> find(
            @Nullable String named, Map<String, String> environment, Path directory) {
        String file = named == null ? environment.getOrDefault(VARIABLE, "") : named;
        if (!file.isBlank()) {
            return Optional.of(directory.resolve(Typed.path(file)));
        }
        Optional<Path> found =
                DEFAULTS.stream().map(directory::resolve).filter(Files::exists).findFirst();
        if (found.isEmpty()) {
            misnamed(directory)
                    .ifPresent(name -> {
                        throw new ConcordException.InvalidRequest(
                                name
                                        + ": this file is not loaded automatically; rename it to"
                                        + " concord.yaml, or pass it with "
                                        + OPTION);
                    });
        }
        return found;
    }

    private static Optional<String> misnamed(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> MEANT.matcher(name).matches())
                    .min(Comparator.naturalOrder());
        } catch (IOException e) {
            return Optional.empty(); // a directory that cannot be listed is no place for settings
        }
    }
}
