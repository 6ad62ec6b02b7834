package concord.system.compatibility;

import static concord.system.compatibility.MixedCluster.succeeds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import concord.checks.ServerProcess;
import concord.client.Client;
import concord.core.Concord;
import concord.core.Entry;
import concord.core.Member;
import concord.core.Range;
import concord.core.Role;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.recipe.Lock;
import concord.image.Image;
import concord.testkit.Await;
import java.io.IOException;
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
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members of the last release and of this build run together while callers write.
@Tag("long")
@Tag("system")
@Tag("upgrade")
class UpgradeIT {

    /// Only the test changes the leader. Members compare their states all the time, and one that
    /// differs stops; snapshots are frequent and small, so a member that was down gets one.
    private static final List<String> OPTIONS =
            List.of(
                    "--raft-election-timeout=2s",
                    "--cluster-check-interval=1s",
                    "--snapshot-log-bytes=1MiB",
                    "--history-revisions=100");

    private static final String SECRET = "--cluster-secret=7c41e0b95ad2486f93b1";

    private static final Pattern FIRST_ENTRY = Pattern.compile("log_(?:inprogress_)?(\\d+).*");

    @TempDir Path directory;

    private Path old;

    @BeforeEach
    void buildTheLastRelease() throws Exception {
        old = ReleasedImage.LAST.concord();
    }

    @Test
    void fixedMembersWithCertificatesAreUpgradedAndOneIsDowngraded() throws Exception {
        try (MixedCluster cluster = new MixedCluster(directory, certificates());
                Callers callers = form(cluster)) {
            upgradeAllButOne(cluster, callers);
            downgradeLeader(cluster, callers);
            cluster.restart("n3", Image.CONCORD);
            cluster.restart("n1", Image.CONCORD);
            settle(cluster, callers, "n1");
            assertNothingIsLost(cluster, callers);
        }
    }

    /// The secret comes with the upgrade. The last steps are those of `docs/tls.md`.
    @Test
    void fixedMembersOfAnOpenClusterAreUpgradedReplacedAndClosed() throws Exception {
        List<String> options = new ArrayList<>(OPTIONS);
        try (MixedCluster cluster = new MixedCluster(directory, options);
                Callers callers = form(cluster)) {
            options.add(SECRET);
            upgradeAllButOne(cluster, callers);
            downgradeLeader(cluster, callers);

            // A replacement has the same settings, and follows the old member too.
            cluster.transfer("n2");
            cluster.kill("n3");
            cluster.startNewcomer("n4", Image.CONCORD);
            change(cluster, Image.CONCORD, "n2", "replace", "n3", cluster.member("n4"));
            cluster.awaitReady("n4");
            settle(cluster, callers, "n1");
            long last = cluster.applied("n1");
            Await.until("n4 to follow n1", () -> cluster.applied("n4") >= last);
            cluster.restart("n1", Image.CONCORD);

            for (String id : cluster.running()) {
                assertTrue(cluster.answersPlaintext(id), id);
                assertEquals(0, cluster.stop(id), id);
                cluster.launch(id, Image.CONCORD, "--raft-tls-self-signed=true");
                cluster.awaitReady(id);
                assertFalse(cluster.answersPlaintext(id), id);
                callers.awaitProgress();
            }
            assertNothingIsLost(cluster, callers);
        }
    }

    /// At the end, `n1` leads, and only `n3` runs the last release.
    private void upgradeAllButOne(MixedCluster cluster, Callers callers) throws IOException {
        // An old member leads an upgraded one.
        settle(cluster, callers, "n1");
        cluster.restart("n2", Image.CONCORD);
        callers.awaitProgress();

        // The new one leads, and an old one that was down gets its snapshot.
        cluster.transfer("n2");
        long last = cluster.applied("n3");
        assertEquals(0, cluster.stop("n3"));
        cluster.transfer("n1");
        cluster.transfer("n2"); // a new term closes the segment, so it can be purged
        Await.until(
                () -> "the log of n2 to begin behind " + last,
                Image.PATIENCE,
                () -> {
                    outgrow(cluster);
                    return firstEntry(cluster, "n2") > last + 1;
                });
        cluster.start("n3", old);
        callers.awaitProgress();
        cluster.restart("n1", Image.CONCORD);
        callers.awaitProgress();

        // The last old member leads the upgraded ones.
        settle(cluster, callers, "n3");
        settle(cluster, callers, "n1");
    }

