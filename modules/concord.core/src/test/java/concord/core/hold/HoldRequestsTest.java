package concord.core.hold;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Concord;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Touch;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationKind;
import concord.core.spi.OperationObserver;
import concord.core.spi.Surroundings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/// Observers learn from the request what a write is for, and never from its shape.
class HoldRequestsTest {

    private final List<OperationKind> seen = new CopyOnWriteArrayList<>();

    private final class Writes implements Observer, OperationObserver {
        @Override
        public void on(Event event) {}

        @Override
        public Optional<OperationObserver> operations() {
            return Optional.of(this);
        }

        @Override
        public boolean hears(OperationKind kind) {
            return kind.nature() == OperationKind.Nature.WRITE;
        }

        @Override
        public Observation begin(OperationCall call) {
            seen.add(call.kind());
            return Observation.NONE;
        }
    }

    @Test
    void onlyARenewalCountsAsOne() {
        try (var concord =
                Concord.inMemory(Settings.defaults(), List.of(new Writes()), Surroundings.REAL)) {
            Store store = concord.store();
            var caller = new Caller(UUID.randomUUID(), "ada", Duration.ofHours(1));
            Hold hold =
                    new WaitingRoom(1, () -> 0)
                            .acquire(store, "locks/job/", caller, Duration.ZERO, () -> {})
                            .hold();

            Holds.renew(store, List.of(hold));
            var _ = store.bulk(List.of(hold.fence().then(Touch.of(hold.key(), hold.ttl()))));
            Holds.release(store, List.of(hold));
        }

        assertEquals(
                List.of(
                        OperationKind.KV_PUT,
                        OperationKind.LEASE_KEEP_ALIVE,
                        OperationKind.KV_BULK,
                        OperationKind.KV_BULK),
                seen);
    }
}
