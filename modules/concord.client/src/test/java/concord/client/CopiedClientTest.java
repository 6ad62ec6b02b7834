package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.Condition;
import concord.core.Put;
import concord.core.Store;
import concord.core.Value;
import concord.core.recipe.Lock;
import concord.testkit.Await;
import concord.testkit.ManualClock;
import java.lang.reflect.Field;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Two clients that were restored from one checkpoint. Both have made one write, and one then gets
/// the other's session.
@Timeout(300)
class CopiedClientTest {

    private static final Duration TTL = Duration.ofHours(1);

    private final ManualClock clock = new ManualClock(Instant.parse("2027-01-01T00:00:00Z"));
    private final Concord member = Concord.inMemory();
    private final Served served = Served.over(member);
    private final Client original = connect();
    private final Client copy = connect();

    private Client connect() {
        return Clients.patient(served.address()).wall(clock).connect();
    }

    @BeforeEach
    void copyTheSession() throws ReflectiveOperationException {
        original.store().put("x", Value.of(0));
        copy.store().put("x", Value.of(0));
        Object lane = field(field(session(copy), "lanes"), "free");
        lane = ((Iterable<?>) lane).iterator().next();
        Object known = ((AtomicReference<?>) field(session(original), "known")).get();
        accessible(session(copy), "known").set(session(copy), new AtomicReference<>(known));
        accessible(lane, "session").set(lane, field(known, "id"));
    }

    private static Object session(Client client) throws ReflectiveOperationException {
        return ((Remote) field(client, "remote")).session();
    }

    private static Object field(Object owner, String name) throws ReflectiveOperationException {
        return accessible(owner, name).get(owner);
    }

    private static Field accessible(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    @AfterEach
    void end() {
        original.close();
        copy.close();
        served.close();
        member.close();
    }

    private static boolean claims(Store store) {
        return store.put(Put.of("claim", Value.of(1)).when(Condition.ABSENT)).done();
    }

    @Test
    void onlyOneOfThemGetsALock() {
        clock.advance(Duration.ofMinutes(1));

        try (var _ = new Lock(original.store(), "job", TTL).acquire(Duration.ZERO).orElseThrow()) {
            assertTrue(new Lock(copy.store(), "job", TTL).acquire(Duration.ZERO).isEmpty());
        }
    }

    @Test
    void eachHasItsOwnAsynchronousWritesAlsoIfTheClockIsBehind() {
        clock.jumpWall(Duration.ofMinutes(-1));

        original.store().async().put("a", Value.of(1)).join();
        copy.store().async().put("b", Value.of(2)).join();

        assertEquals(Value.of(2), member.store().get("b").orElseThrow().value());
    }

    @Test
    void aCopyThatGoesUnnoticedDoesNotGetTheOthersResult() {
        assertTrue(claims(original.store()));
        clock.advance(Duration.ofMillis(1));

        assertFalse(claims(copy.store()));
    }

    @Test
    @Tag("long")
    void aProcessThatIsMerelyIdleHasNoBreak() {
        AtomicLong readings = new AtomicLong();
        InstantSource hurried = () -> Instant.ofEpochSecond(2 * readings.get());
        Pulse pulse =
                Pulse.start(hurried, () -> readings.get() < 2 && readings.incrementAndGet() > 0);

        Await.until("four seconds have passed on that clock", () -> readings.get() == 2);

        assertTrue(pulse.beat());
    }
}
