package concord.system.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import concord.client.Client;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Member;
import concord.core.Range;
import concord.core.Role;
import concord.core.Settings;
import concord.core.Value;
import concord.core.recipe.Lock;
import concord.image.HttpApi;
import concord.image.Image;
import concord.testkit.Await;
import concord.testkit.ProcessCluster;
import concord.testkit.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Three members of a release are upgraded one by one while callers write.
@Tag("long")
@Tag("system")
class UpgradeIT {

    /// Only the test changes the leader. Members compare their states all the time, and one that
    /// differs stops; snapshots are frequent and small, so a member that was down gets one.
    private static final List<String> OPTIONS =
            List.of(
                    "--raft-election-timeout=2s",
                    "--cluster-check-interval=1s",
                    "--snapshot-log-bytes=1MiB",
                    "--history-revisions=100");

    private static final Pattern FIRST_ENTRY = Pattern.compile("log_(?:inprogress_)?(\\d+).*");
    private static final Pattern APPLIED = Pattern.compile("\"applied_index\":(\\d+)");

    @TempDir Path directory;

    @ParameterizedTest(name = "TLS: {0}")
    @ValueSource(booleans = {false, true})
    void nothingThatWasAcknowledgedIsLostAndNoMemberStops(boolean tls) throws Exception {
        Path old = ReleasedImage.V0_1_0.concord();
        try (ProcessCluster cluster = ProcessCluster.start(old, 3, directory, options(tls));
                Callers callers = new Callers(cluster.ids().stream().map(cluster::http).toList())) {
            progress(callers);

            // An old member leads an upgraded one.
            cluster.awaitLeader();
            transfer(old, cluster, "n1");
            upgrade(cluster, "n2");
            progress(callers);

            // The new one leads, and an old one that was down gets its snapshot.
            transfer(old, cluster, "n2");
            long last = applied(cluster, "n3");
            cluster.stop("n3");
            transfer(old, cluster, "n1");
            transfer(old, cluster, "n2"); // a new term closes the segment, so it can be purged
            Await.until(
                    () -> "the log of n2 to begin behind " + last,
                    Image.PATIENCE,
                    () -> {
                        outgrow(cluster);
                        return firstEntry("n2") > last + 1;
                    });
            cluster.restart("n3", old);
            progress(callers);
            upgrade(cluster, "n1");
            progress(callers);

            // The last old member leads the upgraded ones.
            transfer(Image.CONCORD, cluster, "n3");
            progress(callers);
            transfer(Image.CONCORD, cluster, "n1");
            upgrade(cluster, "n3");
            progress(callers);

            // An upgraded leader stops cleanly under load.
            String leader = cluster.awaitLeader();
            assertEquals(0, cluster.stop(leader), "the exit code of the leader " + leader);
            cluster.restart(leader, Image.CONCORD);
            progress(callers);

            assertNothingIsLost(cluster, callers);
        }
    }

    /// Each build leads while members of the other restart, leave, and join with or without a disk.
    @Test
    void theAutopilotTakesAClusterWithASecretThroughAnUpgrade() throws Exception {
        Path old = ReleasedImage.V0_2_0.concord();
        List<String> options = new ArrayList<>(OPTIONS);
        options.add("--cluster-autopilot=true");
        options.add("--cluster-leave-on-stop=true");
        options.add("--cluster-secret=7c41e0b95ad2486f93b1");
        try (ProcessCluster cluster = ProcessCluster.start(old, 3, directory, options);
                Callers callers = new Callers(cluster.ids().stream().map(cluster::http).toList())) {
            settle(cluster, callers, "n1");
            upgrade(cluster, "n2");
            settle(cluster, callers, "n1");
            replace(cluster, "n3", Image.CONCORD);
            settle(cluster, callers, "n2");

            replace(cluster, "n3", old); // the rollout is taken back
            settle(cluster, callers, "n2");
            assertEquals(0, cluster.stop("n1"));
            cluster.restart("n1", old);
            settle(cluster, callers, "n2");

            cluster.kill("n3"); // it keeps its seat
            cluster.restart("n3", Image.CONCORD);
            settle(cluster, callers, "n1");
            upgrade(cluster, "n1");
            settle(cluster, callers, "n1");
            assertNothingIsLost(cluster, callers);
        }
    }

    /// The command of 0.2.0 runs that release's recipe; the embedded member takes a lock in one
    /// round.
    @Test
    void locksOfTheLastReleaseAndOfThisBuildExcludeEachOther() throws Exception {
        Path old = ReleasedImage.V0_2_0.concord();
        var settings = Map.of("http.port", "0", "metrics.port", "http");
        try (Concord member = Concord.inMemory(Settings.parse(settings))) {
            var environment = Map.of("CONCORD_ENDPOINT", member.serve().getFirst());
            String script = "touch began; until [ -e end ]; do sleep 0.1; done";
            List<String> command = List.of("lock", "job", "sh", "-c", script);
            Lock lock = new Lock(member.store(), "job", Duration.ofMinutes(5));

            Lock.Held first = lock.acquire(Duration.ZERO).orElseThrow();
            try (ServerProcess second = ServerProcess.run(old, directory, environment, command)) {
                Await.until("a waiter", () -> member.store().count(Range.prefix("locks/")) == 2);
                assertFalse(Files.exists(directory.resolve("began")));
                first.close();

                Await.until("the handover", () -> Files.exists(directory.resolve("began")));
                assertEquals(Optional.empty(), lock.acquire(Duration.ZERO));
                Files.createFile(directory.resolve("end"));
                lock.acquire(Image.PATIENCE).orElseThrow().close();
                second.succeed();
            }
        }
    }

