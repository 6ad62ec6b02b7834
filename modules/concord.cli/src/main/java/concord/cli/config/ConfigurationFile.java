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

/// Locates the configuration file: from `--config`, then `CONCORD_CONFIG`, then `concord.yaml` in
/// the working directory.
public final class ConfigurationFile {

    /// The option that selects the file.
    public static final String OPTION = "--config";

    /// The help text of the option.
    public static final String DESCRIPTION =
            "Configuration file. Default: CONCORD_CONFIG, or concord.yaml in the working directory"
                    + " if it exists.";

    private static final String VARIABLE = "CONCORD_CONFIG";

    /// The default file names; the first that exists is used.
    private static final List<String> DEFAULTS = List.of("concord.yaml", "concord.yml");

    /// Also matches common mistakes, such as `Concord.yaml` and `concord.yaml.txt`.
    private static final Pattern MEANT =
            Pattern.compile("concord\\.ya?ml(\\.txt)?", Pattern.CASE_INSENSITIVE);

    private ConfigurationFile() {}

    /// Returns the file to read, if any.
    ///
    /// @param named the value of the option, or null
    /// @throws ConcordException.InvalidRequest if only a misnamed file exists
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
            return Optional.empty(); // treat an unlistable directory as empty
        }
    }
}
