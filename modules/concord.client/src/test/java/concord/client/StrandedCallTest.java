package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.Value;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.RequestObserver;
import concord.core.spi.Surroundings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A member passes its health check and answers no call, as in the first moments of a partition.
@Tag("long")
class StrandedCallTest implements Observer {

    private final CompletableFuture<Boolean> end = new CompletableFuture<>();
    private volatile boolean isStuck;

    @Override
    public void on(Event event) {}

    @Override
    public Optional<RequestObserver> requests() {
        return Optional.of(request -> {
            if (isStuck && request.route().contains("Kv/")) {
                end.join();
            }
            return RequestObserver.Observation.NONE;
        });
    }

    @Test
    void aCallMovesOnAfterAnotherCallsTimeoutHasRetiredItsConnection() throws Exception {
        try (Concord concord =
                        Concord.inMemory(Settings.defaults(), List.of(this), Surroundings.REAL);
                Served server = Served.over(concord);
                Client client = Clients.patient(server.address()).connect()) {
            client.store().put("key", Value.of(1));
            isStuck = true;
            var patient = client.store().timeout(Duration.ofSeconds(10)).async().get("key");
            try {
                assertThrows(
                        ConcordException.Timeout.class,
                        () -> client.store().timeout(Duration.ofSeconds(2)).get("key"));
                isStuck = false;

                assertEquals(Value.of(1), patient.get().orElseThrow().value());
            } finally {
                end.complete(true);
            }
        }
    }
}
