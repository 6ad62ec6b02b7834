package concord.cli.server;

import concord.cli.config.SettingOptions;
import concord.cli.log.Log;
import concord.cli.shell.HelpOption;
import concord.cli.shell.Terminal;
import concord.core.ConcordException;
import concord.core.Settings;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;

/// `concord start`: runs a server until it is told to stop.
public final class StartCommand implements Callable<Integer> {

    private final Terminal terminal;
    private final Foreground foreground;
    private final SettingOptions options;
    private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this).name("start");

    /// @param terminal where it writes
    /// @param environment the variables of the process
    /// @param options where its settings come from
    public StartCommand(
            Terminal terminal, Map<String, String> environment, SettingOptions options) {
        this.terminal = terminal;
        this.foreground = new Foreground(terminal, environment);
        this.options = options;
        describe();
    }

    /// The picocli model, with an option for each setting.
    public CommandSpec spec() {
        return spec;
    }

    private void describe() {
        spec.addOption(HelpOption.create());
        options.addTo(spec);
        spec.usageMessage()
                .width(100)
                .abbreviateSynopsis(true)
                .sortOptions(false)
                .description("Starts a server and runs it until SIGTERM or Ctrl+C.", "")
                .footer("", SettingOptions.LAYERS, "", Foreground.EXIT_CODES);
    }

    @Override
    public Integer call() {
        Settings settings;
        try {
            settings = options.settings(spec);
        } catch (ConcordException.InvalidRequest e) {
            return foreground.refuse(e);
        }
        try (Log _ = Log.open(settings, terminal.err())) {
            for (String warning : options.warnings(spec)) {
                System.getLogger("concord").log(System.Logger.Level.WARNING, warning);
            }
            return foreground.run(settings, options.file(spec));
        }
    }
}
