package concord.reliability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.parallel.ResourceAccessMode.READ;
import static org.junit.jupiter.api.parallel.ResourceLockTarget.CHILDREN;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
@Tag("faults")
class ReliabilityIT {
    /// The tests share the processors, except one that judges times.
    static final String CORES = "cores";

    private static final Duration LIMIT = Duration.ofMinutes(10);

    /// For all members together, on a machine that may be slow.
    private static final String SERVE_WITHIN = "60";

    @TempDir Path directory;

    private End run(String... arguments) throws IOException, InterruptedException {
        return End.of(directory, LIMIT, List.of(arguments));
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
    void aLeaderThatOnlySendsHeartbeatsIsReplaced() throws Exception {
        End end =
                run(
                        "--serve-within",
                        SERVE_WITHIN,
                        "--seconds",
                        "21",
                        "--only",
                        "blocked-leader,narrow-leader");

        assertEquals(0, end.code(), end.output());
        assertTrue(end.output().contains("cannot be called, and the others write"), end.output());
        assertTrue(end.output().contains("large packets, and the others write"), end.output());
    }

    @Test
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
    void anEntryVisibleAfterACrashSurvivesAPowerLoss() throws Exception {
        End end = run("--members", "1", "--seconds", "0");
        assertEquals(0, end.code(), end.output());
        assertTrue(end.output().contains("a visible entry survived"), end.output());
    }

    @Test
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
