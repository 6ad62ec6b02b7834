package concord.cli.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Commands;
import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.Value;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Members that are restored separately, always with the same token.
@Tag("long")
class RestoredClusterTest {

    @TempDir Path directory;

    private final List<Integer> ports = FreePorts.find(3);
    private final String members =
            "m0@127.0.0.1:%s,m1@127.0.0.1:%s,m2@127.0.0.1:%s".formatted(ports.toArray());
    private final List<Concord> opened = new CopyOnWriteArrayList<>();
    private Commands concord;
    private String file;

    @BeforeEach
    void open() {
        concord = new Commands(directory, Settings.defaults());
        file = save("saved");
    }

    @AfterEach
    void close() {
        opened.forEach(Concord::close);
        concord.close();
    }

    @Test
    void aLeftoverMemberNeitherJoinsNorUndoesTheNextRestore() {
        List<Concord> first = start(restore(0), restore(1));
        Concord leftover = start(restore(2)).getFirst();
        leftover.store().put("key", Value.of("unwanted"));
        first.forEach(Concord::close);

        List<Concord> second = start(restore(0), restore(1));
        assertNotEquals(leftover.cluster().identity(), second.getFirst().cluster().identity());
        assertEquals(Value.of("saved"), value(second.getFirst()));
        second.getFirst().store().put("key", Value.of("next"));
        Await.until("the leftover to lose its leader", () -> !leftover.status().ready());

        leftover.close();
        assertEquals(Value.of("next"), value(start(restore(2)).getFirst()));
        assertTrue(second.getFirst().cluster().compareStates().agree());
    }

    @Test
    void aMemberThatIsRestoredAgainStaysOutOfTheRunningCluster() {
        Settings founder = restore(0);
        List<Concord> first = start(founder, restore(1));
        Concord late = start(restore(2)).getFirst();

        first.getFirst().close();
        assertWaits(restore(0), "m1 is in a cluster that already had a member m0");
        assertEquals(Value.of("saved"), value(start(founder).getFirst()));
        late.close();
        assertWaits(restore(2), "m0 is in a cluster that already had a member m2");
    }

    /// The note is that of a member which was cut off just after its choice.
    @Test
    void aMemberGivesUpAnIdThatNoMajorityHasLearned() throws IOException {
        Settings cutOff = restore(0);
        assertWaits(cutOff, "to agree on their cluster");
        Path note = cutOff.get(Settings.DATA_DIR).resolve("reunion");
        String chosen = "\"entered\":\"" + UUID.randomUUID() + "\"";
        String json = Files.readAllLines(note).getFirst(); // without its checksum
        Files.writeString(note, json.replace("\"entered\":\"\"", chosen));
        assertTrue(Files.readString(note).contains(chosen));
        assertWaits(cutOff, "to agree on their cluster");

        start(restore(1), restore(2)).getFirst().store().put("key", Value.of("next"));

        assertEquals(Value.of("next"), value(start(cutOff).getFirst()));
    }

    @Test
    void aLateMemberFindsOneThatHasMoved() {
        Settings second = restore(1);
        start(restore(0), second).getLast().close();
        int port = FreePorts.find(1).getFirst();
        String moved = members.replace(":" + ports.get(1), ":" + port);
        start(
                second.toBuilder()
                        .set(ClusterSettings.PORT, port)
                        .set(ClusterSettings.MEMBERS, moved)
                        .build());
        Settings late =
                restore(2).toBuilder()
                        .set(ClusterSettings.OPEN_TIMEOUT, Duration.ofSeconds(20))
                        .build();
        assertEquals(Value.of("saved"), value(start(late).getFirst()));
    }

    /// Another member may since have been added under its name.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatWasRemovedBeforeItsFirstStartStaysOut(boolean hasSuccessor) {
        List<Concord> two = start(restore(0), restore(1));
        two.getFirst().cluster().remove("m2");
        two.forEach(RestoredClusterTest::value);
        Settings late = restore(2);
        if (hasSuccessor) {
            Settings empty =
                    late.toBuilder()
                            .set(Settings.DATA_DIR, directory.resolve("successor"))
                            .set(Settings.CLUSTER_NAME, two.getFirst().cluster().identity().name())
                            .build();
            var successor =
                    CompletableFuture.supplyAsync(
                            () -> Concord.open(empty), Thread.ofPlatform()::start);
            two.getFirst().cluster().add("m2", "127.0.0.1:" + ports.get(2));
            successor.join().close();
            two.forEach(RestoredClusterTest::value);
        }

        String why =
                assertThrows(ConcordException.OpenFailed.class, () -> Concord.open(late).close())
                        .toString();
        assertTrue(why.contains("was removed from cluster"), why);
    }

    @Test
    void aMemberFromAnotherFileStaysOutAndSaysWhy() {
        List<Concord> two = start(restore(1), restore(2));
        file = save("other");
        assertWaits(restore(0), "m1 was not restored with the same file");
        assertEquals(Value.of("saved"), value(two.getFirst()));
    }

    @Test
    void aMemberWhoseOthersNeverStartCanBeRecovered() {
        Settings alone = restore(0);
        assertWaits(alone, "Waiting for 2 of the 3 restored members");
        Concord.recover(alone, Set.of("m1", "m2"));
        assertEquals(Value.of("saved"), value(start(alone).getFirst()));
    }

    private String save(String value) {
        concord.member().store().put("key", Value.of(value));
        return concord.member().backups().create(directory).name();
    }

    private Settings restore(int member) {
        String data = UUID.randomUUID().toString();
        String line =
                "snapshot restore %s --data-dir %s --name m%s --initial-cluster-token t --initial-cluster %s"
                        .formatted(file, data, member, members.replace("@", "=http://"));
        concord.run(line.split(" ", -1)).ok();
        return Settings.parse(
                Map.of(
                        "data.dir",
                        directory.resolve(data).toString(),
                        "node.id",
                        "m" + member,
                        "raft.port",
                        "" + ports.get(member),
                        "cluster.members",
                        members,
                        "cluster.open-timeout",
                        "1m",
                        "limits.operation-timeout",
                        "30s"));
    }

    private List<Concord> start(Settings... all) {
        List<CompletableFuture<Concord>> starting =
                Stream.of(all)
                        .map(it ->
                                CompletableFuture.supplyAsync(
                                        () -> Concord.open(it), Thread.ofPlatform()::start))
                        .toList();
        List<Concord> started = starting.stream().map(CompletableFuture::join).toList();
        opened.addAll(started);
        return started;
    }

    private static void assertWaits(Settings member, String reason) {
        Settings impatient =
                member.toBuilder().set(ClusterSettings.OPEN_TIMEOUT, Duration.ofSeconds(1)).build();
        Await.until(
                reason,
                () ->
                        assertThrows(
                                        ConcordException.OpenFailed.class,
                                        () -> Concord.open(impatient).close())
                                .toString()
                                .contains(reason));
    }

    private static Value value(Concord member) {
        return member.store().get("key").orElseThrow().value();
    }
}
