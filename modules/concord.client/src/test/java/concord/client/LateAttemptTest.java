package concord.client;

import static concord.core.WriteOutcome.NOT_APPLIED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Index;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.spi.Arrival;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationKind;
import concord.testkit.Await;
import concord.testkit.ManualClock;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// An attempt is held at its member, as in a pause or a partition, and goes on after its call has
/// ended.
@Timeout(300)
class LateAttemptTest extends OperationHook {

    private final ManualClock clock = new ManualClock(Instant.parse("2027-01-01T00:00:00Z"));
    private final ManualClock clientsClock = new ManualClock(clock.instant());
    private final AtomicBoolean holdsNext = new AtomicBoolean();
    private final CompletableFuture<Boolean> held = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile boolean holdsAll;
    private volatile @Nullable ConcordException veto;

    private Concord concord;
    private TwoProxies proxies;
    private Client client;
    private Store store;

    @BeforeEach
    void open() throws IOException {
        concord = Concord.inMemory(Settings.defaults(), List.of(this), clock.surroundings());
        proxies = TwoProxies.to(concord, Served.over(concord), clientsClock);
        client = proxies.client();
        store = client.store();
        store.put("connected", Value.of(true));
    }

    @AfterEach
    void end() throws IOException {
        released.complete(true);
        proxies.close();
    }

    @Override
    public boolean hears(OperationKind kind) {
        return kind.nature() != OperationKind.Nature.READ;
    }

    @Override
    public Observation begin(OperationCall call) {
        if (call.arrival().entrance() != Arrival.Entrance.GRPC) {
            return Observation.NONE;
        }
        if (holdsNext.getAndSet(false) || holdsAll) {
            held.complete(true);
            released.join();
            Thread.interrupted(); // a member that is cut off does not see the connection close
            return end -> ended.complete(true);
        }
        ConcordException refusal = veto;
        if (refusal != null) {
            throw refusal;
        }
        return Observation.NONE;
    }

    /// Makes a call whose first attempt is held, and whose connection is then cut.
    private void leaveAnAttemptBehind(Runnable meanwhile, Runnable call) {
        holdsNext.set(true);
        var _ =
                held.thenRunAsync(
                        () -> {
                            meanwhile.run();
                            proxies.cut();
                        },
                        Thread::startVirtualThread);
        call.run();
    }

    private void leaveAnAttemptBehind(Runnable call) {
        leaveAnAttemptBehind(() -> {}, call);
    }

    /// On a busy machine, the client doubts its connection and makes a second attempt on another.
    /// That one is held too, or the write would succeed.
    private void letAWriteTimeOut() {
        Store hurried = store.timeout(Duration.ofMillis(900));
        holdsAll = true;
        assertThrows(ConcordException.Timeout.class, () -> hurried.put("x", Value.of("old")));
        held.join();
        holdsAll = false;
    }

    private void release() {
        released.complete(true);
        ended.join();
    }

    private void letAllRecordsExpire() {
        clock.advance(Duration.ofHours(2));
        concord.store().put("tick", Value.of(1));
    }

    private Optional<Value> stored(String key) {
        return concord.store().get(key).map(it -> it.value());
    }

    @Test
    void itDoesNotOverwriteALaterWriteAfterAllRecordsHaveExpired() {
        leaveAnAttemptBehind(() -> store.put("x", Value.of("old")));
        store.put("x", Value.of("new"));
        letAllRecordsExpire();

        release();

        assertEquals(Optional.of(Value.of("new")), stored("x"));
    }

    @Test
    void itDoesNotWidenANarrowedRole() {
        var broad = new AccessRole("app", List.of(Grant.onAll(Permission.WRITE)));
        var narrow = new AccessRole("app", List.of(Grant.onPrefix("a/", Permission.WRITE)));
        leaveAnAttemptBehind(() -> client.roles().put(broad));
        client.roles().put(narrow);

        release();

        assertEquals(Optional.of(narrow), client.roles().get("app"));
    }

