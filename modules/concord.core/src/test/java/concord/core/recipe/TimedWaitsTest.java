package concord.core.recipe;

import static concord.core.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Range;
import concord.core.Store;
import concord.core.Value;
import concord.core.hold.Mirror;
import concord.core.request.KeyRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The rereads and pauses of callers, on clocks that the test moves.
@Timeout(60)
class TimedWaitsTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final ManualBackground time = new ManualBackground();
    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();

    @AfterEach
    void close() {
        concord.close();
    }

    /// The put takes the holder's key from its lease, so that the release deletes nothing.
    @Test
    void aWaiterRereadsWhatItsWatchDoesNotReport() {
        Lock.Held held = new Lock(store, "job", HOUR).acquire(HOUR).orElseThrow();
        Key key = store.list(Range.all()).entries().getFirst().key();
        var watches = new CountDownLatch(1);
        Store timed =
                time.on(
                        store,
                        (request, _) -> {
                            if (request instanceof KeyRequest.Follow) {
                                watches.countDown();
                            }
                        });
        var waiter = Caller.start(() -> new Lock(timed, "job", HOUR).acquire(HOUR));
        await(() -> watches.getCount() == 0);
        waiter.settled();
        store.put(key.toString(), Value.of("overwritten"));
        held.close();
        assertFalse(waiter.result().isDone());

        time.advance(Mirror.RECHECK);
        assertTrue(waiter.get().isPresent());
    }

    @Test
    void anUpdateThatAlwaysCollidesBacksOffAndEndsWithinItsTimeout() {
        List<Duration> attempts = new ArrayList<>();
        Store contended =
                time.on(
                        store.timeout(Duration.ofMinutes(1)),
                        (request, _) -> {
                            if (request instanceof KeyRequest.Execute) {
                                attempts.add(time.elapsed());
                                store.put("visits", 0);
                            }
                        });

        assertThrows(ConcordException.Timeout.class, () -> new Counter(contended, "visits").add(1));
        assertTrue(attempts.get(1).toMillis() < 2, attempts::toString);
        assertTrue(attempts.size() > 300 && attempts.size() < 1200, attempts.size() + " attempts");
        assertEquals(59, time.elapsed().toSeconds());
    }
}
