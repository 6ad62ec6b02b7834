package concord.cli.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Commands;
import concord.core.Backup;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Settings;
import concord.core.Value;
import concord.core.Watch;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Restores Concord's own backups. `EtcdSnapshotIT` has etcd's files.
class SnapshotCommandsTest {

    private static final String PAIR =
            " --initial-cluster-token=t --name a --initial-cluster a=http://a:1,b=http://b:1";

    @TempDir Path directory;

    private Commands concord;
    private Entry saved;
    private Backup backup;

    @BeforeEach
    void save() {
        concord = new Commands(directory, Settings.defaults());
        concord.member().store().put("key", Value.of("saved"));
        saved = concord.member().store().get("key").orElseThrow();
        backup = concord.member().backups().create(directory);
    }

    @AfterEach
    void close() {
        concord.close();
    }

    @Test
    void statusDescribesABackup() {
        assertEquals(
                "{\"hash\":%s,\"revision\":1,\"totalKey\":1,\"totalSize\":%s}"
                        .formatted(Long.parseLong(backup.stateHash(), 0, 8, 16), backup.bytes()),
                concord.run("snapshot", "status", backup.name(), "-w", "json").ok());
    }

    @Test
    void membersThatAreRestoredSeparatelyFormOneCluster() {
        Object[] ports = FreePorts.find(3).toArray();
        String urls =
                "m0=http://127.0.0.1:%s,m1=http://127.0.0.1:%s,m2=http://127.0.0.1:%s"
                        .formatted(ports);
        List<CompletableFuture<Concord>> members =
                Stream.of(0, 1, 2)
                        .map(i -> {
                            restore("--initial-cluster " + urls + " --name m" + i).ok();
                            var settings =
                                    Map.of(
                                            "node.id",
                                            "m" + i,
                                            "raft.port",
                                            "" + ports[i],
                                            "cluster.members",
                                            urls.replace("=http://", "@"));
                            return CompletableFuture.supplyAsync(
                                    () -> open("m" + i + ".etcd", settings),
                                    Thread.ofPlatform()::start);
                        })
                        .toList();
        try (Concord first = members.get(0).join();
                Concord second = members.get(1).join();
                Concord third = members.get(2).join()) {
            Await.until(
                    "a new history begins without a write",
                    () ->
                            Stream.of(first, second, third)
                                    .allMatch(it -> it.status().revision() > 1_000_000_000));

            first.store().put("next", Value.of(1));
            assertTrue(second.store().get("next").isPresent());
            assertEquals(saved, third.store().get("key").orElseThrow());
            assertTrue(first.cluster().compareStates().agree());
        }
    }

    @Test
    void restoringAFileAgainRepeatsNoRevision() throws IOException {
        long lost = concord.member().store().put("key", Value.of("lost")).revision();
        assertNotEquals(clusterId("once"), clusterId("twice"));
        for (String data : List.of("once", "twice")) {
            try (Concord member = open(data, Map.of())) {
                assertEquals(saved, member.store().get("key").orElseThrow());
                long revision = member.store().put("key", Value.of("lost")).revision();
                assertTrue(revision > lost, revision + " after " + lost);
                Watch old = Watch.all().from(lost + 1);
                assertThrows(ConcordException.Compacted.class, () -> member.store().watch(old));
                lost = revision;
            }
        }
        try (Concord restarted = open("twice", Map.of())) {
            assertEquals(lost + 1, restarted.store().put("key", Value.of(1)).revision());
        }
    }

