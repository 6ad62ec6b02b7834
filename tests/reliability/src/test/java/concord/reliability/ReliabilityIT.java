package concord.reliability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.parallel.ResourceAccessMode.READ;
import static org.junit.jupiter.api.parallel.ResourceLockTarget.CHILDREN;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Runs three members under faults, and again with a planted bug that must be detected.
@Execution(ExecutionMode.CONCURRENT)
@ResourceLock(value = ReliabilityIT.CORES, mode = READ, target = CHILDREN)
@Tag("system")
class ReliabilityIT {
    /// The tests share the processors, except one that judges times.
    static final String CORES = "cores";

    private static final Path ROOT = Path.of(System.getProperty("project.root", ".."));

    private static final Duration LIMIT = Duration.ofMinutes(10);

    /// For all members together, on a machine that may be slow.
    private static final String SERVE_WITHIN = "60";

    /// How a run ended.
    private record End(int code, String output) {}

    @TempDir Path directory;

    private End run(String... arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                ROOT.resolve("tests/reliability/run").toString(),
                                "--directory",
                                directory.resolve("world").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        // Killing it also ends the read below, since everything in its namespaces exits.
        var _ =
                process.onExit()
                        .completeOnTimeout(process, LIMIT.toSeconds(), TimeUnit.SECONDS)
                        .thenAccept(Process::destroyForcibly);
        StringBuilder output = new StringBuilder();
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                IO.println(line);
                output.append(line).append('\n');
            }
        }
        return new End(process.waitFor(), output.toString());
    }

    /// Faults that are over in seconds.
    private static final String QUICK = "kill,pause,partition,oneway,clock,disk,all-kill,transfer";

    @Test
    void nothingIsFoundInAClusterUnderFaults() throws Exception {
        End end = run("--serve-within", SERVE_WITHIN, "--seconds", "10", "--only", QUICK);
        assertEquals(0, end.code(), end.output());
        assertTrue(end.output().contains("reread the keys of"), end.output());
        assertTrue(end.output().contains("etcd watch revision"), end.output());
        assertTrue(end.output().contains("reentrant lock granted"), end.output());
        assertTrue(
                Pattern.compile("etcd (put|delete|bulk|cas|txn) ok").matcher(end.output()).find(),
                end.output());
    }

    /// The cut-off comes first, while all applications still use the same member.
    @Test
    @Tag("long")
    @ResourceLock(CORES)
    void applicationsProgressDuringFaultsOfTheNetwork() throws Exception {
        End end =
                run(
                        ("--applications --only cut-off,forget,goaway --seconds 0 --serve-within "
                                        + SERVE_WITHIN)
                                .split(" "));
        assertEquals(0, end.code(), end.output());
        assertTrue(end.output().contains("fault cut-off"), end.output());
        assertTrue(end.output().contains("connections forgotten, of clients"), end.output());
        assertTrue(end.output().contains("connections ended by a GOAWAY"), end.output());
    }

    @Test
    @Tag("long")
    void theAutopilotSurvivesASurgeWithAKill() throws Exception {
        End end =
                run(
                        "--autopilot --rounds surge --only kill --calm 0 --seconds 1 --election-timeout 2s"
                                .split(" "));
        assertEquals(0, end.code(), end.output());
        assertTrue(end.output().contains("rounds: surge, with faults"), end.output());
        assertTrue(end.output().contains("reread the keys of 1 periods"), end.output());
    }

    @Test
    @Tag("long")
    void anEntryVisibleAfterACrashSurvivesAPowerLoss() throws Exception {
        End end = run("--members", "1", "--seconds", "0");
        assertEquals(0, end.code(), end.output());
        assertTrue(end.output().contains("a visible entry survived"), end.output());
    }

    @Test
    @Tag("long")
    void readsWithoutABarrierAreFound() throws Exception {
        End end =
                run(
                        "--members",
                        "3",
                        "--seconds",
                        "150",
                        "--serve-within",
                        SERVE_WITHIN,
                        "--sabotage",
                        "no-barrier");
        assertEquals(1, end.code(), end.output());
        assertTrue(end.output().contains(" are not linearizable; "), end.output());
    }
}
