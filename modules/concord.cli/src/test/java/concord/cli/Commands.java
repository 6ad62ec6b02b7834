package concord.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.checks.Served;
import concord.cli.shell.ExitCode;
import concord.cli.shell.Terminal;
import concord.core.Concord;
import concord.core.Settings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// Runs a server and `concord` commands in this process.
public final class Commands implements AutoCloseable {

    /// The result of a command.
    ///
    /// @param code the exit code
    /// @param out standard output
    /// @param err standard error
    public record Ended(int code, String out, String err) {

        /// Asserts success.
        ///
        /// @return standard output, without the final line terminator
        public String ok() {
            assertEquals(ExitCode.OK, code, err);
            assertEquals("", err);
            return out.stripTrailing();
        }

        /// Asserts success with a notice.
        ///
        /// @return standard error
        public String warned() {
            assertEquals(ExitCode.OK, code, err);
            return err.stripTrailing();
        }

        /// Asserts a failure.
        ///
        /// @return standard error
        public String failed() {
            assertEquals(ExitCode.FAILED, code, () -> out + err);
            return err.stripTrailing();
        }

        /// Asserts a usage error.
        ///
        /// @return standard error
        public String refused() {
            assertEquals(ExitCode.USAGE, code, () -> out + err);
            assertEquals("", out);
            return err.stripTrailing();
        }
    }

    private final Concord member;
    private final Served served;
    private final Path directory;
    private final Map<String, String> environment = new HashMap<>();
    private byte[] in = {};
    private boolean screen;

    public Commands(Path directory, Settings settings) {
        this(directory, Concord.inMemory(settings));
    }

    /// Serves a member and takes ownership of it.
    public Commands(Path directory, Concord member) {
        this.member = member;
        this.served = Served.over(member);
        this.directory = directory;
        environment.put("CONCORD_ENDPOINT", served.address());
        // The first call loads gRPC, which can outlast the default.
        environment.put("CONCORD_TIMEOUT", "1m");
    }

    public Concord member() {
        return member;
    }

    /// Where the server listens.
    public String address() {
        return served.address();
    }

    /// Sets an environment variable.
    public Commands with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /// Sets standard input for the following commands.
    public Commands typing(byte[] bytes) {
        in = bytes.clone();
        return this;
    }

    /// Sets standard input for the following commands, in UTF-8.
    public Commands typing(String text) {
        return typing(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Makes the following commands write to a terminal.
    public Commands onScreen() {
        screen = true;
        return this;
    }

    public Ended run(String... arguments) {
        var out = new ByteArrayOutputStream();
        Ended ended = runInto(out, arguments);
        return new Ended(ended.code, out.toString(StandardCharsets.UTF_8), ended.err);
    }

    /// Runs a command whose output is not text.
    public Ended runInto(OutputStream out, String... arguments) {
        var err = new ByteArrayOutputStream();
        Terminal terminal =
                new Terminal(
                        new ByteArrayInputStream(in),
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        screen,
                        false);
        int code = new Main(terminal, environment, directory).run(arguments);
        return new Ended(code, "", err.toString(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        served.close();
        member.close();
    }
}
