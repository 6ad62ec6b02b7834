package concord.spring.tomcat;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.Served;
import concord.core.Concord;
import concord.testkit.FreePorts;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An application that has closed its store leaves nothing behind in Tomcat.
@Tag("long")
@Tag("packaging")
@Timeout(300)
class UndeployTest {

    private static final String LIBRARIES =
            "concord.(core|raft|tls)|client-all|ratis|re2j|party.jackson|fasterxml|slf4j-api";

    @Test
    void aClientLeavesNothing(@TempDir Path directory) throws Exception {
        try (Concord member = Concord.inMemory();
                Served server = Served.over(member)) {
            assertLeavesNothing(directory, "client", server.address());
        }
    }

    @Test
    void aStandaloneMemberLeavesNothing(@TempDir Path directory) throws Exception {
        assertLeavesNothing(directory, "standalone", "-");
    }

    @Test
    void theMembersOfAClusterLeaveNothing(@TempDir Path directory) throws Exception {
        String members =
                "a@127.0.0.1:%d,b@127.0.0.1:%d,c@127.0.0.1:%d"
                        .formatted(FreePorts.find(3).toArray());
        assertLeavesNothing(directory, "cluster", members);
    }

    private static void assertLeavesNothing(Path directory, String kind, String where)
            throws Exception {
        Path output = directory.resolve("output");
        Process tomcat =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "--add-opens=java.base/java.lang=ALL-UNNAMED", // as catalina.sh
                                // The JDK and Jackson refer to classes softly.
                                "-XX:SoftRefLRUPolicyMSPerMB=0",
                                "-cp",
                                classPath("test-classes|tomcat-embed-core|annotations?-api"),
                                Container.class.getName(),
                                kind,
                                where,
                                classPath("test-classes|" + LIBRARIES))
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            tomcat.waitFor();
        } finally {
            tomcat.destroyForcibly();
        }
        String said = Files.readString(output);
        assertTrue(said.lines().anyMatch("collected"::equals), said);
        assertFalse(
                Pattern.compile("LEFT|a memory leak|probable memory|Illegal access")
                        .matcher(said)
                        .find(),
                said);
    }

    private static String classPath(String parts) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(Pattern.compile(parts).asPredicate())
                .collect(joining(File.pathSeparator));
    }
}
