package concord.cli.command;

import concord.cli.shell.Answer;
import concord.cli.shell.ExitCode;
import concord.cli.shell.OutputGoneException;
import concord.cli.shell.Shell;
import concord.cli.shell.Terminal;
import concord.cli.shell.UsageException;
import concord.core.ConcordException;
import concord.core.WriteOutcome;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import picocli.CommandLine.Model.CommandSpec;

/// Runs a command and turns failures into messages, hints and exit codes.
public final class Run {

    /// The hint shown when no server is reachable.
    public static final String START_ONE =
            "start a server with 'concord start', or pass its address with --endpoint or"
                    + " CONCORD_ENDPOINT";

    private Run() {}

    static int run(Shell shell, CommandSpec spec, SettingOptions settings, Command.Body body) {
        Terminal terminal = shell.terminal();
        try (Call call = new Call(shell, spec, settings)) {
            return runReportingFailures(call, spec, body);
        } catch (UsageException e) {
            return refuse(terminal, spec, String.valueOf(e.getMessage()));
        }
    }

    private static int runReportingFailures(Call call, CommandSpec spec, Command.Body body) {
        Terminal terminal = call.shell().terminal();
        try {
            return body.run(call);
        } catch (UsageException e) {
            return refuse(terminal, spec, String.valueOf(e.getMessage()));
        } catch (ConcordException.InvalidRequest | ConcordException.InvalidKey e) {
            tell(call, e, "see '" + spec.qualifiedName() + " --help'");
            return ExitCode.USAGE;
        } catch (ConcordException e) {
            return failed(call, e);
        } catch (OutputGoneException e) {
            // The reader closed the pipe, as 'head' does; exit silently.
        } catch (IOException e) {
            terminal.complain(reason(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            terminal.complain("interrupted");
        }
        return ExitCode.FAILED;
    }

    /// Reports a failure that is not a usage error.
    public static int failed(Call call, ConcordException e) {
        tell(call, e, whatToDo(e));
        return ExitCode.FAILED;
    }

    /// Returns the failure of a command that has already made some of its writes. The outcome of
    /// its last write is not that of the command.
    ///
    /// @param made says how many it has made
    public static ConcordException afterWrites(String made, ConcordException last) {
        return ConcordException.reported(last.code(), made + ": " + last.reason(), 0)
                .withOutcome(WriteOutcome.UNKNOWN);
    }

    /// Reports a usage error, and points to the command's help.
    static int refuse(Terminal terminal, CommandSpec spec, String message) {
        terminal.complain(message + "\nsee '" + spec.qualifiedName() + " --help'");
        return ExitCode.USAGE;
    }

    private static void tell(Call call, ConcordException e, String whatToDo) {
        Terminal terminal = call.shell().terminal();
        String message = String.valueOf(e.getMessage());
        if (!call.answer().isJson()) {
            terminal.complain(whatToDo.isEmpty() ? message : message + "\n" + whatToDo);
            return;
        }
        try {
            terminal.err()
                    .println(
                            Answer.object(json -> {
                                json.writeStringField("status", "error");
                                json.writeObjectFieldStart("error");
                                json.writeStringField("code", e.code().name());
                                json.writeStringField("message", message);
                                json.writeStringField("outcome", e.outcome().name());
                                json.writeEndObject();
                            }));
        } catch (IOException ioe) {
            terminal.complain(message);
        }
    }

    private static String whatToDo(ConcordException e) {
        return switch (e) {
            case ConcordException.Unavailable _ when e.getCause() instanceof ConnectException ->
                    START_ONE;
            case ConcordException.Unauthorized _ ->
                    "pass a token with CONCORD_TOKEN, --token-file or --token; an admin can create"
                            + " one with 'concord token create'";
            case ConcordException.Forbidden _ ->
                    "an admin can grant the missing permission to the token's role; see 'concord"
                            + " role put --help'";
            case ConcordException.Timeout _ -> "allow more time with --timeout";
            case ConcordException.Overloaded _ -> "try again in a moment";
            default -> "";
        };
    }

    /// Returns a readable description of an I/O error.
    public static String reason(IOException e) {
        if (e instanceof NoSuchFileException missing) {
            return "no such file: " + missing.getFile();
        }
        if (e instanceof FileSystemException file) {
            return file.getFile()
                    + ": "
                    + (file.getReason() == null
                            ? e.getClass().getSimpleName().replace("Exception", "")
                            : file.getReason());
        }
        return String.valueOf(e.getMessage());
    }
}
