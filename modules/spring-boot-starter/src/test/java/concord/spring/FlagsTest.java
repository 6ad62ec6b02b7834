package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.testkit.Await;
import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.FeatureProvider;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.ProviderState;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The starter's OpenFeature provider behind OpenFeature's own client.
@Timeout(300)
class FlagsTest {

    @RegisterExtension final Applications applications = new Applications();

    @Test
    @Tag("long")
    void flagsAreStaleDuringAnOutageAndCurrentAfterIt(@TempDir Path directory) {
        OpenFeatureAPI api = OpenFeatureAPI.getInstance();
        try (RestartingServer server = new RestartingServer(directory)) {
            server.store().put("flags/count", 1);
            var context = applications.start(server.client());
            api.setProviderAndWait(context.getBean(FeatureProvider.class));
            Client flags = api.getClient();

            server.stop();
            Await.until("stale", () -> flags.getProviderState() == ProviderState.STALE);
            server.open().put("flags/count", 2);
            assertEquals(1, flags.getIntegerValue("count", 0));

            server.serve();
            Await.until("ready", () -> flags.getProviderState() == ProviderState.READY);
            assertEquals(2, flags.getIntegerValue("count", 0));
        } finally {
            api.shutdown();
        }
    }
}
