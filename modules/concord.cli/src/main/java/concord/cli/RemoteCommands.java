package concord.cli;

import concord.cli.bench.BenchCommand;
import concord.cli.data.ExportCommand;
import concord.cli.data.ImportCommand;
import concord.cli.keys.KeyCommands;
import concord.cli.keys.LockCommand;
import concord.cli.keys.RangeCommands;
import concord.cli.keys.TxnCommand;
import concord.cli.keys.WatchCommand;
import concord.cli.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// The commands that use a server.
///
/// To add one, declare it with a `Command`, implement it with a `Call`, and list it here.
public final class RemoteCommands {

    private RemoteCommands() {}

    /// Returns the top-level commands, in help order.
    public static List<CommandSpec> alone(Shell shell) {
        List<CommandSpec> all = new ArrayList<>(KeyCommands.all(shell));
        all.addAll(RangeCommands.all(shell));
        all.add(TxnCommand.spec(shell));
        all.add(WatchCommand.spec(shell));
        all.add(LockCommand.spec(shell));
        all.add(ExportCommand.spec(shell));
        all.add(ImportCommand.spec(shell));
        all.add(BenchCommand.spec(shell));
        return all;
    }
}
