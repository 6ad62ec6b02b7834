package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Value;
import concord.core.spi.Event;
import concord.raft.Directories;
import concord.raft.Durable;
import concord.raft.LogOwner;
import concord.raft.disk.log.SyncedIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Several entries share one sync, and a disk that loses power may have kept the later and not the
/// earlier ones.
@ParameterizedClass
@EnumSource(LogOwner.class)
class PowerLossTest {

    private static final int PAGE = 4096;
    private static final int VALUES = 6;

    @TempDir Path directory;
    private Durable member;

    private final LogOwner owner;

    PowerLossTest(LogOwner owner) {
        this.owner = owner;
    }

    /// The last but one entry has a page of zeros.
    @BeforeEach
    void loseAPage() throws IOException {
        member = new Durable(directory, owner);
        try (Concord concord = member.open()) {
            for (int i = 1; i <= VALUES; i++) {
                byte[] value = new byte[3 * PAGE];
                Arrays.fill(value, (byte) i);
                concord.store().put("key" + i, Value.raw(value));
            }
        }
        Path segment = member.openSegment();
        byte[] log = Files.readAllBytes(segment);
        for (int page = 0; page < log.length; page += PAGE) {
            if (log[page] == VALUES - 1 && log[page + PAGE - 1] == VALUES - 1) {
                Arrays.fill(log, page, page + PAGE, (byte) 0);
            }
        }
        Files.write(segment, log);
    }

    /// As a power loss leaves the records, in a log whose entries have shared syncs.
    private void recordSyncedIndex(long index) throws IOException {
        try (SyncedIndex note = new SyncedIndex(member.log().resolveSibling("."), true)) {
            note.lower(index);
            note.raise(index);
        }
        Directories.forgetPromises(directory);
    }

    @Test
    @Tag("long")
    void anUnsyncedTailIsCut() throws IOException {
        recordSyncedIndex(VALUES - 2);
        try (Concord concord = member.open()) {
            assertEquals(VALUES - 2, concord.status().keys());
            assertEquals(1, member.events(Event.TailRepaired.class).size());
            assertTrue(concord.store().put("after", Value.of(1)).revision() > 0);
        }
    }

    @Test
    void aLostSyncedEntryIsDamage() throws IOException {
        recordSyncedIndex(2 * VALUES);
        assertThrows(ConcordException.OpenFailed.class, member::open);
    }

    @Test
    void nothingIsCutWhereItIsNotKnown() throws IOException {
        Files.delete(member.log().resolveSibling("synced"));
        assertThrows(ConcordException.OpenFailed.class, member::open);
    }
}