    @Test
    @Tag("long")
    void aSoleMemberDoesNotStartAsOneOfSeveral() {
        restore("--mark-compacted --bump-revision 1000000000").ok();
        var pair = Map.of("cluster.members", "n1@127.0.0.1:1,n2@127.0.0.1:2");
        var seed =
                Map.of(
                        "cluster.members",
                        "n1@127.0.0.1:1",
                        "cluster.autopilot",
                        "true",
                        "cluster.bootstrap-expect",
                        "3");
        var discovered =
                Map.of(
                        "cluster.members",
                        "n1@127.0.0.1:1",
                        "cluster.discovery",
                        "dns",
                        "cluster.dns-name",
                        "localhost:2",
                        "cluster.bootstrap-expect",
                        "3");
        for (var several : List.of(pair, seed, discovered)) {
            assertSays(
                    "restored as a cluster of one",
                    assertThrows(
                                    ConcordException.OpenFailed.class,
                                    () -> open("default.etcd", several))
                            .toString());
        }
        try (Concord member = open("default.etcd", Map.of())) {
            assertTrue(member.status().revision() > 1_000_000_000);
        }
    }

    @Test
    void onlyTheSameFileMembersAndTokenGiveTheSameProvisionalId() throws IOException {
        String id = clusterId("a" + PAIR);
        assertEquals(
                id,
                clusterId(
                        "b --initial-cluster-token=t --name b --initial-cluster b=http://b:1,a=http://a:1"));
        assertNotEquals(id, clusterId("token" + PAIR.replace("=t ", "=u ")));
        assertNotEquals(id, clusterId("members" + PAIR + ",c=http://c:1"));
        concord.member().store().put("key", Value.of("later"));
        backup = concord.member().backups().create(directory);
        assertNotEquals(id, clusterId("file" + PAIR));
    }

    @Test
    void onlyASoleMemberTakesAnotherNameAndOnlyAtItsFirstStart() {
        restore("--data-dir sole").ok();
        open("sole", Map.of("node.id", "first")).close();
        restore("--data-dir pair" + PAIR).ok();

        assertSays("belongs to node.id 'first'", refusedStart("sole"));
        assertSays("belongs to node.id 'a'", refusedStart("pair"));
    }

    @Test
    void takesAnEmptyVolumeButNoDirectoryWithData() throws IOException {
        Files.createDirectories(directory.resolve("volume/lost+found"));
        String id = clusterId("volume");

        assertSays("is not empty", restore("--data-dir volume").failed());
        assertEquals(id, Files.readString(directory.resolve("volume/cluster")));
    }

    @Test
    void refusesABackupThatIsCutShort() throws IOException {
        Path file = directory.resolve(backup.name());
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) backup.bytes() - 1));

        assertSays("cut short", concord.run("snapshot", "status", backup.name()).failed());
        assertSays("cut short", restore("--skip-hash-check").failed());
        assertFalse(Files.exists(directory.resolve("default.etcd")));
    }

    @ParameterizedTest
    @CsvSource({
        "--initial-cluster a=http://a:1, no member named default",
        "--initial-cluster default=a:1, expected http://HOST:PORT",
        "--initial-cluster default=http://a:1 --initial-advertise-peer-urls http://a:2, correct one",
        "--initial-advertise-peer-urls http://0.0.0.0:1, no member can connect",
        "-w yaml, must be one of"
    })
    void refusesWrongFlags(String flags, String message) {
        assertSays(message, restore(flags).refused());
        assertFalse(Files.exists(directory.resolve("default.etcd")));
    }

    private Commands.Ended restore(String flags) {
        return concord.run(("snapshot restore " + backup.name() + " " + flags).split(" ", -1));
    }

    private String clusterId(String dataAndFlags) throws IOException {
        restore("--data-dir " + dataAndFlags).ok();
        return Files.readString(directory.resolve(dataAndFlags.split(" ", -1)[0], "cluster"));
    }

    private Concord open(String data, Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("data.dir", directory.resolve(data).toString());
        return Concord.open(Settings.parse(settings));
    }

    private String refusedStart(String data) {
        return assertThrows(ConcordException.OpenFailed.class, () -> open(data, Map.of()))
                .toString();
    }

    private static void assertSays(String expected, String said) {
        assertTrue(said.contains(expected), said);
    }
}
