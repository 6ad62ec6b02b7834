package concord.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Comparison;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Delete;
import concord.core.Key;
import concord.core.Put;
import concord.core.Range;
import concord.core.Store;
import concord.core.Touch;
import concord.core.Txn;
import concord.core.Value;
import concord.core.audit.AuditFocus;
import concord.core.audit.AuditQuery;
import concord.core.auth.IssuedToken;
import concord.core.request.KeyStory;
import concord.core.request.TrailSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A line says what its call did, and not what it asked for.
class EffectsTest {

    private static final Value ONE = Value.of(1);

    private final Concord concord;
    private final Store store;

    EffectsTest(@TempDir Path directory) {
        concord = Trails.member(directory, "audit.keys", "true");
        store = concord.store();
    }

    @AfterEach
    void close() {
        concord.close();
    }

    private List<JsonNode> lines(AuditQuery query, AuditFocus focus) {
        try (Stream<String> lines = concord.access().audit().query(query, focus)) {
            return lines.map(it -> Value.json(it).json()).toList();
        }
    }

    private List<JsonNode> lines(String operation) {
        return lines(AuditQuery.ALL.operation(operation), AuditFocus.NONE);
    }

    private static List<String> changed(JsonNode line) {
        return line.path("changed")
                .valueStream()
                .map(it -> it.path("type").asText() + " " + it.path("key").asText())
                .toList();
    }

    @Test
    void aBulkIsRecordedEvenIfItLooksLikeTheRenewalOfAHold() {
        String key = "locks/job/" + new UUID(1, 1) + "_60000";
        long token = store.put(Put.of(key, ONE).ttl(Duration.ofMinutes(1))).revision();
        Txn fence =
                Txn.when(
                        key,
                        new Condition.Numbered(
                                Condition.Target.CREATE_REVISION, Comparison.EQUAL, token));

        var _ = store.bulk(List.of(fence.then(Touch.of(key, Duration.ofMinutes(1)))));

        assertEquals(List.of("touch " + key), changed(lines("kv.bulk").getFirst()));
    }

    @Test
    void onlyTheTransactionThatWroteHasTheRevisionAndTheKeys() {
        var _ = store.txn(Txn.of(Put.of("batch", ONE), Put.of("paused", ONE)));
        var _ = store.txn(Txn.when("paused", Condition.ABSENT).then(Put.of("paused", ONE)));

        JsonNode wrote = lines("kv.txn").getFirst();
        assertEquals(List.of("put batch", "put paused"), changed(wrote));
        assertEquals("success", wrote.path("branch").asText());
        JsonNode idle = lines("kv.txn").getLast();
        assertEquals("failure", idle.path("branch").asText());
        assertFalse(idle.has("revision") || idle.has("repeats") || idle.has("changed"));
        var focus = new AuditFocus(Optional.of(Key.of("paused")), OptionalLong.of(1));
        assertEquals(List.of(wrote), lines(AuditQuery.ALL, focus));
    }

    @Test
    void aBulkNamesOnlyTheWritesThatSucceeded() {
        store.put("a", ONE);
        var _ =
                store.bulk(
                        List.of(
                                Put.of("a", ONE).when(Condition.ABSENT),
                                Delete.of("none"),
                                Put.of("b", ONE)));
        store.delete("none");

        assertEquals(List.of("put b"), changed(lines("kv.bulk").getFirst()));
        assertFalse(lines("kv.delete").getFirst().has("revision"));
    }

    @Test
    void aRetryIsNoSecondChange() {
        Txn txn = Txn.of(Put.of("a", ONE), Put.of("b", ONE)).once("order-7");
        long revision = store.txn(txn).revision();
        store.put("a", Value.of(2));
        var _ = store.txn(txn);

        JsonNode retry = lines("kv.txn").getLast();
        assertFalse(retry.has("revision"));
        assertEquals(revision, retry.path("repeats").asLong());
        assertEquals(List.of("put a", "put b"), changed(retry));
    }

    @Test
    void aRevocationNamesTheKeysOfItsLeaseAndRenewalsAreRecordedOnlyIfTheyFail() {
        long lease = store.leases().grant(Duration.ofHours(1)).id();
        var _ = store.put(Put.of("held", ONE).lease(lease));
        store.leases().keepAlive(lease);
        store.leases().revoke(lease);
        assertThrows(ConcordException.NotFound.class, () -> store.leases().keepAlive(lease));

        assertEquals(List.of("delete held"), changed(lines("lease.revoke").getFirst()));
        assertEquals(
                List.of("NOT_FOUND"),
                lines("lease.keep_alive").stream().map(it -> it.path("result").asText()).toList());
    }

    @Test
    void aLargeDeleteNamesEveryKeyInLinesThatCanBeRead() {
        List<String> keys =
                IntStream.range(100, 200).mapToObj(i -> "k" + i + "\u0001".repeat(1_000)).toList();
        keys.forEach(key -> store.put(key, ONE));
        long revision = store.deleteRange(Range.prefix("k")).revision();

        List<JsonNode> parts = lines("kv.delete_range");
        assertEquals(
                keys.stream().map(key -> "delete " + key).toList(),
                parts.stream().flatMap(it -> changed(it).stream()).toList());
        assertEquals(parts.size(), parts.getLast().path("part").asInt());
        assertEquals(revision, parts.getLast().path("revision").asLong());
        assertTrue(concord.access().audit().verify().holds());
    }

    @Test
    void aRevokedTokenIsFoundByItsName(@TempDir Path directory) {
        try (Concord guarded = Trails.member(directory, "auth.enabled", "true")) {
            IssuedToken alice = guarded.access().tokens().create("alice", List.of("editor"));
            guarded.as(alice.secret()).store().put("k", ONE);
            guarded.access().tokens().revoke(alice.token().id());

            List<String> found =
                    Trails.lines(guarded.access().audit(), AuditQuery.ALL.user("alice"));
            assertEquals(
                    List.of(alice.token().id()),
                    found.stream().map(it -> Trails.member(it, "user")).toList());
        }
    }

    @Test
    void theTrailOfAnEarlierStoreIsNotTold(@TempDir Path directory) {
        try (Concord earlier = Trails.member(directory)) {
            earlier.store().put("k", ONE);
        }
        try (Concord present = Trails.member(directory)) {
            var _ = present.store().bulk(List.of(Put.of("k", ONE)));
        }
        assertEquals(
                List.of("kv.bulk"), authors(directory).map(KeyStory.Author::operation).toList());
    }

    private static Stream<KeyStory.Author> authors(Path trail) {
        byte[] answer =
                new TrailSearch(Key.of("k"), 9, 9).answer(Optional.of(new FileTrail(trail)));
        return TrailSearch.chapters(answer).stream().map(it -> it.author().orElseThrow());
    }

    /// The lines are those of 0.7.0, which gave the revision of the put to the two other calls.
    @Test
    void ofAnOldTrailOnlyPutsAreTold(@TempDir Path directory) throws IOException {
        String line =
                """
                {"timestamp":"2026-12-25T00:56:45.691635Z","operation":"%s",\
                "key_hash":"sha256:8254c329a92850f6d539dd376f4816ee2764517da5e0235514af433164480d7a",\
                "result":"ok","user":"%s","node":"n1","remote":"embedded","revision":1}
                """;
        Files.writeString(
                directory.resolve("audit_2026-12-25.jsonl"),
                line.formatted("kv.txn", "b")
                        + line.formatted("kv.put", "a")
                        + line.formatted("kv.delete", "c"));

        assertEquals(
                List.of(Optional.of("a")), authors(directory).map(KeyStory.Author::user).toList());
    }
}
