package concord.raft;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The build leaves packages out of Ratis' jar.
@Tag("long")
class RatisJarTest {

    private static final Pattern BUNDLED = Pattern.compile("org/apache/ratis/[\\w/$]+");
    private static final Path BUILT =
            Path.of(System.getProperty("project.root"), "modules/third-party/ratis/target/classes");

    @Test
    void onlyCodeThatAMemberNeverRunsRefersToThem() throws IOException {
        Deque<Path> unread = new ArrayDeque<>();
        for (Path root :
                List.of(Path.of("target/classes"), BUILT.resolve("org/apache/ratis/server"))) {
            try (Stream<Path> files = Files.walk(root)) {
                files.filter(it -> it.toString().endsWith(".class")).forEach(unread::add);
            }
        }
        Set<String> seen = new HashSet<>();
        Set<String> incomplete = new TreeSet<>();
        while (!unread.isEmpty()) {
            Path user = unread.pop();
            for (MatchResult name :
                    BUNDLED.matcher(Files.readString(user, ISO_8859_1)).results().toList()) {
                Path file = BUILT.resolve(name.group() + ".class");
                if (!Files.isDirectory(file.resolveSibling("."))) {
                    incomplete.add(user.getFileName().toString().replace(".class", ""));
                } else if (seen.add(name.group()) && Files.exists(file)) {
                    unread.add(file);
                }
            }
        }
        // These name Netty only for Ratis' data streams and TLS, and a member uses neither.
        incomplete.removeIf(it -> it.matches(".*DataStream.*|ClientProtoUtils|TlsConf.*"));
        // The build has replaced the worker's call of Netty, and only the name is left.
        assertEquals(Set.of("SegmentedRaftLogWorker"), incomplete);
    }
}
