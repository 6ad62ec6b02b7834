package concord.client;

import static concord.core.Consistency.EVENTUAL;
import static concord.core.Consistency.LEADER;
import static concord.core.Consistency.STRONG;
import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.Consistency;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Store;
import concord.core.spi.OperationKind;
import concord.core.spi.Surroundings;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The level at which a member serves the reads of a client that has moved to it.
class OwnWritesTest extends OperationHook {

    private volatile Consistency last = EVENTUAL;

    @Test
    void readsAreStrongAfterAMoveIfTheClientHasWritten() throws Exception {
        Settings settings = Settings.builder().set(Settings.READ_CONSISTENCY, LEADER).build();
        try (Concord concord = Concord.inMemory(settings, List.of(this), Surroundings.REAL);
                Served server = Served.over(concord);
                Proxy proxy = new Proxy(server.address());
                Client writer = connect(proxy);
                Client reader = connect(proxy)) {
            Store store = writer.store();
            reader.store().get("key");
            store.put("key", 1);
            proxy.forget();

            assertEquals(STRONG, levelOf(() -> store.get("key")));
            assertEquals(EVENTUAL, levelOf(() -> store.reading(EVENTUAL).get("key")));
            assertEquals(STRONG, levelOf(() -> store.reading(LEADER).count(Range.all())));
            assertEquals(LEADER, levelOf(() -> reader.store().get("key")));
        }
    }

    /// The first call loads gRPC, which takes longer than the default timeout on a busy machine.
    private static Client connect(Proxy proxy) {
        return Clients.patient(proxy.address()).connect();
    }

    private Consistency levelOf(Runnable read) {
        read.run();
        return last;
    }

    @Override
    public boolean wants(OperationKind kind, Consistency level) {
        last = level;
        return false;
    }
}