    /// The leader stops under load and is downgraded. It follows, and then leads.
    private void downgradeLeader(MixedCluster cluster, Callers callers) throws IOException {
        cluster.restart("n1", old);
        callers.awaitProgress();
        settle(cluster, callers, "n1");
    }

    /// Each build leads while a member of the other leaves and returns.
    @Test
    void theAutopilotUpgradesMembersThatKeepTheirDisks() throws Exception {
        try (MixedCluster cluster = new MixedCluster(directory, autopilot());
                Callers callers = form(cluster)) {
            settle(cluster, callers, "n1");
            cluster.restart("n2", Image.CONCORD);
            settle(cluster, callers, "n2");
            cluster.restart("n1", old);
            settle(cluster, callers, "n2");

            cluster.kill("n3"); // it keeps its seat
            cluster.start("n3", Image.CONCORD);
            settle(cluster, callers, "n1");
            cluster.restart("n1", Image.CONCORD);
            settle(cluster, callers, "n1");
            assertNothingIsLost(cluster, callers);
        }
    }

    /// Any other learner would take the vote of the member that leaves.
    @Test
    void theLastReleaseGivesNoVoteToAMemberThatRefusesIt() throws Exception {
        try (MixedCluster cluster = new MixedCluster(directory, autopilot())) {
            cluster.form(old);
            cluster.launch("n4", Image.CONCORD, "--cluster-learner=true");
            cluster.awaitReady("n4");
            assertEquals(0, cluster.stop("n3"));
            try (Client client = cluster.connect("n1")) {
                List<Role> roles = client.cluster().members().stream().map(Member::role).toList();
                assertEquals(
                        List.of(Role.LEADER, Role.FOLLOWER, Role.LEARNER),
                        roles.stream().sorted().toList());
            }
        }
    }

    /// Each build leads while a member of the other joins. No disk of the first members is left.
    @Test
    void theAutopilotUpgradesMembersThatStartWithEmptyDisks() throws Exception {
        try (MixedCluster cluster = new MixedCluster(directory, autopilot());
                Callers callers = form(cluster)) {
            settle(cluster, callers, "n1");
            restartEmpty(cluster, "n2", Image.CONCORD);
            settle(cluster, callers, "n2");
            restartEmpty(cluster, "n3", old); // as when a rollout is taken back
            settle(cluster, callers, "n3");
            restartEmpty(cluster, "n1", Image.CONCORD);
            settle(cluster, callers, "n3");
            restartEmpty(cluster, "n3", Image.CONCORD);
            settle(cluster, callers, "n3");
            assertNothingIsLost(cluster, callers);
        }
    }

    /// Each leader takes in members of both builds. It gets the commands from the other build's
    /// command line, through a follower of that build.
    @Test
    void membersAreAddedReplacedAndRemovedUnderEitherLeader() throws Exception {
        try (MixedCluster cluster = new MixedCluster(directory, OPTIONS);
                Callers callers = form(cluster)) {
            cluster.restart("n2", Image.CONCORD);

            settle(cluster, callers, "n1");
            cluster.startNewcomer("n4", Image.CONCORD);
            change(cluster, Image.CONCORD, "n2", "add", cluster.member("n4"));
            cluster.startNewcomer("n5", old);
            change(cluster, Image.CONCORD, "n2", "replace", "n3", cluster.member("n5"));
            assertExitsAsRemoved(cluster, "n3");
            change(cluster, Image.CONCORD, "n2", "remove", "n4");
            assertExitsAsRemoved(cluster, "n4");
            assertMembers(cluster, "n1", List.of("n1", "n2", "n5"));

            settle(cluster, callers, "n2");
            cluster.startNewcomer("n6", old);
            change(cluster, old, "n1", "add", cluster.member("n6"));
            cluster.startNewcomer("n7", Image.CONCORD);
            change(cluster, old, "n1", "replace", "n5", cluster.member("n7"));
            assertExitsAsRemoved(cluster, "n5");
            change(cluster, old, "n1", "remove", "n6");
            assertExitsAsRemoved(cluster, "n6");
            assertMembers(cluster, "n2", List.of("n1", "n2", "n7"));

            settle(cluster, callers, "n7");
            assertNothingIsLost(cluster, callers);
        }
    }

