package concord.system.structure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// On macOS only a channel's `force` flushes the drive. The sync of a descriptor does not, and
/// neither does a file that is opened for synchronous writes.
class RealSyncsTest {

    private static final Path MODULES =
            Path.of(System.getProperty("project.root", "..")).resolve("modules");
    private static final Pattern WEAK =
            Pattern.compile("\\bgetFD\\b|\"rw[sd]\"|OpenOption\\.D?SYNC\\b");

    @Test
    void everySyncGoesThroughAChannel() throws IOException {
        var sources = MODULES.getFileSystem().getPathMatcher("glob:**/src/main/**.java");
        List<Path> weak = new ArrayList<>();
        try (Stream<Path> files = Files.walk(MODULES)) {
            for (Path file : files.filter(sources::matches).toList()) {
                if (WEAK.matcher(Files.readString(file)).find()) {
                    weak.add(file.getFileName());
                }
            }
        }
        assertEquals(List.of(), weak);
    }
}
