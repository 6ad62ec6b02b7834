package concord.cli.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Commands;
import concord.core.Lifetime;
import concord.core.Put;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.recipe.Claim;
import concord.core.recipe.Lock;
import concord.core.recipe.ReadWriteLock;
import concord.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class LocksCommandsTest {

    private static final Duration LONG = Duration.ofMinutes(10);

    private final Commands concord;
    private final Store store;

    LocksCommandsTest(@TempDir Path directory) {
        concord = new Commands(directory, Settings.defaults());
        store = concord.member().store();
    }

    @AfterEach
    void close() {
        concord.close();
    }

    /// The name, kind, state and client of each row.
    private List<String> list() {
        return concord.run("locks", "list")
                .ok()
                .lines()
                .skip(1)
                .map(it -> String.join("|", List.of(it.split(" {2,}", -1)).subList(0, 4)))
                .toList();
    }

    private CompletableFuture<Optional<Lock.Held>> join(String name, String holder) {
        long before = store.count(Range.all());
        Lock lock = new Lock(store, name, LONG).as(holder);
        var held =
                CompletableFuture.supplyAsync(() -> lock.acquire(LONG), Thread::startVirtualThread);
        Await.until(holder, () -> store.count(Range.all()) > before);
        return held;
    }

    @Test
    void aBrokenLockPassesToTheNextWaiterWhichHoldsItSinceThen() {
        Lock.Held stuck = join("job", "c").join().orElseThrow();
        var next = join("job", "b");
        var _ = join("job", "a");
        var _ = join("job/1", "d");
        assertEquals(
                List.of(
                        "job|lock|holds|c",
                        "job|lock|waits behind 1|b",
                        "job|lock|waits behind 2|a",
                        "job/1|lock|holds|d"),
                list());
        Instant joined = store.now();
        Await.until("a later time", () -> store.now().isAfter(joined));

        assertEquals("revoked job from c", concord.run("locks", "revoke", "job").ok());

        assertTrue(next.join().orElseThrow().isHeld());
        Await.until("the loss", () -> !stuck.isHeld());
        assertTrue(Claim.list(store, "job").getFirst().since().orElseThrow().isAfter(joined));
        store.compact(store.put("other", 1).revision());
        assertEquals(Optional.empty(), Claim.list(store, "job").getFirst().since());
    }

    @Test
    void aPartitionIsListedAndRevokedByItsNumber() {
        for (String key : List.of("0", "1", "member-1")) {
            store.put(
                    "partitions/relay/" + key,
                    Value.json("{\"holder\":\"ada\"}"),
                    Lifetime.ttl(LONG));
        }
        assertEquals(List.of("relay/0|partition|owns|ada", "relay/1|partition|owns|ada"), list());

        String refusal = concord.run("locks", "revoke", "relay").err();
        concord.run("locks", "revoke", "relay/1").ok();

        assertTrue(refusal.contains("such as 'relay/0'"), refusal);
        assertEquals(List.of("relay/0|partition|owns|ada"), list());
    }

    @Test
    void oneOfSeveralHoldersIsChosenByItsToken() {
        ReadWriteLock table = new ReadWriteLock(store, "table", LONG);
        Lock.Held kept = table.read(LONG).orElseThrow();
        String token = "" + table.read(LONG).orElseThrow().token();

        assertTrue(concord.run("locks", "revoke", "table").refused().contains("several holders"));
        concord.run("locks", "revoke", "table", "--fencing-token", token).ok();
        concord.run("locks", "revoke", "table", "--fencing-token", token).failed();

        assertEquals(List.of("table|read-lock|holds|" + Claim.thisProcess()), list());
        String json = concord.run("locks", "list", "-o", "json").ok();
        assertTrue(json.contains("\"fencing_token\":" + kept.token()), json);
        assertFalse(concord.run("locks", "list", "u").ok().contains("table"));
    }

    @ParameterizedTest
    @CsvSource({
        "locks/job/.lock, lock, holds",
        "locks/job/, lock, holds",
        "elections/job/leader, election, leads",
        "semaphores/job/.lock, semaphore, holds",
        "rwlocks/job/.lock, read-lock, holds",
        "rwlocks/job/new, write-lock, holds",
        "shedlock/job, shedlock, holds"
    })
    void aKeyWithoutALeaseIsListedAndRevoked(String key, String kind, String state) {
        store.put(key, Value.raw(new byte[] {0}));
        assertEquals(List.of("job|" + kind + "|" + state + ", never expires|-"), list());
        store.touch(key, LONG);
        assertFalse(Claim.list(store, "job").getFirst().neverExpires());

        concord.run("locks", "revoke", "job").ok();

        assertEquals(0, store.count(Range.all()));
    }

    @Test
    void waitersCountTheKeysOfAnImportWhichAreRevokedTogether() {
        var _ =
                store.bulk(
                        Stream.of("job/.lock", "job/session", "other/.lock")
                                .map(it -> Put.of("locks/" + it, Value.of("consul")))
                                .toList());
        var waiter = join("job", "a");
        assertEquals(
                List.of(
                        "job|lock|holds, never expires|consul",
                        "job|lock|holds, never expires|consul",
                        "job|lock|waits behind 2|a",
                        "other|lock|holds, never expires|consul"),
                list());

        String token = "" + store.get("locks/job/.lock").orElseThrow().createRevision();
        String refusal = concord.run("locks", "revoke", "job").refused();
        assertTrue(refusal.contains("to delete them all, add --fencing-token " + token), refusal);
        concord.run("locks", "revoke", "job", "--fencing-token", token).ok();

        assertTrue(waiter.join().orElseThrow().isHeld());
        assertEquals(List.of("job|lock|holds|a", "other|lock|holds, never expires|consul"), list());
        assertEquals(
                List.of("false", "true"),
                Value.json(concord.run("locks", "list", "-o", "json").ok())
                        .json()
                        .findValuesAsText("never_expires"));
    }

    @Test
    void withoutAuthenticationTheCallerHasNoRole() {
        String failure = concord.run("role", "show", "@caller").failed();
        assertTrue(failure.contains("no role"), failure);
    }

    @Test
    void aPrefixNeverShowsPartOfAQueue() {
        store.put("locks/job/a", "first");
        store.put("locks/job/b", "second");

        assertEquals(List.of(), Claim.list(store, "job/b"));
    }
}
