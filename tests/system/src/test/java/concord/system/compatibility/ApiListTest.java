package concord.system.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Leases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The check of the public API tells additions from breaks.
class ApiListTest {

    private static final Set<String> LEASES = JavaApi.of(Leases.class);

    @TempDir Path directory;

    @Test
    void anAdditionIsWrittenOnlyByAnUpdate() throws IOException {
        Path file = golden(Set.of("b"));
        new ApiList(file, false).check(Set.of("a", "b"));
        assertEquals(List.of("b"), Files.readAllLines(file));
        new ApiList(file, true).check(Set.of("a", "b"));
        assertEquals(List.of("a", "b"), Files.readAllLines(file));
    }

    @Test
    void aRemovalFailsEvenInAnUpdate() throws IOException {
        assertBreaks(
                LEASES, without("revoke"), "removed or changed: concord.core.Leases revoke(long)");
    }

    @Test
    void aNewAbstractMethodFailsEvenInAnUpdate() throws IOException {
        assertBreaks(without("revoke"), LEASES, "concord.core.Leases requires revoke(long)");
    }

    @Test
    void newInterfacesAndDefaultMethodsPass() throws IOException {
        new ApiList(golden(Set.of()), false).check(LEASES);
        new ApiList(golden(without("revoke")), false).check(without("requires revoke"));
        new ApiList(golden(LEASES), false).check(without("requires revoke"));
    }

    private void assertBreaks(Set<String> before, Set<String> after, String reason)
            throws IOException {
        ApiList list = new ApiList(golden(before), true);
        String failure = assertThrows(AssertionError.class, () -> list.check(after)).toString();
        assertTrue(failure.contains(reason), failure);
        assertEquals(before, Set.copyOf(Files.readAllLines(list.file())));
    }

    private Path golden(Set<String> lines) throws IOException {
        return Files.write(directory.resolve("api.txt"), lines);
    }

    private static Set<String> without(String text) {
        return LEASES.stream().filter(line -> !line.contains(text)).collect(Collectors.toSet());
    }
}
