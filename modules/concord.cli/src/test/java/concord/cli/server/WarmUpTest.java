package concord.cli.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Settings;
import concord.core.spi.EndpointProvider;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// The calls of the warm-up, whose answers it does not read.
class WarmUpTest {

    @Test
    void everyPutReachesTheScratchStore() throws IOException {
        assertEquals(20, WarmUp.callScratch(Settings.defaults(), EndpointProvider.linked(), 20));
    }
}
