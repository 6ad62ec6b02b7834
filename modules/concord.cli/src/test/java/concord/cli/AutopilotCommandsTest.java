package concord.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.shell.ExitCode;
import concord.core.Concord;
import concord.core.Quorum;
import concord.core.Settings;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.logging.LogManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands on a cluster whose members have chosen their own names.
@Tag("long")
class AutopilotCommandsTest {

    @TempDir Path directory;
    private final List<Integer> ports = FreePorts.find(2);

    @AfterEach
    void restoreLogging() throws IOException {
        LogManager.getLogManager().readConfiguration();
    }

    private Map<String, String> settings(int member) {
        return Map.of(
                "cluster.autopilot", "true",
                "cluster.voters", "1",
                "cluster.bootstrap-expect", "1",
                "cluster.members", "seed@127.0.0.1:" + ports.getFirst(),
                "cluster.open-timeout", "1m",
                "raft.port", ports.get(member).toString(),
                "http.port", "0",
                "data.dir", directory.resolve("member" + member).toString());
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.replaceAll(" +", " ").contains(part), text);
    }

    @Test
    void aLearnerThatHasLostItsVoterSaysSoAndIsRecovered() throws IOException {
        List<String> lines = new ArrayList<>();
        settings(1).forEach((name, text) -> lines.add(name + ": " + text));
        Files.write(directory.resolve("concord.yaml"), lines);
        Concord first = Concord.open(Settings.parse(settings(0)));
        try (Commands concord =
                new Commands(directory, Concord.open(Settings.parse(settings(1))))) {
            String voter = first.status().node();
            String learner = concord.member().status().node();
            Await.until("a decision", () -> !concord.member().quorum().decisions().isEmpty());
            Quorum.Decision last = concord.member().quorum().decisions().getLast();

            String status = concord.run("cluster", "status").ok();
            assertHas(
                    "\nvoters %s\nlearners %s\nmissing -\nmay fail 0\nautopilot 2"
                            .formatted(voter, learner),
                    status);
            assertHas(last.reason(), status);
            assertHas(
                    "\"quorum\":{\"voters\":[\"%s\"],\"learners\":[\"%s\"]"
                            .formatted(voter, learner),
                    concord.run("cluster", "status", "-o", "json").ok());
            String healthy = concord.run("doctor").out();
            assertHas("ok data.dir " + directory.resolve("member1") + " is writable", healthy);
            assertHas(last.reason(), healthy);

            first.close();
            Await.until("the voter is missed", () -> concord.member().quorum().tolerance() < 0);
            assertHas("may fail the majority is lost", concord.run("cluster", "status").out());
            Commands.Ended doctor = concord.run("doctor");
            assertEquals(ExitCode.FAILED, doctor.code());
            assertHas(
                    "the majority is lost, writes fail start or reconnect " + voter + "; if",
                    doctor.out());

            concord.member().close();
            Commands.Ended recovery = concord.run("cluster", "recover", "--lost", voter);
            assertHas(
                    "Recovered: " + learner + " is the only member",
                    recovery.out() + recovery.err());
        } finally {
            first.close();
        }
        aNewInstanceJoinsTheSurvivor();
    }

    private void aNewInstanceJoinsTheSurvivor() {
        Map<String, String> fresh = new HashMap<>(settings(0));
        fresh.put("data.dir", directory.resolve("fresh").toString());
        fresh.put("cluster.members", "seed@127.0.0.1:" + ports.getLast());
        try (Concord survivor = Concord.open(Settings.parse(settings(1)));
                Concord joined = Concord.open(Settings.parse(fresh))) {
            assertEquals(List.of(survivor.status().node()), joined.quorum().voters());
        }
    }
}