    /// The old directory and `n3` both lack the write, and would be a majority.
    @Test
    void aDirectoryThatWasRemovedBeforeTheUpgradeGetsNoVote() throws Exception {
        try (MixedCluster cluster = new MixedCluster(directory, OPTIONS)) {
            cluster.form(old);
            cluster.transfer("n2");
            cluster.kill("n1");
            change(cluster, old, "n2", "remove", "n1");
            Path removed = setAside(cluster, "n1");
            cluster.startNewcomer("n1", old);
            change(cluster, old, "n2", "add", cluster.member("n1"));
            cluster.awaitReady("n1");

            for (String id : List.of("n1", "n3", "n2")) {
                cluster.restart(id, Image.CONCORD);
            }
            cluster.transfer("n2");
            long last = cluster.applied("n2");
            Await.until("n3 to catch up", () -> cluster.applied("n3") >= last);

            cluster.kill("n3");
            try (Client client = cluster.connect("n2")) {
                client.store().put("acknowledged", Value.of(true));
            }
            cluster.kill("n1");
            cluster.kill("n2");

            setAside(cluster, "n1");
            Files.move(removed, cluster.machine("n1"));
            cluster.launch("n3", Image.CONCORD);
            cluster.launch("n1", Image.CONCORD);
            assertFalse(cluster.becomesReady("n1"), "the removed directory of n1 serves");
            assertExitsAsRemoved(cluster, "n1");

            cluster.start("n2", Image.CONCORD);
            cluster.awaitReady("n3");
            for (String id : cluster.running()) {
                try (Client client = cluster.connect(id)) {
                    assertTrue(client.store().get("acknowledged").isPresent(), id);
                }
            }
        }
    }

    @Test
    void locksOfBothReleasesExcludeEachOtherInAMemberOfThisBuild() throws Exception {
        var settings = Map.of("http.port", "0", "metrics.port", "http");
        try (Concord member = Concord.inMemory(Settings.parse(settings))) {
            String endpoint = member.serve().getFirst();
            assertLocksExcludeEachOther(member.store(), endpoint);
            try (Client client = Client.builder(endpoint).timeout(Image.PATIENCE).connect()) {
                assertLocksExcludeEachOther(client.store(), endpoint);
            }
        }
    }

    @Test
    void locksOfBothReleasesExcludeEachOtherInServersOfTheLastAndOutlastAnUpgrade()
            throws Exception {
        try (MixedCluster cluster = new MixedCluster(directory, OPTIONS)) {
            cluster.form(old);
            try (Client client = cluster.connect("n1")) {
                assertLocksExcludeEachOther(client.store(), cluster.http("n2").toString());
            }

            JsonNode hold = cluster.post("n2", "/locks/job", "{\"ttl\": 600}").path("hold");
            cluster.restart("n2", Image.CONCORD);

            String holds = "{\"holds\": [" + hold + "]}";
            assertEquals(hold, cluster.post("n2", "/holds/renew", holds).at("/held/0"));
            assertEquals(hold, cluster.post("n2", "/holds/release", holds).at("/released/0"));
            JsonNode next = cluster.post("n2", "/locks/job", "{\"ttl\": 600}").path("hold");
            holds = "{\"holds\": [" + next + "]}";
            assertEquals(next, cluster.post("n1", "/holds/release", holds).at("/released/0"));
            String beat = "{\"id\": \"" + new UUID(0, 1) + "\", \"count\": 2, \"ttl\": 600}";
            assertEquals(2, cluster.post("n2", "/partitions/p/heartbeat", beat).path("own").size());
        }
    }

    /// The old command runs its release's recipe, beside this build's on the given store.
    private void assertLocksExcludeEachOther(Store store, String endpoint) throws IOException {
        Path flags = Files.createTempDirectory(directory, "flags");
        var environment = Map.of("CONCORD_ENDPOINT", endpoint, "CONCORD_TIMEOUT", "1m");
        String script = "touch began; until [ -e end ]; do sleep 0.1; done";
        List<String> command = List.of("lock", "job", "sh", "-c", script);
        Lock lock = new Lock(store, "job", Duration.ofMinutes(5));

        Lock.Held first = lock.acquire(Image.PATIENCE).orElseThrow();
        try (ServerProcess second = ServerProcess.run(old, flags, environment, command)) {
            Await.until("a waiter", () -> store.count(Range.prefix("locks/")) == 2);
            assertFalse(Files.exists(flags.resolve("began")));
            first.close();

            Await.until("the handover", () -> Files.exists(flags.resolve("began")));
            assertEquals(Optional.empty(), lock.acquire(Duration.ZERO));
            Files.createFile(flags.resolve("end"));
            lock.acquire(Image.PATIENCE).orElseThrow().close();
            second.succeed();
        }
    }

    /// Forms a cluster of the last release, and starts to write to it.
    private Callers form(MixedCluster cluster) throws IOException {
        cluster.form(old);
        return new Callers(cluster.running().stream().map(cluster::http).toList());
    }

