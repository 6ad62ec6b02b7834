package concord.cli.shell;

import picocli.CommandLine.Model.OptionSpec;

/// The option `--help`, which every command has.
public final class HelpOption {

    private HelpOption() {}

    /// Creates the option. Commands cannot share an instance.
    public static OptionSpec create() {
        return OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Shows this help.")
                .build();
    }
}
