package concord.raft;

import static concord.raft.Hidden.field;
import static concord.raft.message.Capabilities.OLDEST_PEER_FORMAT;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.engine.Engine;
import concord.raft.replication.server.RaftMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Ratis holds the division's monitor while it saves a vote, so the test holds it too.
@Tag("long")
class CloseDuringVoteTest {

    @Test
    void closeWaitsUntilTheVoteIsSaved(@TempDir Path directory) throws Exception {
        try (Engines members = new Engines(directory, 1, Map.of())) {
            members.open(Map.of("n1", OLDEST_PEER_FORMAT));
            Engine engine = members.of("n1");
            RaftMember raft = (RaftMember) field(engine, "mode", "part", "consensus", "raft");
            Thread closing;
            synchronized (field(raft, "division")) {
                closing = Thread.ofPlatform().start(raft::close);
                assertFalse(closing.join(Duration.ofSeconds(1)), "closed during the vote");
            }
            assertTrue(closing.join(Duration.ofMinutes(1)), "did not close after the vote");
        }
    }
}
