package concord.cli.audit;

import concord.cli.config.Configuration;
import concord.cli.config.ConfigurationFile;
import concord.cli.shell.ExitCode;
import concord.cli.shell.HelpOption;
import concord.cli.shell.Terminal;
import concord.core.ConcordException;
import concord.core.Setting;
import concord.core.Settings;
import concord.core.audit.AuditTrail;
import concord.core.spi.AuditReaderProvider;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// A command that reads an audit trail. It locates the trail as a member does: from `concord.yaml`,
/// the environment, or `--data-dir` and `--audit-dir`.
abstract class AuditCommand implements Callable<Integer> {

    private static final String DATA_DIR = "--data-dir";
    private static final String AUDIT_DIR = "--audit-dir";
    private static final String OUTPUT = "--output";
    private static final String JSON = "json";

    private final Place place;
    private final CommandSpec spec;

    /// The environment of a command.
    ///
    /// @param terminal the standard streams
    /// @param environment the environment variables
    /// @param directory the directory searched for `concord.yaml`
    record Place(Terminal terminal, Map<String, String> environment, Path directory) {}

    AuditCommand(Place place, String name, String description) {
        this.place = place;
        this.spec = CommandSpec.wrapWithoutInspection(this).name(name);
        spec.addOption(HelpOption.create());
        option(ConfigurationFile.OPTION, "FILE", ConfigurationFile.DESCRIPTION);
        option(
                DATA_DIR,
                "DIR",
                "Data directory of the member; the trail is in its 'audit' subdirectory.");
        option(AUDIT_DIR, "DIR", "Directory of the audit trail, if it is stored elsewhere.");
        spec.usageMessage()
                .width(100)
                .abbreviateSynopsis(true)
                .sortOptions(false)
                .description(description, "")
                .footer("", "Exit codes: 0 success, 1 failure or broken trail, 2 usage error.");
    }

    /// Returns the picocli specification.
    final CommandSpec spec() {
        return spec;
    }

    final Terminal terminal() {
        return place.terminal();
    }

    /// Resolves a path against the working directory.
    final Path file(String name) {
        return place.directory().resolve(name);
    }

    final void option(String name, String label, String description) {
        spec.addOption(
                OptionSpec.builder(name)
                        .type(String.class)
                        .paramLabel(label)
                        .description(description)
                        .build());
    }

    final void outputOption() {
        spec.addOption(
                OptionSpec.builder(OUTPUT, "-o")
                        .type(String.class)
                        .paramLabel("FORM")
                        .description("Output format: table or json. Default: table.")
                        .build());
    }

    /// Returns the value of an option, or null if it is absent.
    final @Nullable String given(String option) {
        return spec.commandLine().getParseResult().matchedOptionValue(option, null);
    }

    /// Whether JSON output was requested.
    final boolean isJson() {
        String form = given(OUTPUT);
        if (form != null && !form.equals(JSON) && !form.equals("table")) {
            throw new ConcordException.InvalidRequest(
                    OUTPUT + " is '" + form + "'; it must be table or json");
        }
        return JSON.equals(form);
    }

    @Override
    public final Integer call() {
        AuditTrail trail;
        try {
            check();
            trail = trail();
        } catch (ConcordException.InvalidRequest e) {
            terminal().complain(e.getMessage() + "\nsee '" + spec.qualifiedName() + " --help'");
            return ExitCode.USAGE;
        } catch (ConcordException e) {
            terminal().complain(String.valueOf(e.getMessage()));
            return ExitCode.FAILED;
        }
        try {
            return run(trail);
        } catch (ConcordException e) {
            terminal().complain(String.valueOf(e.getMessage()));
            return ExitCode.FAILED;
        } catch (UncheckedIOException e) {
            terminal().complain("writing failed: " + e.getCause());
            return ExitCode.FAILED;
        }
    }

    /// Validates the options before the trail is opened.
    abstract void check();

    /// Runs the command.
    ///
    /// @return the exit code
    abstract int run(AuditTrail trail);

    private AuditTrail trail() {
        AuditReaderProvider reader =
                ServiceLoader.load(AuditReaderProvider.class)
                        .findFirst()
                        .orElseThrow(() ->
                                new ConcordException.NotFound(
                                        "this image does not include the module concord.audit"));
        return reader.read(settings());
    }

    private Settings settings() {
        List<Setting<?>> known = Settings.known();
        Configuration configuration = new Configuration(known);
        ConfigurationFile.find(
                        given(ConfigurationFile.OPTION), place.environment(), place.directory())
                .ifPresent(configuration::file);
        configuration.environment(place.environment());
        for (Setting<?> setting : known) {
            if (setting.option().equals(DATA_DIR) || setting.option().equals(AUDIT_DIR)) {
                String text = given(setting.option());
                if (text != null) {
                    configuration.option(setting, file(text).toString());
                }
            }
        }
        return configuration.settings();
    }
}
