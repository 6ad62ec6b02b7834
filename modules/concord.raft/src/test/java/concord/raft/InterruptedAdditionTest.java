package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Value;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// The leader loses its office after it has added a voter, and before that voter knows of it.
@Tag("long")
@Timeout(120)
@Isolated("Ratis' injection points are static")
class InterruptedAdditionTest {

    private static final String APPEND = "RaftServerImpl.appendEntries";

    @Test
    void theNewMemberGivesTheVoteThatTheMajorityNeeds(@TempDir Path directory) {
        try (TestCluster cluster = TestCluster.of(3).start(directory);
                Newcomer added = Newcomer.of(cluster, "n4", directory, Map.of())) {
            cluster.stop("n3");
            Concord leader = cluster.awaitLeader();
            CodeInjectionForTesting.put(
                    APPEND,
                    (to, _, _) -> {
                        if (to.toString().equals("n4") && leader.quorum().voters().contains("n4")) {
                            throw new IllegalStateException("the test loses this message");
                        }
                        return false;
                    });
            try {
                assertThrows(
                        ConcordException.class, () -> leader.cluster().add("n4", added.address()));
            } finally {
                CodeInjectionForTesting.remove(APPEND);
            }

            leader.store().timeout(Duration.ofSeconds(20)).put("key", Value.of(1));
            assertEquals(4, leader.quorum().voters().size());
        }
    }
}
