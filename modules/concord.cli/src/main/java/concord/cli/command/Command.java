package concord.cli.command;

import concord.cli.config.SettingOptions;
import concord.cli.shell.Answer;
import concord.cli.shell.ExitCode;
import concord.cli.shell.HelpOption;
import concord.cli.shell.Shell;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Declares a command: its name, arguments, help and body. Options are captured as strings and
/// parsed by [Call], so that errors are worded consistently.
public final class Command implements Callable<Integer> {

    /// The implementation of a command.
    @FunctionalInterface
    public interface Body {

        /// Runs the command.
        ///
        /// @return the [concord.cli.shell.ExitCode]
        int run(Call call) throws IOException, InterruptedException;
    }

    private static final int WIDTH = 100;

    private final Shell shell;
    private final CommandSpec spec;
    private final List<String> examples = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private int parameters;
    private boolean asksServer;
    private Optional<SettingOptions> settings = Optional.empty();
    private Body body = _ -> ExitCode.OK;

    private Command(Shell shell, String name, String description) {
        this.shell = shell;
        this.spec = CommandSpec.wrapWithoutInspection(this).name(name);
        spec.usageMessage().description(literal(description), "").width(WIDTH);
        spec.usageMessage().sortOptions(false).abbreviateSynopsis(true);
    }

    /// Declares a command that uses a server and accepts the connection options.
    public static Command ofServer(Shell shell, String name, String description) {
        Command command = new Command(shell, name, description);
        command.asksServer = true;
        return command;
    }

    /// Declares a command that needs no server.
    public static Command local(Shell shell, String name, String description) {
        return new Command(shell, name, description);
    }

    /// Adds a required positional argument.
    public Command parameter(String label, String description) {
        return parameter(label, "1", Integer.toString(parameters++), description);
    }

    /// Adds an optional positional argument.
    public Command optionalParameter(String label, String description) {
        return parameter(label, "0..1", Integer.toString(parameters++), description);
    }

    /// Adds a trailing list of one or more arguments.
    public Command parameters(String label, String description) {
        return parameter(label, "1..*", parameters + "..*", description);
    }

    private Command parameter(String label, String arity, String index, String description) {
        boolean several = index.endsWith("*");
        var parameter =
                PositionalParamSpec.builder()
                        .index(index)
                        .arity(arity)
                        .required(!arity.startsWith("0"))
                        .paramLabel(label)
                        .description(literal(description));
        if (several) {
            parameter.type(List.class).auxiliaryTypes(String.class);
        } else {
            parameter.type(String.class);
        }
        spec.addPositional(parameter.build());
        return this;
    }

    /// Stops option parsing at the first positional argument.
    public Command takesTheRest() {
        spec.parser().stopAtPositional(true);
        return this;
    }

    /// Adds an option with a value.
    public Command option(String name, String label, String description) {
        spec.addOption(
                OptionSpec.builder(name)
                        .type(String.class)
                        .paramLabel(label)
                        .description(literal(description))
                        .build());
        return this;
    }

    /// Adds a repeatable option.
    public Command options(String name, String label, String description) {
        spec.addOption(
                OptionSpec.builder(name)
                        .type(List.class)
                        .auxiliaryTypes(String.class)
                        .arity("1")
                        .paramLabel(label)
                        .description(literal(description))
                        .build());
        return this;
    }

    /// Adds a boolean flag.
    public Command flag(String name, String description) {
        spec.addOption(
                OptionSpec.builder(name)
                        .type(boolean.class)
                        .description(literal(description))
                        .build());
        return this;
    }

    /// Adds `--output` to a local command.
    public Command answers() {
        spec.addOption(Answer.option());
        return this;
    }

    /// Adds `--consistency`.
    public Command reads() {
        return option(
                Call.CONSISTENCY,
                "LEVEL",
                "Read consistency: eventual, leader or strong. Default: the server's setting.");
    }

    /// Adds an option for each member setting, as `start` has.
    public Command settings(SettingOptions options) {
        this.settings = Optional.of(options);
        return note(SettingOptions.LAYERS);
    }

    /// Adds an example to the help.
    public Command example(String line) {
        examples.add(line);
        return this;
    }

    /// Adds a paragraph to the end of the help.
    public Command note(String text) {
        notes.add(text);
        return this;
    }

    /// Sets the body and returns the finished command.
    public CommandSpec runs(Body does) {
        if (asksServer) {
            ServerOptions.addTo(spec);
        }
        settings.ifPresent(options -> options.addTo(spec));
        spec.addOption(HelpOption.create());
        spec.usageMessage().footer(footer());
        this.body = does;
        return spec;
    }

    @Override
    public Integer call() {
        return Run.run(shell, spec, body);
    }

    private String[] footer() {
        List<String> lines = new ArrayList<>();
        for (String note : notes) {
            lines.add("");
            lines.add(literal(note));
        }
        if (!examples.isEmpty()) {
            lines.add("");
            lines.add("Examples:");
            examples.forEach(example -> lines.add("  " + literal(example)));
        }
        lines.add("");
        lines.add("Exit codes: 0 success, 1 failure, 2 usage error.");
        return lines.toArray(String[]::new);
    }

    private static String literal(String text) {
        return text.replace("%", "%%").replace("@|", "@ |").replace("${", "$ {");
    }
}
