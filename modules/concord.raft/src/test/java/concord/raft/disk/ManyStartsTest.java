package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.raft.disk.log.Segments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each start of a member begins a segment.
@Tag("long")
class ManyStartsTest {

    @TempDir Path directory;

    @Test
    void aStoreThatIsOpenedOftenKeepsFewSegments() throws IOException {
        openOften(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 70})
    void alsoWithoutWritesAndWithOneAtEachStart(int writes) throws IOException {
        openOften(writes);
    }

    private void openOften(int writes) throws IOException {
        for (int start = 0; start < 70; start++) {
            try (Concord member = Concord.open(directory)) {
                assertEquals(Math.min(start, writes), member.status().keys());
                if (start < writes) {
                    member.store().put("key" + start, start);
                }
            }
        }

        try (Stream<Path> files = Files.walk(directory)) {
            long segments = files.flatMap(Segments::parse).count();
            assertTrue(segments < 35, segments + " segments");
        }
    }
}
