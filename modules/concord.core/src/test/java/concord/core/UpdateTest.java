package concord.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Typed updates, typed reads with their revision, and the history of a key.
class UpdateTest {

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();

    @AfterEach
    void close() {
        concord.close();
    }

    private long count(String key) {
        return store.update(key, Long.class, old -> old.orElse(0L) + 1);
    }

    @Test
    void concurrentUpdatesLoseNothing() {
        Set<Long> results = ConcurrentHashMap.newKeySet();
        try (var threads = Executors.newFixedThreadPool(8)) {
            for (int i = 0; i < 400; i++) {
                threads.execute(() -> results.add(count("n")));
            }
        }
        assertEquals(Optional.of(400L), store.get("n", Long.class));
        assertEquals(400, results.size());
    }

    @Test
    void anUpdateKeepsTheExpiryOrTheLease() {
        long lease = store.leases().grant(Duration.ofHours(1)).id();
        store.put("leased", 1, Lifetime.lease(lease));
        store.put("timed", 1, Lifetime.ttl(Duration.ofHours(1)));
        Instant end = store.get("timed").orElseThrow().expiresAt().orElseThrow();

        assertEquals(List.of(2L, 2L), List.of(count("leased"), count("timed")));
        assertEquals(OptionalLong.of(lease), store.get("leased").orElseThrow().lease());
        assertEquals(Optional.of(end), store.get("timed").orElseThrow().expiresAt());
    }

    @Test
    void theFunctionRunsAgainOnWhatCameBetween() {
        List<Optional<String>> seen = new ArrayList<>();
        String result =
                store.update(
                        "k",
                        String.class,
                        old -> {
                            seen.add(old);
                            switch (seen.size()) {
                                case 1 -> store.put("k", "created");
                                case 2 -> store.put("k", "changed");
                                case 3 -> store.delete("k");
                                default -> {}
                            }
                            return old.orElse("none") + "!";
                        });
        assertEquals(
                List.of(
                        Optional.empty(),
                        Optional.of("created"),
                        Optional.of("changed"),
                        Optional.empty()),
                seen);
        assertEquals("none!", result);
        assertEquals(Optional.of("none!"), store.get("k", String.class));
    }

    @Test
    void aValueOfAnotherTypeStaysAsItIs() {
        long revision = store.put("k", "text").revision();
        assertThrows(ConcordException.InvalidRequest.class, () -> count("k"));
        assertEquals(
                Optional.of(new Versioned<>("text", revision)),
                store.getVersioned("k", String.class));
    }

    @Test
    void aVersionedReadGuardsOneWrite() {
        store.put("k", 1);
        Put next =
                Put.of("k", Value.of(2))
                        .when(store.getVersioned("k", Integer.class).orElseThrow().unchanged());
        assertTrue(store.put(next).done());
        assertFalse(store.put(next).done());
    }

    private List<Integer> history(int limit) {
        return store.history("k", limit).stream().map(it -> it.value().as(Integer.class)).toList();
    }

    @Test
    void aHistoryEndsAtTheCreationTheLimitOrTheCompaction() {
        store.put("k", 0);
        store.delete("k");
        assertEquals(List.of(), history(10));
        store.put("k", 1);
        store.put("other", 9);
        long second = store.put("k", 2).revision();
        store.touch("k", Duration.ofHours(1));
        store.put("k", 3);

        assertEquals(List.of(3, 2, 1), history(10));
        assertEquals(List.of(3, 2), history(2));
        store.compact(second);
        assertEquals(List.of(3, 2), history(10));
    }
}
