package concord.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `./concord`, `make-image` and the training in a checkout of their own. In place of Maven
/// and jlink, scripts copy the image that is already built, and put a fault before its launcher.
class TrainingIT {

    @TempDir Path root;

    /// @param fault shell commands that run before each process of the training
    private void checkout(String fault) throws IOException {
        String script =
                """
                set -eu
                mkdir -p jlink/src/main/sh jlink/target/modules modules tests
                for it in concord jlink/src/main/sh/make-image LICENSE NOTICE; do cp "$1/$it" $it; done
                for it in jlink/src/main/legal jlink/target/classes modules/concord.testkit tests/checks; do
                    ln -s "$1/$it" $it
                done
                """;
        Path real = Image.ROOT.toAbsolutePath();
        start("sh", "-c", script, "sh", real.toString()).succeed();
        script("build", "exec jlink/src/main/sh/make-image 202601010000 roots ${ARCHIVE:-}");
        script(
                "jlink/src/main/sh/link-image",
                """
                cp -R '%s' "$2" && rm -f "$2/lib/concord.aot"
                mv "$2/bin/concord" "$2/bin/real" && cp faulty "$2/bin/concord"
                """
                        .formatted(Image.PATH));
        script(
                "faulty",
                """
                case ${CONCORD_JAVA_OPTS:-} in *DumpLoadedClassList*) %s ;; esac
                exec "${0%%/*}/real" "$@"
                """
                        .formatted(fault));
    }

    private void script(String name, String text) throws IOException {
        Path file = Files.writeString(root.resolve(name), "#!/bin/sh\n" + text + "\n");
        assertTrue(file.toFile().setExecutable(true));
    }

    private ServerProcess start(String... command) {
        ProcessBuilder builder = ServerProcess.prepare(List.of(command)).directory(root.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("MAVEN_REPOSITORY", "unused");
        return ServerProcess.start(builder);
    }

    private boolean hasCache() {
        return Files.exists(root.resolve("jlink/target/image/lib/concord.aot"));
    }

    @Test
    void theServerStartsAfterAFailedTrainingButNoArchiveIsMade() throws IOException {
        checkout("exit 1");

        try (ServerProcess server = start("./concord", "start", "--http-port=0")) {
            try (HttpApi api = new HttpApi(server.address())) {
                assertEquals(200, api.put("k", "1").status());
            }
            String err = server.terminate().end().err();
            assertTrue(err.contains("the training of the AOT cache failed"), err);
        }
        assertFalse(hasCache());

        assertNotEquals(0, start("env", "ARCHIVE=a.tar.gz", "./build").end().code());
        assertFalse(Files.exists(root.resolve("a.tar.gz")));
    }

    /// The server stands still for three times a command's default timeout.
    @Test
    @Tag("long")
    @Tag("packaging")
    void theTrainingWaitsForAServerThatStalls() throws IOException {
        checkout(
                """
                case $1 in
                    start) echo $$ >pid ;;
                    put) kill -STOP $(cat pid); (sleep 15; kill -CONT $(cat pid)) & ;;
                esac\
                """);

        ServerProcess.End end = start("./build").end();

        assertTrue(hasCache(), end::toString);
    }
}
