package concord.cli.keys;

import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Commands;
import concord.core.Settings;
import concord.testkit.Await;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class WatchCommandTest {

    @Test
    void anOutageIsReportedAndFailsAWatchThatEndsDuringIt(@TempDir Path directory) {
        try (Commands concord = new Commands(directory, Settings.defaults())) {
            concord.run("lease", "list")
                    .ok(); // loads gRPC, which would use up the time of the watch
            concord.with("CONCORD_TIMEOUT", "5s");
            var watch = CompletableFuture.supplyAsync(() -> concord.run("watch", "--for", "8s"));
            Await.until("the watch", () -> concord.member().spi().vitals().watchers() > 0);
            concord.member().close();

            String said = watch.join().failed();
            assertTrue(said.contains("still trying"), said);
            assertTrue(said.contains("changes after revision 0 may be missing"), said);
        }
    }
}
