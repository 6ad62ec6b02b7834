package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Concord;
import concord.core.Value;
import concord.raft.Durable;
import concord.raft.LogOwner;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// After a failed sync, Linux shows the next process bytes that the disk lacks, and reports every
/// later sync of that file as successful.
class FailedSyncTest {

    private static final int PAGE = 4096;

    @TempDir Path directory;

    /// A second name keeps hold of the file whose sync failed, to drop its page later.
    @ParameterizedTest
    @EnumSource
    void aPageThatOnlyTheCacheHeldAtTheRestartIsNotLostWithTheCache(LogOwner owner)
            throws IOException {
        Durable member = new Durable(directory.resolve("data"), owner);
        try (Concord concord = member.open()) {
            Durable.fill(concord.store(), "failed", 1, 4 * PAGE);
        }
        Path failed = Files.createLink(directory.resolve("failed"), member.openSegment());
        try (Concord concord = member.open()) {
            concord.store().put("acknowledged", Value.of(1));
        }
        try (FileChannel file = FileChannel.open(failed, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(PAGE), PAGE);
        }
        try (Concord concord = member.open()) {
            assertEquals(2, concord.status().keys());
        }
    }
}
