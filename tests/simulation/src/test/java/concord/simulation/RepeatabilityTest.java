package concord.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.simulation.kernel.Watchdog;
import concord.simulation.weave.Bug;
import concord.simulation.weave.JdkPatch;
import concord.simulation.weave.Mutants;
import concord.simulation.weave.ProgramLoader;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Nothing of the real machine may reach a trace.
class RepeatabilityTest {

    @Test
    @Timeout(300)
    void neitherThreadIdsNorCompilersNorCleanersChangeATrace(@TempDir Path patch)
            throws IOException, InterruptedException {
        List<String> options = new ArrayList<>(JdkPatch.write(patch));
        options.add("-Xbatch"); // a method is compiled as soon as it is hot
        Process jvm =
                new ProcessBuilder(WorkerProcess.command(options, Disturbances.class, List.of()))
                        .redirectErrorStream(true)
                        .redirectOutput(patch.resolve("output").toFile())
                        .start();
        try {
            jvm.waitFor();
        } finally {
            jvm.destroyForcibly();
        }
        assertEquals(
                List.of(
                        "thread ids: 1",
                        "compiled monitors: 1",
                        "compiled exceptions: 1",
                        "cleaners: 1"),
                Files.readAllLines(patch.resolve("output")));
    }

    @Test
    void theLockFileOfRatisDoesNotNameTheRealProcess() throws ReflectiveOperationException {
        Field name =
                new ProgramLoader(Bug.NONE, Mutants.sample(1, List.of()))
                        .loadClass("org.apache.ratis.server.storage.RaftStorageDirectoryImpl")
                        .getDeclaredField("JVM_NAME");
        name.setAccessible(true);
        assertEquals("1@simulated", name.get(null));
    }

    @Test
    void theWatchdogLinksNothing() throws IOException {
        try (InputStream in = Watchdog.class.getResourceAsStream("Watchdog.class")) {
            byte[] bytes = Objects.requireNonNull(in).readAllBytes();
            assertEquals(0, ClassFile.of().parse(bytes).constantPool().bootstrapMethodCount());
        }
    }
}
