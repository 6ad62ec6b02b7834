package concord.audit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class TrailLockTest {

    @Test
    void aRefusedSecondWriterLeavesTheTrailLocked(@TempDir Path directory) throws IOException {
        try (var _ = TrailLock.acquire(directory)) {
            assertThrows(ConcordException.OpenFailed.class, () -> TrailLock.acquire(directory));

            Object inode = Files.getAttribute(directory.resolve("audit.lock"), "unix:ino");
            String locks = Files.readString(Path.of("/proc/locks"));
            assertTrue(locks.contains(":" + inode + " "), locks);
        }
        TrailLock.acquire(directory).close();
    }

    @Test
    void aCopyByTheOwnerLeavesTheTrailLocked(@TempDir Path directory) throws IOException {
        try (var _ = TrailLock.acquire(directory)) {
            Path file = Files.copy(directory.resolve("audit.lock"), directory.resolve("copy"));
            Object inode = Files.getAttribute(file.resolveSibling("audit.lock"), "unix:ino");
            assertTimeoutPreemptively(
                    Duration.ofSeconds(20),
                    () -> {
                        while (!Files.readString(Path.of("/proc/locks"))
                                .contains(":" + inode + " ")) {
                            Thread.sleep(10);
                        }
                    });
        }
    }
}
