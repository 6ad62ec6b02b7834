package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Settings;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A member with a small heap and stack gets requests up to and beyond every limit. It serves on,
/// and after it is killed it replays its log to the same state.
@Tag("long")
@Tag("faults")
@Timeout(300)
class SmallMemberTest {

    @TempDir Path directory;

    @Test
    void everyRequestIsAppliedOrRefusedAndTheMemberStartsAgain() throws Exception {
        long seed = Long.getLong("seed", 1);
        System.out.println("Extreme requests with -Dseed=" + seed);
        int requests = Integer.getInteger("requests", 300);

        List<String> sent = run(seed, requests);
        List<String> restarted = run(seed, 0);

        int accepted = Integer.parseInt(sent.get(sent.size() - 2));
        assertTrue(accepted > requests / 4 && accepted < requests * 9 / 10, accepted + " accepted");
        assertEquals(sent.getLast(), restarted.getLast());
    }

    private List<String> run(long seed, int requests) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Path log = directory.resolve("log");
        Process process =
                new ProcessBuilder(
                                ProcessHandle.current().info().command().orElseThrow(),
                                "-ea:concord...",
                                "-Xmx128m",
                                "-Xss256k",
                                "-XX:+UseSerialGC",
                                "-XX:+ExitOnOutOfMemoryError",
                                "-cp",
                                System.getProperty("java.class.path")
                                        + File.pathSeparator
                                        + System.getProperty("jdk.module.path"),
                                Member.class.getName(),
                                directory.resolve("data").toString(),
                                Long.toString(seed),
                                Integer.toString(requests))
                        .redirectError(log.toFile())
                        .redirectOutput(output.toFile())
                        .start();
        assertEquals(0, process.waitFor(), Files.readString(log));
        return Files.readAllLines(output);
    }

    /// Prints the number of accepted requests and the state, and ends without closing the member.
    static final class Member {

        private Member() {}

        static void main(String[] arguments) throws Exception {
            Concord member =
                    Concord.open(
                            Settings.builder()
                                    .set(Settings.DATA_DIR, Path.of(arguments[0]))
                                    .set(
                                            Settings.VALUE_MAX_BYTES,
                                            (long) ExtremeRequests.VALUE_MAX_BYTES)
                                    .build());
            var requests =
                    new ExtremeRequests(member, new SplittableRandom(Long.parseLong(arguments[1])));
            int count = Integer.parseInt(arguments[2]);
            // Building a deeply nested request takes stack too, which is not the member's.
            FutureTask<Long> sent =
                    new FutureTask<>(() ->
                            Stream.generate(requests::send).limit(count).filter(it -> it).count());
            Thread.ofPlatform().stackSize(1 << 20).start(sent);
            long accepted = sent.get();
            var backup = member.backups().create();
            System.out.println(accepted);
            System.out.println(backup.revision() + " " + backup.stateHash());
            Runtime.getRuntime().halt(member.status().ready() ? 0 : 1);
        }
    }
}
