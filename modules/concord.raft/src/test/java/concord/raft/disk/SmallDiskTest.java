package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Settings;
import concord.core.Value;
import concord.raft.Durable;
import concord.raft.LogOwner;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A disk that is much larger than the data and much smaller than `snapshot.log-bytes`: old log
/// does not fill it. On a file system in memory, which needs root to mount.
@Tag("system")
class SmallDiskTest {

    @TempDir Path mountPoint;

    @BeforeEach
    void mount() throws IOException, InterruptedException {
        FullDiskTest.run("mount", "-t", "tmpfs", "-o", "size=200m", "tmpfs", mountPoint.toString());
    }

    @AfterEach
    void unmount() throws IOException, InterruptedException {
        FullDiskTest.run("umount", mountPoint.toString());
    }

    @ParameterizedTest
    @EnumSource
    void takesWritesForEverAndStartsAgain(LogOwner owner) {
        int values = 2_000; // twice what the disk holds
        Durable member =
                new Durable(mountPoint.resolve("data"), owner)
                        .with(Settings.VALUE_MAX_BYTES, 1L << 20)
                        .with(Settings.HISTORY_MAX_BYTES, 8L << 20);
        byte[] value = new byte[200_000];
        try (Concord concord = member.open()) {
            for (int i = 1; i <= values; i++) {
                Durable.await(() -> concord.status().ready());
                concord.store().put("key", Value.raw(value));
            }
        }
        try (Concord concord = member.open()) {
            assertTrue(concord.store().put("key", Value.raw(value)).revision() > values);
        }
    }
}
