package concord.cli;

import picocli.CommandLine.Model.OptionSpec;

/// The option `--help`, which every command has.
public final class HelpOption {

    private HelpOption() {}

    /// A new one: an option belongs to one command.
    public static OptionSpec create() {
        return OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("Shows this help.")
                .build();
    }
}
