package concord.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Value;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members whose log takes no line, as when nobody reads its pipe. It runs in a JVM of its own,
/// since all members of a process share their log.
@Tag("long")
class BlockedLogTest {

    @TempDir Path directory;

    static final class Failover {
        public static void main(String[] arguments) {
            TestCluster cluster = TestCluster.of(3).start(Path.of(arguments[0]));
            String leader = cluster.awaitLeader().status().node();
            Concord follower = cluster.member(leader.equals("n1") ? "n2" : "n1");
            Semaphore pipe = new Semaphore(0);
            Logger.getLogger("").setLevel(Level.FINE); // Ratis logs too
            Logger.getLogger("")
                    .addHandler(
                            new StreamHandler() {
                                @Override
                                public synchronized void publish(LogRecord line) {
                                    pipe.acquireUninterruptibly();
                                }
                            });
            try {
                Thread.ofPlatform().start(() -> cluster.stop(leader));
                Await.until(
                        "another leader",
                        () ->
                                follower.status()
                                        .leader()
                                        .filter(it -> !it.equals(leader))
                                        .isPresent());
                follower.store().put("key", Value.of(true));
                System.out.println("written; the log is blocked: " + pipe.hasQueuedThreads());
            } finally {
                Runtime.getRuntime().halt(0);
            }
        }
    }

    @Test
    void aFailoverDoesNotWaitForTheLog() throws Exception {
        String printed =
                ChildJvm.run(
                        List.of(
                                "-cp",
                                ChildJvm.path(ChildJvm.classes()),
                                Failover.class.getName(),
                                "" + directory));

        assertTrue(printed.contains("written; the log is blocked: true"), printed);
    }
}
