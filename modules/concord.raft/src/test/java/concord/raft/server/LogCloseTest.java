package concord.raft.server;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LogCloseTest {

    /// That thread may be waiting for the lock, so joining it under the lock is a deadlock.
    @Test
    void theEvictingThreadEndsBeforeTheLogIsLocked(@TempDir Path directory) throws Exception {
        ScriptedFollower member = new ScriptedFollower(directory);
        String name = member.division().getMemberId() + "-cacheEviction";
        Thread evicting =
                Thread.getAllStackTraces().keySet().stream()
                        .filter(it -> it.getName().startsWith(name))
                        .findAny()
                        .orElseThrow();
        Thread closing;
        try (var _ = ((RaftLogBase) member.log()).readLock()) {
            closing = Thread.ofPlatform().start(() -> assertDoesNotThrow(member::close));
            assertTrue(evicting.join(Duration.ofSeconds(10)));
        }
        closing.join();
    }
}
