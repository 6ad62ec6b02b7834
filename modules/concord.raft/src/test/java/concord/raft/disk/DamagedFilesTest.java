package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Value;
import concord.raft.Durable;
import concord.raft.LogOwner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Whichever byte of a data directory's small files is damaged, the member opens with its data, or
/// names the file and opens again once that is restored.
@Tag("long")
class DamagedFilesTest {

    @TempDir Path directory;

    /// A Ratis server takes longer to start, so the test visits fewer bytes with it.
    @ParameterizedTest
    @CsvSource({
        "SOLO,cluster,1",
        "SOLO,format,1",
        "RATIS,cluster,6",
        "RATIS,formation,21",
        "RATIS,raft-meta.conf,3"
    })
    void aFlippedBitIsHarmlessOrNamed(LogOwner owner, String name, int step) throws IOException {
        Durable member = new Durable(directory, owner);
        try (Concord concord = member.open()) {
            concord.store().put("a", Value.of(1));
        }
        Path file =
                DiskFiles.tree(directory).stream()
                        .filter(it -> it.endsWith(name))
                        .findFirst()
                        .orElseThrow();
        for (int at = 0; at < Files.size(file); at += step) {
            byte[] intact = Files.readAllBytes(file);
            byte[] damaged = intact.clone();
            damaged[at] ^= (byte) (1 << (at % Byte.SIZE));
            Files.write(file, damaged);
            try {
                assertOpensWhole(member, "with byte " + at + " damaged");
            } catch (ConcordException.OpenFailed refused) {
                assertTrue(refused.toString().contains(file.toString()), refused::toString);
            }
            Files.write(file, intact);
        }
        assertOpensWhole(member, "with the file restored");
    }

    private static void assertOpensWhole(Durable member, String when) {
        try (Concord concord = member.open()) {
            assertTrue(concord.store().get("a").isPresent(), "the key is gone " + when);
        }
    }
}
