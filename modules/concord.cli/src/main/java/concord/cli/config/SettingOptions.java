package concord.cli.config;

import concord.core.ConcordException;
import concord.core.Setting;
import concord.core.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/// The options of a command that works with a member's settings: one for each setting, and one for
/// the configuration file.
public final class SettingOptions {

    /// Where settings can stand, for the help of a command.
    public static final String LAYERS =
            "Every setting can be given in the configuration file ('http: {port: 4000}' or"
                    + " 'http.port: 4000'), in the environment (CONCORD_HTTP_PORT=4000) or as an"
                    + " option (--http-port 4000). Options override the environment, which"
                    + " overrides the file.";

    private final Map<String, String> environment;
    private final Path directory;
    private final List<Setting<?>> known;

    /// @param environment the variables of the process
    /// @param directory where `concord.yaml` is looked for
    /// @param known every setting there is
    public SettingOptions(Map<String, String> environment, Path directory, List<Setting<?>> known) {
        this.environment = Map.copyOf(environment);
        this.directory = directory;
        this.known = List.copyOf(known);
    }

    /// Gives a command the options. What it does not know is reported with the other faults.
    public void addTo(CommandSpec spec) {
        spec.parser().unmatchedArgumentsAllowed(true);
        spec.addOption(
                OptionSpec.builder(ConfigurationFile.OPTION)
                        .type(String.class)
                        .paramLabel("FILE")
                        .description(ConfigurationFile.DESCRIPTION)
                        .build());
        known.forEach(setting -> spec.addOption(option(setting)));
    }

    private static OptionSpec option(Setting<?> setting) {
        return OptionSpec.builder(setting.option())
                .type(String.class)
                .paramLabel("VALUE")
                .description(
                        literal(setting.description()),
                        literal(
                                "Default: "
                                        + setting.defaultText()
                                        + "; "
                                        + setting.allowed()
                                        + "."))
                .build();
    }

    private static String literal(String text) {
        return text.replace("%", "%%").replace("@|", "@ |").replace("${", "$ {");
    }

    /// The settings that a command was called with.
    ///
    /// @throws ConcordException.InvalidRequest when there were faults, one a line
    public Settings settings(CommandSpec spec) {
        ParseResult given = spec.commandLine().getParseResult();
        Configuration configuration = new Configuration(known);
        file(given).ifPresent(configuration::file);
        configuration.environment(environment);
        for (Setting<?> setting : known) {
            @Nullable String text = given.matchedOptionValue(setting.option(), null);
            if (text != null) {
                configuration.option(setting, text);
            }
        }
        return configuration
                .unknownArguments(given.unmatched(), spec.optionsMap().keySet())
                .settings();
    }

    /// The configuration file that a command was called with, or found.
    ///
    /// @throws ConcordException.InvalidRequest when the only one has another name
    public Optional<Path> file(CommandSpec spec) {
        return file(spec.commandLine().getParseResult());
    }

    private Optional<Path> file(ParseResult given) {
        @Nullable String named = given.matchedOptionValue(ConfigurationFile.OPTION, null);
        return ConfigurationFile.find(named, environment, directory);
    }
}
