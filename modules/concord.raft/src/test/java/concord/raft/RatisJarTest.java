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
import org.junit.jupiter.api.Test;

/// The build leaves packages out of Ratis' jar.
class RatisJarTest {

    private static final Pattern BUNDLED = Pattern.compile("org/apache/ratis/[\\w/$]+");
    private static final Path BUILT =
            Path.of(System.getProperty("project.root"), "modules/third-party/ratis/target/classes");

    @Test
    void noClassThatAMemberCanLoadRefersToThem() throws IOException {
        Deque<Path> unread = new ArrayDeque<>();
        for (Path root :
                List.of(
                        Path.of("target/classes"),
                        BUILT.resolve("org/apache/ratis/grpc"),
                        BUILT.resolve("org/apache/ratis/server"),
                        BUILT.resolve("org/apache/ratis/thirdparty/io/grpc/netty"))) {
            try (Stream<Path> files = Files.walk(root)) {
                files.filter(it -> it.toString().endsWith(".class")).forEach(unread::add);
            }
        }
        Set<String> seen = new HashSet<>();
        Set<String> missing = new TreeSet<>();
        while (!unread.isEmpty()) {
            for (String name :
                    BUNDLED.matcher(Files.readString(unread.pop(), ISO_8859_1))
                            .results()
                            .map(MatchResult::group)
                            .filter(seen::add)
                            .toList()) {
                Path file = BUILT.resolve(name + ".class");
                if (Files.exists(file)) {
                    unread.add(file);
                } else {
                    missing.add(name.substring(0, name.lastIndexOf('/')));
                }
            }
        }
        missing.removeIf(
                it -> Files.isDirectory(BUILT.resolve(it))); // a text that is no class name
        // Ratis itself ships without this one.
        assertEquals(Set.of("org/apache/ratis/thirdparty/io/netty/handler/proxy"), missing);
    }
}
