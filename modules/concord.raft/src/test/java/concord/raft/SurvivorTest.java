package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Backups;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Store;
import concord.core.Value;
import concord.core.facade.AccessFacade;
import concord.core.request.Attribute;
import concord.core.request.ProtocolRequest;
import concord.core.spi.Subject;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The backups of a member whose cluster has lost its majority.
@Tag("long")
class SurvivorTest {

    @TempDir Path directory;

    @Test
    void aBackupHasTheEntriesThatAreNotKnownToBeCommitted() throws IOException {
        try (TestCluster cluster = TestCluster.of(2).start(directory)) {
            Store store = cluster.awaitLeader().store();
            IntStream.range(0, 50).forEach(i -> store.put("k" + i, Value.of(i)));
            Concord survivor = restartWithoutCommitIndex(cluster);

            assertEquals(50, survivor.backups().create().keys());
            assertEquals(0, survivor.status().revision(), "the member itself must not apply them");
            assertTrue(survivor.status().problem().orElseThrow().contains("figures leave out"));

            cluster.restart("n2");
            cluster.awaitLeader();
            assertFalse(survivor.backups().create().name().contains("incomplete"));
            assertTrue(survivor.cluster().compareStates().agree());
        }
    }

    @Test
    void entriesThatChangeTheRightsAreNotHandedOut() throws IOException {
        try (TestCluster cluster = TestCluster.of(2).start(directory)) {
            var leader = (AccessFacade) cluster.awaitLeader().access();
            var login =
                    new ProtocolRequest.SetAttribute(
                            "users", Attribute.UNSET.next(new byte[1], true), null, Subject.NONE);
            leader.handler().handle(login, leader.context());
            Backups backups = restartWithoutCommitIndex(cluster).backups();
            var refusal = assertThrows(ConcordException.Unavailable.class, backups::create);
            assertTrue(refusal.toString().contains("can hand out no data"), refusal::toString);
        }
    }

    @Test
    void aMemberThatIsCutOffDoesNotBuryANewerBackup() {
        String shared = directory.resolve("backups").toString();
        try (TestCluster cluster = TestCluster.of(3).set("backup.dir", shared).start(directory)) {
            cluster.member("n1").store().put("old", Value.of(1));
            cluster.network().isolate("n1");
            Await.until("n1 is alone", () -> cluster.member("n1").quorum().tolerance() < 0);
            cluster.member("n2").store().put("new", Value.of(1));
            cluster.member("n2").backups().create();

            Backups behind = cluster.member("n1").backups();
            assertThrows(ConcordException.Unavailable.class, behind::create);
            assertEquals(1, behind.create(OutputStream.nullOutputStream()).keys());
        }
    }

    /// As after a power loss, or with the directory of an earlier release.
    private static Concord restartWithoutCommitIndex(TestCluster cluster) throws IOException {
        String id = cluster.member("n1").cluster().identity().id();
        cluster.ids().forEach(cluster::crash);
        Files.deleteIfExists(cluster.directory("n1").resolve("raft/" + id + "/committed"));
        return cluster.restart("n1");
    }
}
