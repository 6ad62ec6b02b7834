package concord.client;

import static concord.core.spi.OperationKind.KV_LIST;
import static concord.core.spi.OperationKind.KV_PUT;
import static concord.core.spi.OperationKind.LEASE_GRANT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Index;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Store;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.recipe.Election;
import concord.core.recipe.Lock;
import concord.core.recipe.ReadWriteLock;
import concord.core.recipe.Semaphore;
import concord.core.spi.Arrival;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationKind;
import concord.core.spi.Surroundings;
import concord.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// A recipe joins its queue through a server in one call.
@Timeout(300)
class JoinQueueTest extends OperationHook {

    private static final Duration TTL = Duration.ofHours(1);
    private static final Duration WAIT = Duration.ofSeconds(20);

    private final List<OperationCall> seen = new CopyOnWriteArrayList<>();

    /// Runs once, when the server has applied the next put and has not yet answered.
    private final AtomicReference<Runnable> afterPut = new AtomicReference<>(() -> {});

    private Concord member;
    private Served served;
    private Proxy proxy;
    private Client client;
    private Store store;

    @BeforeEach
    void open() throws IOException {
        Settings settings = Settings.builder().set(Settings.AUTH_ENABLED, true).build();
        member = Concord.inMemory(settings, List.of(this), Surroundings.REAL);
        served = Served.over(member);
        proxy = new Proxy(served.address());
        client = connect("all", Grant.onAll(Permission.READ, Permission.WRITE, Permission.DELETE));
        store = client.store();
        store.put("connected", true);
        seen.clear();
    }

    private Client connect(String role, Grant grant) {
        member.access().roles().put(new AccessRole(role, List.of(grant)));
        String secret = member.access().tokens().create(role, List.of(role)).secret();
        return Client.builder(proxy.address()).token(secret).timeout(WAIT).connect();
    }

    @AfterEach
    void end() throws IOException {
        client.close();
        proxy.close();
        served.close();
        member.close();
    }

    @Override
    public Observation begin(OperationCall call) {
        if (call.arrival().entrance() != Arrival.Entrance.GRPC) {
            return Observation.NONE;
        }
        seen.add(call);
        return call.kind() == KV_PUT ? end -> afterPut.getAndSet(() -> {}).run() : Observation.NONE;
    }

    private List<Entry> places() {
        return member.store().list(Range.prefix("locks/")).entries();
    }

    private Lock lock() {
        return new Lock(store, "job", TTL);
    }

    static Stream<Function<Store, Optional<?>>> recipes() {
        return Stream.of(
                it -> new Lock(it, "a", TTL).acquire(WAIT),
                it -> new ReadWriteLock(it, "a", TTL).read(WAIT),
                it -> new ReadWriteLock(it, "a", TTL).write(WAIT),
                it -> new Semaphore(it, "a", 2, TTL).acquire(WAIT),
                it -> new Election(it, "a", TTL).campaign("me", WAIT));
    }

    /// A list of the client's own would wait for the leader.
    @ParameterizedTest
    @MethodSource("recipes")
    void observersSeeTheGrantThePutAndOneListWithoutABarrier(Function<Store, Optional<?>> take) {
        assertTrue(take.apply(store).isPresent());

        List<OperationCall> calls =
                seen.stream().filter(it -> it.kind() != OperationKind.WATCH_OPEN).toList();
        assertEquals(
                List.of(KV_PUT, LEASE_GRANT, KV_LIST),
                calls.stream().map(OperationCall::kind).toList());
        assertEquals(Optional.of(Consistency.EVENTUAL), calls.getLast().consistency());
        assertTrue(calls.stream().allMatch(it -> it.token().isPresent()));
    }

    @Test
    void aTakenLockIsNotGranted() {
        try (Lock.Held _ = new Lock(member.store(), "job", TTL).acquire(WAIT).orElseThrow()) {
            assertEquals(Optional.empty(), lock().acquire(Duration.ZERO));
        }
    }

    /// The holder's key sorts behind more keys than the answer has room for.
    @Test
    @Tag("long")
    void aQueueThatIsTooLongForTheAnswerIsReadWhole() {
        for (int i = 0; i < 150; i++) {
            member.store().put("locks/job/1/" + i, true);
        }
        member.store().put("locks/job/z", true);
        assertEquals(Optional.empty(), lock().acquire(Duration.ZERO));

        member.store().delete("locks/job/z");
        assertTrue(lock().acquire(WAIT).isPresent());
    }

    @Test
    void aLostAnswerLeavesOnePlace() {
        afterPut.set(proxy::cut);

        try (Lock.Held held = lock().acquire(WAIT).orElseThrow()) {
            assertEquals(
                    List.of(held.token()), places().stream().map(Entry::createRevision).toList());
            assertEquals(1, places().getFirst().version());
        }
        assertEquals(List.of(), member.store().leases().list());
    }

    @Test
    @Tag("long")
    void aJoinThatIsNeverAnsweredIsUndone() {
        afterPut.set(() -> proxy.drop(true));

        assertThrows(ConcordException.class, () -> lock().acquire(Duration.ZERO));
        proxy.drop(false);

        Await.until("the place is gone", () -> places().isEmpty());
    }

    @Test
    void aRefusedPutLeavesNoLease() {
        try (Client limited =
                connect("limited", Grant.onPrefix("other/", Permission.WRITE, Permission.DELETE))) {
            Lock lock = new Lock(limited.store(), "job", TTL);

            assertThrows(ConcordException.Forbidden.class, () -> lock.acquire(WAIT));

            assertEquals(List.of(), member.store().leases().list());
        }
    }

    @Test
    void aUniqueIndexDoesNotRevealAnotherKey() {
        member.store().indexes().create(new Index("names", "", true));
        member.store().put("secret/key", "me");
        Grant grant = Grant.onPrefix("elections/", Permission.READ, Permission.WRITE);
        try (Client limited = connect("limited", grant)) {
            Election election = new Election(limited.store(), "a", TTL);

            String message =
                    assertThrows(
                                    ConcordException.ConditionFailed.class,
                                    () -> election.campaign("me", WAIT))
                            .getMessage();

            assertFalse(message.contains("secret"), message);
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = Permission.class,
            names = {"READ", "WRITE"})
    void itNeedsToReadAndToWrite(Permission only) {
        try (Client limited = connect("limited", Grant.onAll(only, Permission.DELETE))) {
            Lock lock = new Lock(limited.store(), "job", TTL);

            assertThrows(ConcordException.Forbidden.class, () -> lock.acquire(WAIT));

            Await.until("the end of its lease", () -> member.store().leases().list().isEmpty());
        }
    }
}
