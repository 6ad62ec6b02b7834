package concord.raft.disk;

import concord.core.Concord;
import concord.core.Role;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("long")
class FailedVoteTest {

    @Test
    void aMemberThatCannotStoreItsTermStops(@TempDir Path directory) throws IOException {
        try (TestCluster cluster = TestCluster.of(3).start(directory)) {
            Concord leader = cluster.awaitLeader();
            cluster.awaitApplied();
            List<String> followers =
                    cluster.ids().stream()
                            .filter(it -> !it.equals(leader.status().node()))
                            .toList();
            Path group =
                    cluster.directory(followers.getFirst())
                            .resolve("raft")
                            .resolve(leader.cluster().identity().id());
            Files.createDirectories(group.resolve("current/raft-meta.tmp/in-the-way"));

            leader.cluster().transfer(followers.getLast());

            Await.until(
                    () -> "its stop",
                    Duration.ofSeconds(20),
                    () -> cluster.member(followers.getFirst()).status().role() == Role.STOPPED);
        }
    }
}
