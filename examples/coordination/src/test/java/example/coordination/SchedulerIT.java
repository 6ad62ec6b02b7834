package example.coordination;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import concord.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The README's election among three instances.
class SchedulerIT {

    /// The lines of the README's block that begins with a text.
    private static List<String> block(String first) throws IOException {
        String readme = Files.readString(Path.of("../../README.md"));
        int from = readme.indexOf(first);
        return readme.substring(from, readme.indexOf("```", from)).lines().toList();
    }

    @Test
    @Tag("long")
    @Tag("packaging")
    void anotherInstanceTakesOverAndNothingIsLeft(@TempDir Path temporary) throws Exception {
        List<String> command = new ArrayList<>(List.of("../three-instances"));
        FreePorts.find(3).forEach(port -> command.add(port.toString()));
        ProcessBuilder script = new ProcessBuilder(command);
        script.redirectError(ProcessBuilder.Redirect.INHERIT);
        script.environment().put("TMPDIR", temporary.toString());

        Process process = script.start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertEquals(0, process.waitFor(), printed);
        List<String> lines = printed.lines().toList();
        assertLinesMatch(
                block("Starting n1").stream().map(it -> it.replaceAll("n\\d", "n.")).toList(),
                lines);
        assertNotEquals(lines.get(1), lines.getLast());
        try (Stream<Path> left = Files.list(temporary)) {
            assertEquals(List.of(), left.toList());
        }
    }
}
