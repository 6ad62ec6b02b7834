package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The console output of an embedded member with default options.
class QuietTest {

    private static final String BACKEND = "slf4j-jdk14";
    private static final String SECRET = "7c41e0b95ad2486f93b1";

    @TempDir Path directory;

    /// Starts and stops twice, the second time with a log to replay.
    static final class Standalone {
        public static void main(String[] arguments) {
            for (int run = 0; run < 2; run++) {
                try (Concord concord = Concord.open(Path.of(arguments[0]))) {
                    concord.store().put("greeting", Value.of("hello"));
                    System.out.println(concord.store().get("greeting", String.class).orElseThrow());
                }
            }
        }
    }

    @Test
    @Tag("long")
    void aStandaloneMemberPrintsNothingOnTheClassPath() throws Exception {
        assertEquals(
                List.of("hello", "hello"), run(withoutBackend(), Standalone.class, "" + directory));
    }

    @Test
    @Tag("long")
    void norWithABackendOfSlf4j() throws Exception {
        assertEquals(
                List.of("hello", "hello"),
                run(ChildJvm.classes(), Standalone.class, "" + directory));
    }

    @Test
    @Tag("long")
    void norOnTheModulePath() throws Exception {
        List<String> all = withoutBackend();
        String printed =
                ChildJvm.run(
                        List.of(
                                "-p",
                                ChildJvm.path(
                                        all.stream()
                                                .skip(1)
                                                .filter(it -> !it.contains("surefire"))
                                                .toList()),
                                "--patch-module=concord.raft=" + all.getFirst(),
                                "-m",
                                "concord.raft/" + Standalone.class.getName(),
                                "" + directory));
        assertEquals(List.of("hello", "hello"), printed.lines().toList());
    }

    /// Logs through one of Ratis' own loggers.
    static final class Trouble {
        public static void main(String[] arguments) {
            var log = FileUtils.LOG;
            log.info("routine");
            log.warn("{}: Failed to recognize the leader", "n1");
            log.warn(
                    "Failed requestVote",
                    new IllegalStateException("log is expected to be opened but it is CLOSED"));
            log.warn("Failed appendEntries: {}", "connection refused");
            log.error("{}: Failed requestVote", "n1", new IOException("No space left"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFaultsOfRatisReachTheUser(boolean hasBackend) throws Exception {
        List<String> lines = run(hasBackend ? ChildJvm.classes() : withoutBackend(), Trouble.class);
        assertEquals(
                List.of(
                        "WARNING: Failed appendEntries: connection refused",
                        "SEVERE: n1: Failed requestVote",
                        "java.io.IOException: No space left"),
                lines.stream()
                        .filter(line -> line.matches("([A-Z4]+|java\\S+)(\\(.\\))?: .*"))
                        .toList());
    }

    /// Joins the others, takes or avoids the lead, and stops amid their writes and its own.
    static final class Member {
        public static void main(String[] arguments) {
            Settings settings =
                    Settings.parse(
                            Map.of(
                                    "node.id",
                                    "n3",
                                    "cluster.name",
                                    "test",
                                    "data.dir",
                                    arguments[0],
                                    "raft.port",
                                    arguments[1],
                                    "cluster.members",
                                    arguments[2],
                                    "cluster.secret",
                                    SECRET,
                                    "raft.election-timeout",
                                    "2s"));
            try (Concord concord = Concord.open(settings)) {
                Store store = concord.store().timeout(Duration.ofSeconds(30));
                store.put("key", Value.of(0));
                concord.cluster().transfer(arguments[3]);
                Durable.fill(store, "key", 200, 100);
                System.err.println("stopping");
                for (int i = 0; i < 200; i++) {
                    var _ = store.async().put("key", Value.of(i));
                }
            }
        }
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"n1", "n3"})
    void aClusterMemberStopsWithoutAWarning(String leader) throws Exception {
        try (TestCluster cluster =
                TestCluster.of(3)
                        .set("cluster.secret", SECRET)
                        .electionTimeout(Duration.ofSeconds(2))
                        .start(directory)) {
            Settings third = cluster.member("n3").settings();
            String members =
                    cluster.ids().stream()
                            .map(id -> id + "@" + cluster.address(id))
                            .collect(Collectors.joining(","));
            cluster.stop("n3");
            List<String> lines =
                    run(
                            withoutBackend(),
                            Member.class,
                            "" + cluster.directory("n3"),
                            "" + third.get(ClusterSettings.PORT),
                            members,
                            leader);
            String all = String.join("\n", lines);
            String stop = all.substring(all.indexOf("stopping"));
            assertTrue(stop.contains("INFO: Member n3 is closed."), all);
            assertFalse(stop.contains("WARNING") || stop.contains("SEVERE"), stop);
            assertFalse(all.contains("sun.misc.Unsafe") || all.contains("restricted method"), all);
            assertFalse(all.contains("SLF4J"), all);
        }
    }

    private static List<String> withoutBackend() {
        return ChildJvm.classes().stream().filter(entry -> !entry.contains(BACKEND)).toList();
    }

    private static List<String> run(List<String> classes, Class<?> main, String... arguments)
            throws Exception {
        List<String> command =
                new ArrayList<>(
                        List.of(
                                "-Duser.language=en",
                                "-cp",
                                ChildJvm.path(classes),
                                main.getName()));
        command.addAll(List.of(arguments));
        return ChildJvm.run(command).lines().toList();
    }
}