    private void restartEmpty(MixedCluster cluster, String id, Path build) throws IOException {
        assertEquals(0, cluster.stop(id), id);
        setAside(cluster, id);
        cluster.start(id, build);
    }

    /// Moves a member's files away, and returns their new place.
    private Path setAside(MixedCluster cluster, String id) throws IOException {
        Path aside = Files.createTempDirectory(directory, "aside").resolve(id);
        return Files.move(cluster.machine(id), aside);
    }

    /// Sends a `cluster` command of a build to a member, again while the leader refuses it because
    /// members lag under the load.
    private void change(MixedCluster cluster, Path build, String through, String... arguments) {
        String endpoint = cluster.http(through).toString();
        var environment = Map.of("CONCORD_ENDPOINT", endpoint, "CONCORD_TIMEOUT", "1m");
        List<String> command = Stream.concat(Stream.of("cluster"), Stream.of(arguments)).toList();
        Await.until(
                "a healthy cluster for " + command,
                () -> {
                    try (ServerProcess process =
                            ServerProcess.run(build, directory, environment, command)) {
                        ServerProcess.End end = process.end();
                        assertTrue(
                                end.code() == 0 || end.err().contains("unhealthy cluster"),
                                command + ": " + end);
                        return end.code() == 0;
                    }
                });
    }

    /// Waits until three members vote under this leader, and callers write.
    private static void settle(MixedCluster cluster, Callers callers, String leader) {
        try (Client client = cluster.connect(leader)) {
            Await.until(
                    () -> "three voters: " + client.cluster().members(),
                    Image.PATIENCE,
                    () -> succeeds(() -> hasThreeVoters(client.cluster().members())));
        }
        cluster.transfer(leader);
        callers.awaitProgress();
    }

    private static boolean hasThreeVoters(List<Member> members) {
        return members.size() == 3 && members.stream().noneMatch(it -> it.role() == Role.LEARNER);
    }

    private static void assertExitsAsRemoved(MixedCluster cluster, String id) {
        cluster.awaitExit(id);
        assertTrue(cluster.log(id).contains("was removed from cluster"), cluster.log(id));
    }

    private static void assertMembers(MixedCluster cluster, String leader, List<String> ids) {
        try (Client client = cluster.connect(leader)) {
            assertEquals(ids, client.cluster().members().stream().map(Member::id).toList());
            assertEquals(Role.LEADER, client.status().role(), leader);
        }
    }

    private static void assertNothingIsLost(MixedCluster cluster, Callers callers)
            throws InterruptedException {
        Set<String> written = new HashSet<>(callers.end());
        System.out.println("upgraded one by one: " + callers);
        for (String id : cluster.running()) {
            try (Client client = cluster.connect(id);
                    Stream<Entry> entries = client.store().stream(Range.all().withoutValues())) {
                Set<String> lost = new HashSet<>(written);
                entries.forEach(entry -> lost.remove(entry.key().text().orElseThrow()));
                assertEquals(Set.of(), lost, id);
            }
        }
        for (String id : cluster.running()) {
            assertEquals(0, cluster.stop(id), id);
            assertFalse(cluster.log(id).contains("Alarm:"), () -> cluster.log(id));
        }
    }

    private static List<String> autopilot() {
        List<String> options = new ArrayList<>(OPTIONS);
        options.add("--cluster-autopilot=true");
        options.add("--cluster-leave-on-stop=true");
        options.add(SECRET);
        return options;
    }

    private List<String> certificates() {
        List<String> options = new ArrayList<>(OPTIONS);
        Image.concord(directory, "cert", "generate").succeed();
        options.add("--raft-tls-cert=" + directory.resolve("certs/server.pem"));
        options.add("--raft-tls-key=" + directory.resolve("certs/server-key.pem"));
        options.add("--raft-tls-ca=" + directory.resolve("certs/ca.pem"));
        return options;
    }

    /// Puts one key over and over: members keep as much log as their snapshot is large.
    private static void outgrow(MixedCluster cluster) {
        byte[] noise = new byte[200_000];
        new Random(1).nextBytes(noise);
        try (Client client = cluster.connect("n1")) {
            for (int i = 0; i < 20; i++) {
                client.store().put("large", Value.raw(noise));
            }
        }
    }

    /// The index at which the log of a member begins.
    private static long firstEntry(MixedCluster cluster, String id) {
        try (Stream<Path> files = Files.walk(cluster.machine(id).resolve("data/raft"))) {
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
