package concord.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.ServerProcess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The AOT cache speeds up startup, and a missing or mismatched cache changes nothing else.
class AotCacheIT {

    /// A copy whose cache can be corrupted. This also shows that the image is relocatable.
    @TempDir static Path copy;

    @TempDir Path directory;

    @BeforeAll
    static void copyImage() throws IOException {
        try (Stream<Path> files = Files.walk(Image.PATH)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, copy.resolve(Image.PATH.relativize(file).toString()));
            }
        }
    }

    @BeforeEach
    void copyCache() throws IOException {
        Files.copy(Image.CACHE, cache(), StandardCopyOption.REPLACE_EXISTING);
    }

    private static Path cache() {
        return copy.resolve("lib/concord.aot");
    }

    /// Starts and stops a server, which must work and say nothing unusual.
    ///
    /// @return whether it used the cache
    private boolean startsAndSaysNothing(String options) throws IOException {
        Path jvmLog = directory.resolve("jvm.log");
        try (ServerProcess server =
                ServerProcess.run(
                        copy.resolve("bin/concord"),
                        directory,
                        Map.of("CONCORD_JAVA_OPTS", options + " -Xlog:class+load:file=" + jvmLog),
                        List.of("start", "--http-port", "0"))) {
            try (HttpApi api = new HttpApi(server.address())) {
                assertEquals(200, api.put("k", "1").status());
            }
            ServerProcess.End end = server.terminate().end();
            assertEquals(0, end.code());
            assertTrue(end.err().lines().allMatch(line -> line.contains("Z INFO  ")), end.err());
            assertTrue(end.out().startsWith("Concord "), end.out());
        }
        return Files.readString(jvmLog).contains("concord.cli.Main source: shared objects file");
    }

    @Test
    void theCacheIsUsed() throws IOException {
        assertTrue(startsAndSaysNothing(""));
    }

    @Test
    void aCommandFindsItsClassesInTheSameCache() throws IOException {
        Path jvmLog = directory.resolve("jvm.log");
        try (ServerProcess server = Image.start(directory)) {
            ServerProcess.run(
                            copy.resolve("bin/concord"),
                            directory,
                            Map.of("CONCORD_JAVA_OPTS", "-Xlog:class+load:file=" + jvmLog),
                            List.of("put", "k", "1", "--endpoint=" + server.address()))
                    .succeed();
        }
        assertTrue(Files.readString(jvmLog).contains("NettyClientHandler source: shared objects"));
    }

    @Test
    void theCacheIsUsedWithAnotherHeapAndAnotherCollector() throws IOException {
        assertTrue(startsAndSaysNothing("-Xmx300m -XX:+UseParallelGC"));
    }

    /// The JVM must also accept the launcher's options for the ciphers, and not announce them.
    @Test
    void theCacheIsUsedByASmallMemberWithASecret() throws IOException {
        Path jvmLog = directory.resolve("jvm.log");
        try (ServerProcess help =
                ServerProcess.run(
                        copy.resolve("bin/concord"),
                        directory,
                        Map.of(
                                "CONCORD_JAVA_OPTS",
                                "-Xlog:class+load:file=" + jvmLog,
                                "OMP_NUM_THREADS",
                                "2"), // for nproc
                        List.of(
                                "start",
                                "--cluster-discovery=dns",
                                "--cluster-secret=s",
                                "--help"))) {
            ServerProcess.End end = help.end();
            assertTrue(end.out().startsWith("Usage: "), end.out());
            assertEquals("", end.err());
        }
        assertTrue(Files.readString(jvmLog).contains("concord.cli.Main source: shared objects"));
    }

    @Test
    @Tag("long")
    @Tag("packaging")
    void theCacheMayBeMissing() throws IOException {
        Files.delete(cache());

        assertEquals(false, startsAndSaysNothing(""));
    }

    @Test
    @Tag("long")
    @Tag("packaging")
    void theCacheMayBeCutShort() throws IOException {
        try (FileChannel file = FileChannel.open(cache(), StandardOpenOption.WRITE)) {
            file.truncate(file.size() / 2);
        }

        assertEquals(false, startsAndSaysNothing(""));
    }

    @Test
    @Tag("long")
    @Tag("packaging")
    void theCacheMayBeEmpty() throws IOException {
        Files.write(cache(), new byte[0]);

        assertEquals(false, startsAndSaysNothing(""));
    }

    @Test
    void theCacheMayBeDamaged() throws IOException {
        byte[] bytes = Files.readAllBytes(cache());
        byte[] noise = new byte[4096];
        new Random(1).nextBytes(noise);
        System.arraycopy(noise, 0, bytes, bytes.length / 2, noise.length);
        Files.write(cache(), bytes);

        assertEquals(false, startsAndSaysNothing(""));
    }

    @Test
    @Tag("long")
    @Tag("packaging")
    void theCacheMayHaveBeenMadeWithOtherOptions() throws IOException {
        assertEquals(false, startsAndSaysNothing("-XX:-UseCompactObjectHeaders"));
    }
}
