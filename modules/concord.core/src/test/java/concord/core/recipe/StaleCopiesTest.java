package concord.core.recipe;

import static concord.core.Eventually.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Changes;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Store;
import concord.core.WatchedKey;
import concord.core.WatchedMap;
import concord.core.Watcher;
import concord.core.request.KeyRequest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A local copy says whether it is current, and its start is no stricter than its updates.
@Timeout(120)
class StaleCopiesTest {

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();
    private final AtomicBoolean hasMajority = new AtomicBoolean(true);

    /// Without a majority, it serves only eventual reads.
    private final Store member =
            Intercepted.store(
                    store,
                    (request, context) -> {
                        boolean isLocal =
                                request instanceof KeyRequest.ListRange
                                        && context.consistency() == Consistency.EVENTUAL;
                        if (!hasMajority.get() && !isLocal) {
                            throw new ConcordException.Unavailable("there is no leader");
                        }
                    });

    @AfterEach
    void close() {
        concord.close();
    }

    @Test
    void anOddValueIsSkippedAtTheStartAndNamedUntilItIsCorrected() {
        store.put("ports/a", 80);
        store.put("ports/b", "eighty");
        try (WatchedMap<Integer> ports = store.map("ports/", Integer.class).watched()) {
            assertEquals(Map.of("a", 80), ports.all());
            assertTrue(ports.problem().orElseThrow().contains("ports/b"));

            store.delete("ports/b");
            await(() -> ports.problem().isEmpty());
        }
    }

    @Test
    @Tag("long")
    void copiesAndRegistrationsStartWithoutAMajorityAndSaySo() {
        store.put("ports/a", 80);
        hasMajority.set(false);
        try (WatchedMap<Integer> ports = member.map("ports/", Integer.class).watched();
                var config =
                        LiveConfig.follow(member, ConfigValues::properties, List.of("ports/"));
                Registration own = member.register("ports/b", 81, Duration.ofHours(1))) {
            assertEquals(Map.of("a", 80), ports.all());
            assertEquals(Map.of("a", "80"), config.get());
            for (Optional<String> problem :
                    List.of(ports.problem(), config.problem(), own.problem())) {
                assertTrue(problem.orElseThrow().contains("there is no leader"), problem::get);
            }

            hasMajority.set(true);
            await(() -> ports.all().size() == 2 && config.get().size() == 2);
            await(() -> ports.problem().or(config::problem).or(own::problem).isEmpty());
        }
    }

    @Test
    void aMemberThatHasNoDataGivesNoEmptyCopy() {
        hasMajority.set(false);

        assertThrows(
                ConcordException.Unavailable.class, () -> member.watched("paused", Boolean.class));
    }

    @Test
    @Tag("long")
    void aSilentWatchIsNoticed() {
        var silent =
                new Watcher() {
                    @Override
                    public Changes next() {
                        throw new AssertionError("a mirror never waits without a limit");
                    }

                    @Override
                    public Optional<Changes> poll(Duration timeout) {
                        LockSupport.parkNanos(timeout.toNanos());
                        return Optional.empty();
                    }

                    @Override
                    public long passed() {
                        return 0;
                    }

                    @Override
                    public void close() {}
                };
        InvocationHandler calls =
                (proxy, method, arguments) ->
                        method.getName().equals("watch")
                                ? silent
                                : method.isDefault()
                                        ? InvocationHandler.invokeDefault(proxy, method, arguments)
                                        : method.invoke(store, arguments);
        var wrapper =
                (Store)
                        Proxy.newProxyInstance(
                                Store.class.getClassLoader(), new Class<?>[] {Store.class}, calls);
        try (WatchedKey<Integer> port = wrapper.watched("ports/a", Integer.class);
                var config =
                        LiveConfig.follow(wrapper, ConfigValues::properties, List.of("ports/"))) {
            store.put("ports/a", 80);

            await(() -> port.get().isPresent() && !config.get().isEmpty());
        }
    }

    @Test
    @Tag("long")
    void aCopyThatFallsBehindSaysSoUntilItHasCaughtUp() {
        var isSlow = new AtomicBoolean(true);
        try (WatchedKey<Integer> level = store.watched("level", Integer.class)) {
            level.onChange(_ -> LockSupport.parkNanos(isSlow.get() ? 200_000_000 : 0));
            IntStream.rangeClosed(1, 1000).forEach(it -> store.put("level", it));
            await(() -> level.problem().orElse("").contains("behind"));

            isSlow.set(false);
            await(() -> level.problem().isEmpty());
            assertEquals(Optional.of(1000), level.get());
        }
    }

    @Test
    void theThreadsOfCopiesAndCandidatesEndWithTheirStore() {
        WatchedKey<Integer> port = store.watched("port", Integer.class);
        var config = LiveConfig.follow(store, ConfigValues::properties, List.of("closing/"));
        Candidacy candidacy =
                store.election("boss", Duration.ofHours(1)).nominate("a", _ -> {}, () -> {});
        await(candidacy::isLeader);

        concord.close();

        assertTrue(port.problem().orElseThrow().contains("closed"));
        assertTrue(config.problem().orElseThrow().contains("closed"));
        await(candidacy::hasLeft);
        await(() ->
                Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(it -> it.getName().equals("concord-config closing/")));
    }
}
