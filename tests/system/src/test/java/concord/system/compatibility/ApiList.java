package concord.system.compatibility;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/// A golden file of promises, one a line. It only grows.
///
/// @param file the golden file
/// @param update whether additions are written to it
record ApiList(Path file, boolean update) {

    /// Fails if the current API breaks a promise, whether or not the file is being updated.
    void check(Set<String> current) throws IOException {
        assertFalse(current.isEmpty(), "found nothing to compare with " + file);
        Set<String> promised = new TreeSet<>(Files.readAllLines(file));
        Set<String> breaks = new TreeSet<>();
        promised.stream()
                .filter(line -> !current.contains(line) && !JavaApi.isObligation(line))
                .forEach(line -> breaks.add("removed or changed: " + line));
        current.stream()
                .filter(line -> JavaApi.breaksSubtypes(line, promised))
                .forEach(line -> breaks.add("needs a default implementation: " + line));
        assertTrue(
                breaks.isEmpty(),
                """
                These changes break programs that rely on %s. Keep the old form beside the new one.
                %s
                """
                        .formatted(file.getFileName(), String.join("\n", breaks)));
        if (update && promised.addAll(current)) {
            Files.write(file, promised);
        }
    }
}