    private void replace(ProcessCluster cluster, String id, Path build) throws IOException {
        assertEquals(0, cluster.stop(id), id);
        Files.move(directory.resolve(id), Files.createTempDirectory(directory, "gone").resolve(id));
        cluster.restart(id, build);
    }

    /// Waits until all three vote under this leader, and callers write.
    private static void settle(ProcessCluster cluster, Callers callers, String leader) {
        try (Client client = Client.connect(cluster.http(leader).toString())) {
            Await.until(
                    () -> "three voters under " + leader + ": " + client.cluster().members(),
                    Image.PATIENCE,
                    () -> leadsThreeVoters(client));
        }
        progress(callers);
    }

    private static boolean leadsThreeVoters(Client client) {
        try {
            List<Member> members = client.cluster().members();
            if (members.size() != 3 || members.stream().anyMatch(it -> it.role() == Role.LEARNER)) {
                return false;
            }
            client.cluster().transfer(client.status().node());
            return true;
        } catch (ConcordException e) {
            IO.println("not settled yet: " + e);
            return false;
        }
    }

    private static void assertNothingIsLost(ProcessCluster cluster, Callers callers)
            throws InterruptedException {
        Set<String> written = new HashSet<>(callers.end());
        System.out.println("upgraded one by one: " + callers);
        for (String id : cluster.ids()) {
            try (Client client = Client.connect(cluster.http(id).toString());
                    Stream<Entry> entries = client.store().stream(Range.all().withoutValues())) {
                Set<String> lost = new HashSet<>(written);
                entries.forEach(entry -> lost.remove(entry.key().text().orElseThrow()));
                assertEquals(Set.of(), lost, id);
            }
        }
        for (String id : cluster.ids()) {
            assertEquals(0, cluster.stop(id), id);
        }
    }

    private List<String> options(boolean tls) {
        List<String> options = new ArrayList<>(OPTIONS);
        if (tls) {
            Image.concord(directory, "cert", "generate").succeed();
            options.add("--raft-tls-cert=" + directory.resolve("certs/server.pem"));
            options.add("--raft-tls-key=" + directory.resolve("certs/server-key.pem"));
            options.add("--raft-tls-ca=" + directory.resolve("certs/ca.pem"));
        }
        return options;
    }

    /// Puts one key over and over: members keep as much log as their snapshot is large.
    private static void outgrow(ProcessCluster cluster) {
        byte[] noise = new byte[200_000];
        new Random(1).nextBytes(noise);
        try (Client client = Client.connect(cluster.http("n1").toString())) {
            for (int i = 0; i < 20; i++) {
                client.store().put("large", Value.raw(noise));
            }
        }
    }

    private static void upgrade(ProcessCluster cluster, String id) {
        assertEquals(0, cluster.stop(id), id);
        cluster.restart(id, Image.CONCORD);
    }

    /// Waits until callers of every kind have written more, with all members there.
    private static void progress(Callers callers) {
        int before = callers.count();
        Await.until(
                () -> "writes: " + callers, Image.PATIENCE, () -> callers.count() > before + 200);
    }

    /// Transfers leadership with the given version's command line.
    private void transfer(Path concord, ProcessCluster cluster, String to) {
        String any = cluster.http("n1").toString();
        Await.until(
                () -> to + " to lead",
                Image.PATIENCE,
                () -> {
                    try (ServerProcess command =
                            ServerProcess.run(
                                    concord,
                                    directory,
                                    Map.of("CONCORD_ENDPOINT", any),
                                    List.of("cluster", "transfer", to))) {
                        return command.end().code() == 0 && cluster.awaitLeader().equals(to);
                    }
                });
    }

    private static long applied(ProcessCluster cluster, String id) {
        URI member = cluster.http(id);
        try (HttpApi api = new HttpApi(member)) {
            Matcher index = APPLIED.matcher(api.status().body());
            if (!index.find()) {
                throw new AssertionError(api.status().body());
            }
            return Long.parseLong(index.group(1));
        }
    }

    /// The index at which the log of a member begins.
    private long firstEntry(String id) {
        try (Stream<Path> files = Files.walk(directory.resolve(id).resolve("raft"))) {
            return files.map(file -> FIRST_ENTRY.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .mapToLong(name -> Long.parseLong(name.group(1)))
                    .min()
                    .orElse(0);
        } catch (IOException | java.io.UncheckedIOException e) {
            return 0; // a segment was deleted during the walk
        }
    }
}
