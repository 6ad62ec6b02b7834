package concord.raft.membership.autopilot;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Cluster;
import concord.core.ConcordException;
import concord.raft.Brakes;
import concord.testkit.Await;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A candidate ignores the vote of an empty log, so no majority may depend on one.
@Tag("long")
class EmptyFounderTest {

    @Test
    @Timeout(40)
    void aFounderCountsInAChangeOnlyOnceItHasStoredAnEntry(@TempDir Path directory) {
        try (Fleet fleet =
                new Fleet(directory)
                        .set("cluster.autopilot", "false")
                        .set("raft.election-timeout", "30s")) {
            fleet.list("a").list("b").brakes("c").hold(Brakes.On.SYNC);
            var opening = fleet.begin("c").getFirst();
            fleet.set("raft.election-timeout", "1s").start("a", "b");
            Await.until("the first sync of c", fleet.brakes("c")::isHanging);
            String leader = fleet.leader();
            Cluster cluster = fleet.get(leader).cluster();
            var refused =
                    assertThrows(
                            ConcordException.Unavailable.class,
                            () -> cluster.remove(leader.equals("a") ? "b" : "a"));
            assertTrue(refused.toString().contains("nothing was written"), refused::toString);
            fleet.brakes("c").release();
            opening.join();
        }
    }
}
