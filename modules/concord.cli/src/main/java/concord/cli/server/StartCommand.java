package concord.cli.server;

import concord.cli.ExitCode;
import concord.cli.HelpOption;
import concord.cli.Release;
import concord.cli.Terminal;
import concord.cli.config.SettingOptions;
import concord.cli.doctor.DataOwner;
import concord.cli.log.Log;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.spi.ConsoleProvider;
import concord.core.spi.EndpointProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;

/// `concord start`: runs a server until it is told to stop.
public final class StartCommand implements Callable<Integer> {

    private static final System.Logger LOG = System.getLogger("concord");

    private final Terminal terminal;
    private final SettingOptions options;
    private final CommandSpec spec = CommandSpec.wrapWithoutInspection(this).name("start");

    /// @param terminal where it writes
    /// @param options where its settings come from
    public StartCommand(Terminal terminal, SettingOptions options) {
        this.terminal = terminal;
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
                .footer(
                        "",
                        SettingOptions.LAYERS,
                        "",
                        "Exit codes: 0 clean shutdown, 1 failure, 2 usage or"
                                + " configuration error, 3 out of memory, 4 the data does not fit"
                                + " the heap. Restarting does not help after 2 or 4.");
    }

    @Override
    public Integer call() {
        Settings settings;
        try {
            settings = options.settings(spec);
        } catch (ConcordException.InvalidRequest e) {
            terminal.complain(
                    "the configuration is not valid, nothing was started:\n" + e.getMessage());
            return ExitCode.USAGE;
        }
        try (Log _ = Log.open(settings, terminal.err())) {
            return run(settings);
        }
    }

    private int run(Settings settings) {
        Server server = new Server(Concord::open, linkedEndpoints());
        ShutdownHook hook = ShutdownHook.stopping(server, terminal);
        String reason;
        int code = ExitCode.FAILED;
        try {
            checkOwner(settings.get(Settings.DATA_DIR));
            banner(settings, server.start(settings));
            reason = server.awaitFailure();
        } catch (ConcordException e) {
            reason = String.valueOf(e.getMessage());
            // A restart cannot help if the data does not fit the heap; the exit code tells the
            // supervisor.
            code = e.getCause() instanceof OutOfMemoryError ? ExitCode.HEAP_TOO_SMALL : code;
        }
        server.stop(ShutdownHook.LIMIT);
        terminal.complain(reason);
        return hook.failed(code);
    }

    private static void checkOwner(Path data) {
        try {
            DataOwner.closed(data)
                    .ifPresent(closed -> {
                        throw new ConcordException.OpenFailed(
                                closed.fault() + ": " + closed.advice());
                    });
            DataOwner.stranger(data)
                    .ifPresent(owner ->
                            LOG.log(
                                    System.Logger.Level.WARNING,
                                    "{0} belongs to {1}, who will not be able to use what this process"
                                            + " writes there: stop it, and start it as {1}",
                                    data,
                                    owner));
        } catch (IOException e) {
            // Opening the member reports unreadable files.
        }
    }

    private static List<EndpointProvider> linkedEndpoints() {
        return ServiceLoader.load(EndpointProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .toList();
    }

    private void banner(Settings settings, List<String> addresses) {
        List<String> lines = new ArrayList<>();
        lines.add(
                "Concord "
                        + Release.version()
                        + ", member "
                        + settings.get(Settings.NODE_ID)
                        + " of cluster "
                        + settings.get(Settings.CLUSTER_NAME));
        options.file(spec).ifPresent(file -> lines.add("  config   " + file.toAbsolutePath()));
        lines.add("  data     " + settings.get(Settings.DATA_DIR).toAbsolutePath().normalize());
        addresses.forEach(address -> lines.add("  listens  " + address));
        ServiceLoader.load(ConsoleProvider.class)
                .findFirst()
                .filter(console -> console.isEnabled(settings))
                .flatMap(_ -> addresses.stream().filter(it -> it.startsWith("http")).findFirst())
                .ifPresent(address -> lines.add("  console  " + address + ConsoleProvider.PATH));
        lines.add("  stop     Ctrl+C, or SIGTERM to process " + ProcessHandle.current().pid());
        terminal.tell(String.join("\n", lines));
    }
}
