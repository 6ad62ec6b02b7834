package concord.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(600)
class MainTest {

    private record Run(int exitCode, List<String> lines, String details) {}

    private static Run run(String arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode =
                Main.run(
                        new PrintWriter(out),
                        new PrintWriter(err),
                        ("--workers 1 " + arguments).split(" ", -1));
        return new Run(exitCode, out.toString().lines().toList(), err.toString());
    }

    @Test
    @Tag("long")
    @Tag("faults")
    void cleanSeedsGiveTheSameTracesInReverseOrder() {
        Run forwards = run("--seeds 1..3");
        assertEquals(0, forwards.exitCode, forwards.details);
        assertEquals(
                3,
                forwards.lines.stream()
                        .map(it -> it.replaceFirst("seed . ok ", ""))
                        .distinct()
                        .count());
        assertEquals(forwards.lines, run("--seeds 3..1").lines.reversed());
    }

    @Test
    @Tag("long")
    void aFailureComesWithItsTimelineAndItsCommand() {
        Run run = run("--seeds 1..20 --fail-fast --bug no-fsync");
        assertEquals(1, run.exitCode);
        assertTrue(
                run.lines.getLast().matches("seed \\d+ FAILED .*(its sync|not synced).*"),
                run::toString);
        assertTrue(
                run.details.matches(
                        "(?s).* leads in term .*tests/simulation/run --seeds \\d+ --bug no-fsync.*"),
                run.details);
    }

    /// About half of all mutants are found at once.
    @Test
    @Tag("long")
    @Tag("faults")
    void mutantsAreTriedOnASeedThatIsCleanWithoutThem() {
        Run run = run("--seeds 1 --mutants 1..12 --in UpdaterHooks");
        assertTrue(
                run.lines.stream().anyMatch(it -> it.matches("mutant \\d+ UpdaterHooks.*")),
                run::toString);
        assertEquals(0, run.exitCode, run.details);
        assertTrue(run.lines.getFirst().startsWith("seed 1 ok "), run::toString);
        assertEquals(
                Set.of("found,", "SURVIVES", "NOT"),
                run.lines.stream()
                        .skip(1)
                        .map(it -> it.replaceFirst("mutant \\d+ .*?\\): (\\S+).*", "$1"))
                        .collect(Collectors.toSet()),
                run::toString);
    }

    @Test
    void aMutantBeyondTheLastIsRefused() {
        Run run = run("--mutants 1000000");
        assertEquals(2, run.exitCode);
        assertTrue(run.details.contains("--mutants must be from 1 to "), run.details);
    }

    @Test
    void aWrongRangeIsRefused() {
        Run run = run("--seeds 1-5");
        assertEquals(2, run.exitCode);
        assertTrue(run.details.contains("a range like 1..200"), run.details);
    }
}
