package concord.core.hold;

import static java.time.Duration.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Eventually;
import concord.core.Range;
import concord.core.Store;
import concord.core.hold.WaitingRoom.Grant;
import concord.core.recipe.Lock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WaitingRoomTest {

    private static final String QUEUE = "locks/job/";
    private static final Duration TTL = Duration.ofMinutes(5);
    private static final Duration WAIT = Duration.ofSeconds(200);

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();
    private final AtomicLong nanos = new AtomicLong();
    private final WaitingRoom room = new WaitingRoom(1, nanos::get);

    @AfterEach
    void close() {
        concord.close();
    }

    private Grant acquire(int id, Duration wait, Runnable checkCaller) {
        return room.acquire(
                store, QUEUE, new Caller(new UUID(0, id), "c" + id, TTL), wait, checkCaller);
    }

    private Grant acquire(int id) {
        return acquire(id, ZERO, () -> {});
    }

    private Future<Grant> await(int id) {
        var grant =
                CompletableFuture.supplyAsync(
                        () -> acquire(id, WAIT, () -> {}), Thread::startVirtualThread);
        Eventually.await(() -> room.seats.availablePermits() == 0);
        return grant;
    }

    private List<Entry> keys() {
        return store.list(Range.prefix(QUEUE)).entries();
    }

    @Test
    void aRepeatedCallGetsTheSameHoldAndAnotherCallerNone() {
        Grant grant = acquire(1);

        assertEquals(grant, acquire(1));
        assertEquals(Duration.ofSeconds(297), grant.validFor());
        assertTrue(grant.hold().token() > 1_000_000_000_000L, "tokens start from the clock");
        assertEquals(grant.hold(), Hold.parse(grant.hold().toString()));
        assertThrows(ConcordException.ConditionFailed.class, () -> acquire(2));
        assertEquals(
                Optional.of(new Holder("c1", grant.hold().token(), 0)), Holder.of(store, QUEUE));
    }

    @Test
    void callersShareTheQueueWithTheRecipe() {
        Lock lock = store.lock("job", TTL);
        Future<Grant> next;
        try (var _ = lock.acquire(ZERO).orElseThrow()) {
            next = await(1);
        }
        Hold hold = Eventually.resultOf(next).hold();

        assertEquals(Optional.empty(), lock.acquire(ZERO));
        assertEquals(List.of(hold), Holds.release(store, List.of(hold)).held());
        try (Lock.Held held = lock.acquire(ZERO).orElseThrow()) {
            assertTrue(held.token() > hold.token());
        }
    }

    @Test
    void aWaiterKeepsItsPlaceAndItsGrantIncludesTheWait() {
        Hold first = acquire(1).hold();
        Future<Grant> next = await(2);
        Entry place = keys().getLast();

        nanos.set(Duration.ofSeconds(100).toNanos());
        Eventually.await(() -> keys().getLast().modRevision() > place.modRevision());
        Holds.release(store, List.of(first));

        Grant grant = Eventually.resultOf(next);
        assertEquals(place.createRevision(), grant.hold().token());
        assertEquals(Duration.ofSeconds(396), grant.validFor());
    }

    @Test
    void aCallThatEndsKeepsAHoldThatAnotherAttemptHasReported() {
        Hold first = acquire(1).hold();
        var reported = new CompletableFuture<Hold>();
        Runnable repeatsAndLeaves =
                () -> {
                    Holds.release(store, List.of(first));
                    reported.complete(acquire(2).hold());
                    throw new IllegalStateException("the caller has gone");
                };

        assertThrows(IllegalStateException.class, () -> acquire(2, WAIT, repeatsAndLeaves));
        assertEquals(List.of(), Holds.renew(store, List.of(reported.join())).lost());
    }

    @Test
    void callersThatHangUpTogetherLeaveNoKey() {
        Hold first = acquire(1).hold();
        int callers = 200;
        var large = new WaitingRoom(callers, nanos::get);
        var together = new Phaser(callers);
        Runnable hangsUp =
                () -> {
                    together.arriveAndAwaitAdvance();
                    throw new IllegalStateException("the caller has gone");
                };
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int i = 0; i < callers; i++) {
            var caller = new Caller(new UUID(1, i), "", TTL);
            calls.add(
                    CompletableFuture.runAsync(
                            () -> large.acquire(store, QUEUE, caller, WAIT, hangsUp),
                            Thread::startVirtualThread));
        }

        calls.forEach(it -> assertThrows(CompletionException.class, it::join));
        assertEquals(List.of(first.key()), keys().stream().map(Entry::key).toList());
    }

    @Test
    void aCallThatEndsKeepsThePlaceOfItsNextAttempt() {
        acquire(1);
        var other = new WaitingRoom(1, nanos::get);
        var caller = new Caller(new UUID(0, 2), "", TTL);
        Runnable repeatsAndLeaves =
                () -> {
                    var _ =
                            CompletableFuture.runAsync(
                                    () -> other.acquire(store, QUEUE, caller, WAIT, () -> {}),
                                    Thread::startVirtualThread);
                    Eventually.await(() -> other.seats.availablePermits() == 0);
                    throw new IllegalStateException("the caller has gone");
                };

        assertThrows(IllegalStateException.class, () -> acquire(2, WAIT, repeatsAndLeaves));
        assertEquals(2, keys().size());
    }

    @Test
    void noHoldHasTheTokenOfAnAbsentKey() {
        String text = Layout.keyOfCaller(QUEUE, new UUID(0, 1), TTL) + "@0";

        assertThrows(ConcordException.InvalidRequest.class, () -> Hold.parse(text));
    }

    @Test
    void aWaitThatEndsJustAsItsTurnComesKeepsTheHold() {
        Hold first = acquire(1).hold();
        // The waiter reads the clock between its list and its attempt to leave.
        var racing =
                new WaitingRoom(
                        1,
                        () -> {
                            if (keys().size() == 2) {
                                Holds.release(store, List.of(first));
                            }
                            return 0;
                        });

        Hold hold =
                racing.acquire(store, QUEUE, new Caller(new UUID(0, 2), "", TTL), ZERO, () -> {})
                        .hold();

        assertEquals(List.of(hold), Holds.renew(store, List.of(hold)).held());
    }

    @Test
    void aFullRoomRefusesOnlyCallsThatHaveToWait() {
        Hold first = acquire(1).hold();
        Future<Grant> next = await(2);

        assertThrows(ConcordException.Overloaded.class, () -> acquire(3, WAIT, () -> {}));
        assertEquals(2, keys().size());
        assertEquals(first, acquire(1, WAIT, () -> {}).hold());

        Holds.release(store, List.of(first));
        Eventually.resultOf(next);
        assertEquals(1, room.seats.availablePermits());
    }

    @Test
    void aDeletedKeyIsALossEvenIfTheSameIdHoldsAgain() {
        Hold first = acquire(1).hold();
        assertTrue(store.delete(first.key()).existed());
        Hold second = acquire(1).hold();

        assertEquals(
                new Holds(List.of(second), List.of(first)),
                Holds.renew(store, List.of(first, second)));
        assertEquals(List.of(first), Holds.release(store, List.of(first)).lost());
        assertFalse(store.txn(first.fence()).succeeded());
        assertTrue(store.txn(second.fence()).succeeded());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0a1b2c3d-0000-4000-8000-00000000000f",
                "0A1B2C3D-0000-4000-8000-00000000000F\n",
                "0a1b2c3d00004000800000000000000f"
            })
    void anIdIsAUuidAsAnyToolPrintsIt(String text) {
        assertEquals(UUID.fromString("0a1b2c3d-0000-4000-8000-00000000000f"), Caller.id(text));
    }
}