    @Test
    void itDoesNotBringBackADroppedIndex() {
        leaveAnAttemptBehind(() -> store.indexes().create(Index.of("by-a", "/a")));
        assertTrue(store.indexes().drop("by-a"));

        release();

        assertEquals(List.of(), store.indexes().list());
    }

    @Test
    void itGrantsNoSpareLease() {
        leaveAnAttemptBehind(() -> store.leases().grant(Duration.ofMinutes(1)));

        release();

        assertEquals(1, store.leases().list().size());
    }

    @Test
    void aRefusalStaysTrueAfterItsCauseHasPassed() {
        Value taken = Value.json("{\"name\":1}");
        store.indexes().create(Index.of("names", "/name").asUnique());
        store.put("first", taken);
        assertThrows(
                ConcordException.ConditionFailed.class,
                () -> leaveAnAttemptBehind(() -> store.put("second", taken)));
        concord.store().delete("first");

        release();

        assertEquals(Optional.empty(), stored("second"));
    }

    @Test
    void aMembersOwnRefusalOfARetryIsNoRefusalOfTheWrite() {
        Runnable refuse =
                () -> veto = new ConcordException.Forbidden("no").withOutcome(NOT_APPLIED);
        var failure =
                assertThrows(
                        ConcordException.Unavailable.class,
                        () -> leaveAnAttemptBehind(refuse, () -> store.put("x", Value.of(1))));

        release();

        assertEquals(Optional.of(Value.of(1)), stored("x"));
        assertTrue(failure.toString().contains("may or may not"), failure::toString);
        assertFalse(failure.toString().contains("nothing was written"), failure::toString);
    }

    @Test
    void aWriteThatHasTimedOutDoesNotOverwriteALaterOneOfItsThread() throws InterruptedException {
        letAWriteTimeOut();
        Thread other = Thread.startVirtualThread(() -> store.put("y", Value.of(1)));
        other.join();
        store.put("x", Value.of("new"));

        release();

        assertEquals(Optional.of(Value.of("new")), stored("x"));
    }

    @Test
    @Tag("long")
    void neitherDoesItIfTheClientHasChangedItsSessionMeanwhile() throws InterruptedException {
        letAWriteTimeOut();
        clientsClock.advance(Duration.ofMinutes(1));
        Thread.startVirtualThread(() -> store.put("y", Value.of(1))).join();
        store.put("x", Value.of("new"));

        release();

        assertEquals(Optional.of(Value.of("new")), stored("x"));
    }

    @Test
    @Tag("long")
    void aThreadWhoseWriteHasTimedOutGoesOnAfterAnEviction() {
        letAWriteTimeOut();
        letAllRecordsExpire();
        store.put("x", Value.of("new"));

        release();

        assertEquals(Optional.of(Value.of("new")), stored("x"));
    }

    @Test
    void asynchronousWritesKeepTheirOrderAndAreNotRepeated() {
        leaveAnAttemptBehind(() -> {
            for (int i = 1; i < 50; i++) {
                var _ = store.async().put("x", Value.of(i));
            }
            store.put("x", Value.of(50));
        });

        release();

        assertEquals(Optional.of(Value.of(50)), stored("x"));
        assertEquals(50, store.get("x").orElseThrow().version());
    }

    @Test
    void anIdleClientGetsANewSessionUnnoticed() {
        letAllRecordsExpire();
        store.put("x", Value.of(1));
        letAllRecordsExpire();
        store.async().put("x", Value.of(2)).join();

        assertEquals(2, store.get("x").orElseThrow().version());
    }

    @Test
    void aWriteIsNotRepeatedIfTheClusterHasForgottenItsAnswer() {
        proxies.one().drop(true);
        proxies.other().refuse(true);
        var writing = store.async().put("x", Value.of(1)).handle((result, e) -> e.getCause());
        Await.until("the server has written", () -> stored("x").isPresent());
        letAllRecordsExpire();
        proxies.other().refuse(false);
        proxies.cut();

        Throwable failure = writing.join();

        assertInstanceOf(ConcordException.Unavailable.class, failure);
        assertTrue(failure.toString().contains("may or may not"), failure::toString);
        assertEquals(1, concord.store().get("x").orElseThrow().version());
    }
}
