package concord.core.hold;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Eventually;
import concord.core.Put;
import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.core.recipe.Assignment;
import concord.core.recipe.Claim;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Who holds and who waits, from the keys alone.
class LayoutTest {

    private static final Duration LONG = Duration.ofHours(1);

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();

    @AfterEach
    void close() {
        concord.close();
    }

    private void put(String... keys) {
        Stream.of(keys).forEach(it -> store.put(it, "someone"));
    }

    private long putLeased(long lease, String key, Value value) {
        store.leases().grant(lease, LONG);
        return store.put(Put.of(key, value).lease(lease)).revision();
    }

    private List<String> listed() {
        return new PlaceReader(store, 100)
                .listWithEtcd().places().stream()
                        .map(it ->
                                it.layout()
                                        + " "
                                        + it.name()
                                        + " "
                                        + it.ahead()
                                        + (it.ownsLease() ? " own" : ""))
                        .toList();
    }

    @Test
    void readersShareALockButWaitForAnEarlierWriter() {
        put("rwlocks/a/9r", "rwlocks/a/8r", "rwlocks/a/7w", "rwlocks/a/6r");

        assertEquals(
                List.of("READ_LOCK a 0", "READ_LOCK a 0", "WRITE_LOCK a 2", "READ_LOCK a 1"),
                listed());
    }

    @Test
    void onlyTheKeysOfEtcdWaitForLongerNames() {
        putLeased(2, "locks/a/b/0000000000000002", Value.of("java"));
        putLeased(31, "locks/a/1f", Value.raw(new byte[0]));
        putLeased(3, "locks/a/0000000000000003", Value.of("java"));
        putLeased(32, "/elsewhere/20", Value.raw(new byte[0]));

        assertEquals(
                List.of(
                        "ETCD /elsewhere 0 own",
                        "ETCD locks/a 1 own",
                        "LOCK a 1 own",
                        "LOCK a/b 0 own"),
                listed());
    }

    @Test
    void everyKeyInAQueueTakesAPlaceButOnlyARecipeOwnsItsLease() {
        put("locks/a/.lock", "locks/a/", "locks/readme", "shedlock/c");
        putLeased(7, "locks/a/mine", Value.of("someone"));
        putLeased(3, "locks/a/0000000000000003", Value.of("java"));

        assertEquals(
                List.of("LOCK a 0", "LOCK a 1", "LOCK a 2", "LOCK a 3 own", "SHEDLOCK c 0"),
                listed());
    }

    @Test
    void keysOfOneWriteDoNotWaitForEachOther() {
        var _ =
                store.txn(
                        Txn.of(Put.of("locks/a/x", Value.of(1)), Put.of("locks/a/y", Value.of(1))));
        put("locks/a/z");

        assertEquals(List.of("LOCK a 0", "LOCK a 0", "LOCK a 2"), listed());
    }

    @Test
    void partitionsAreClaimsThatCanBeRevokedOneByOne() {
        put("partitions/readme", "partitions/other/notes");
        try (Assignment ada = store.partitions("relay", 2, LONG).join("ada", _ -> {})) {
            Eventually.await(() -> ada.partitions().size() == 2);
            List<Claim> claims = Claim.list(store, "relay");
            assertEquals(
                    List.of("partition relay/0 ada true", "partition relay/1 ada true"),
                    claims.stream()
                            .map(it ->
                                    it.kind()
                                            + " "
                                            + it.name()
                                            + " "
                                            + it.holder()
                                            + " "
                                            + it.since().isPresent())
                            .toList());

            assertTrue(claims.getLast().revoke(store));

            Eventually.await(() -> Claim.list(store, "relay/1").size() == 1);
            assertFalse(claims.getLast().revoke(store), "the next ownership is another claim");
            assertEquals(
                    claims.getFirst().token(), Claim.list(store, "relay/0").getFirst().token());
        }
    }
}
