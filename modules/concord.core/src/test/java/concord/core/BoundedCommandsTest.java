package concord.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.util.RawValue;
import concord.core.auth.AccessRole;
import concord.core.auth.AccessRoles;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A request that would take too much stack, heap or time is refused, and the member serves on.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BoundedCommandsTest {

    private static final String HALF = "pay 😀".substring(0, 5);
    private static final String LONG_KEY = "k".repeat(500);
    private static final Index IDS = Index.of("ids", "/ids");

    private final Concord member = open(Map.of());
    private final Store store = member.store();

    private static Concord open(Map<String, String> more) {
        var settings = new HashMap<>(Map.of("limits.store-max-bytes", "16MiB"));
        settings.putAll(more);
        return Concord.inMemory(Settings.parse(settings));
    }

    @AfterEach
    void theMemberStillServes() {
        try (member) {
            assertEquals(Optional.empty(), member.status().problem());
            store.put("after", Value.of(1));
        }
    }

    private static Value ids(int from, int count) {
        return Value.json(
                IntStream.range(from, from + count)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(",", "{\"ids\":[", "]}")));
    }

    private static void assertRefused(
            Class<? extends ConcordException> as, String saying, Executable request) {
        String message = String.valueOf(assertThrows(as, request).getMessage());
        assertTrue(message.contains(saying), message);
    }

    private static void assertInvalid(String saying, Executable request) {
        assertRefused(ConcordException.InvalidRequest.class, saying, request);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "((\\w?){100}){100}x",
                "((a{1000}){1000}){1000}",
                "a{1000}(?i){1000}",
                "(a{0,1000}[)]){900,}",
                "(\\Q)\\E[[:alpha:])]{999}){999}"
            })
    void aPatternThatExpandsIsRefusedWhereverItIsUsed(String pattern) {
        store.put("key", Value.of(1));
        assertInvalid("expands", () -> store.deleteWhere(Query.all().pattern(pattern)));
        assertInvalid("expands", () -> store.count(Query.all().pattern(pattern)));
        assertInvalid("expands", () -> store.query(Query.all().pattern(pattern)));
        assertInvalid("expands", () -> store.watch(Watch.all().pattern(pattern)));
    }

    @Test
    void theLargestPatternsWork() {
        String pattern = "^(?:\\w?){700}\\x{1000}?[a-z]{1,255}$";
        try (Watcher watcher = store.watch(Watch.all().pattern(pattern))) {
            store.put("-", Value.of(1));
            long revision = store.put("key", Value.of(1)).revision();
            assertEquals(revision, watcher.next().revision());
        }
        assertEquals(1, store.deleteWhere(Query.all().pattern(pattern)));
    }

    @Test
    void ignoringCaseEndsForEveryCharacter() {
        store.put("\u1c80B", Value.of(1));
        assertEquals(1, store.count(Query.all().pattern("(?i)^[a-\\x{10fffe}]b")));
        assertEquals(0, store.deleteWhere(Query.all().pattern("(?i)\u1c81|\u0432")));
    }

    @Test
    void aLargePatternOverManyLongKeysIsRefusedBeforeAnyIsMatched() {
        IntStream.range(0, 2_000).forEach(i -> store.put(LONG_KEY + i, Value.of(i)));
        Query query = Query.all().pattern("(?:\\w?){700}x");

        assertInvalid("too much computation", () -> store.deleteWhere(query));
        assertEquals(2_000, store.deleteWhere(Query.all().pattern("k+\\d+$")));
    }

    @Test
    void manyTestsOfALargeValueAreRefusedAndLeaveNoTrace() {
        store.put("large", ids(0, 500_000));
        Predicate many = new Predicate.Or(Collections.nCopies(5_000, Predicate.exists("/none")));
        Condition where = new Condition.Where(many);
        long revision = member.status().revision();

        for (Executable request :
                List.<Executable>of(
                        () -> store.delete(Delete.of("large").when(where)),
                        () -> store.txn(Txn.when("large", where)),
                        () ->
                                store.txn(
                                        Txn.of(
                                                Put.of("a", Value.of(1)),
                                                Delete.of("large").when(where))),
                        () -> store.deleteWhere(Query.all().where(many)),
                        () -> store.count(Query.all().where(many)))) {
            assertInvalid("too much computation", request);
        }
        assertEquals(revision, member.status().revision());
        assertEquals(Optional.empty(), store.get("a"));
    }

    @Test
    void searchingALongTextForALongPartTakesOnePass() {
        store.put("text", Value.of("a".repeat(8 << 20)));
        Value part = Value.of("a".repeat(400_000) + "b");
        assertEquals(0, store.deleteWhere(Query.all().where(Predicate.contains("", part))));
    }

    @Test
    void thePredicatesOfARequestAreLimitedTogether() {
        Query query = Query.all().where(Predicate.equal("", ids(0, 100_000)));
        assertInvalid("predicates", () -> store.count(query));
        assertInvalid("predicates", () -> store.deleteWhere(query));
        assertInvalid("predicates", () -> Query.parse(query.toJson()));

        Condition large = new Condition.Where(Predicate.equal("", ids(0, 50_000)));
        var _ = store.txn(Txn.when("a", large));
        assertInvalid(
                "predicates",
                () -> store.txn(Txn.when("a", large).otherwise(Txn.when("b", large))));
    }

    @Test
    void theBranchesOfATransactionAreLimitedTogether() {
        Txn tree = Txn.of(Collections.nCopies(400, Get.of("k")).toArray(Operation[]::new));
        for (int level = 0; level < 10; level++) {
            tree = Txn.of(tree).otherwise(tree);
        }
        Txn all = tree;
        assertRefused(ConcordException.BatchTooLarge.class, "branches", () -> store.txn(all));
    }

    @Test
    void aPutIsChargedForItsPostings() {
        store.indexes().create(IDS);
        store.put(LONG_KEY + 1, ids(0, 12_000));
        store.put(LONG_KEY + 2, ids(0, 12_000));

        Put third = Put.of(LONG_KEY + 3, ids(0, 12_000));
        assertRefused(ConcordException.Overloaded.class, "store is full", () -> store.put(third));
        assertRefused(
                ConcordException.Overloaded.class,
                "store is full",
                () -> store.txn(Txn.of().otherwise(Txn.of(third))));
    }

    @Test
    void aNewIndexIsChargedForTheExistingKeys() {
        IntStream.range(0, 200).forEach(i -> store.put("key" + i, ids(0, 2_000)));

        assertRefused(
                ConcordException.Overloaded.class,
                "store is full",
                () -> store.indexes().create(IDS));
        store.indexes().create(Index.of("first", "/ids/0"));
    }

    @Test
    void aDocumentWithTooManyValuesTakesOnePostingAndIsStillFound() {
        store.indexes().create(IDS);
        store.put("a", ids(49_990, 5));
        store.put("z", ids(7, 1));
        store.put(LONG_KEY, ids(5, 50_000));

        assertTrue(member.memory().heldBytes() < 16 << 20, member.memory()::toString);
        assertEquals(List.of("a", LONG_KEY), found(49_990, 49_990));
        assertEquals(List.of(LONG_KEY, "z", "a"), found(0, 70_000));
        assertEquals(List.of("z", LONG_KEY), found(7, 7).reversed());
        store.put(LONG_KEY, ids(9, 1));
        assertEquals(List.of("z", LONG_KEY, "a"), found(0, 70_000));
    }

    private List<String> found(int from, int to) {
        return store.indexes().lookup("ids", Value.of(from), Value.of(to)).stream()
                .map(entry -> entry.key().toString())
                .toList();
    }

    @Test
    void aUniqueIndexRefusesADocumentWithTooManyValues() {
        Value many = ids(0, 20_000);
        store.indexes().create(IDS.asUnique());
        assertRefused(
                ConcordException.ConditionFailed.class, "8 MiB", () -> store.put(LONG_KEY, many));
    }

    @Test
    void movingManyValuesBetweenKeysOfAUniqueIndexTakesOnePass() {
        store.indexes().create(IDS.asUnique());
        store.put("a", ids(0, 40_000));
        store.put("a", ids(40_000, 40_000));
        store.put("b", ids(0, 40_000));
        assertThrows(ConcordException.ConditionFailed.class, () -> store.put("c", ids(79_999, 1)));
    }

    @Test
    void aRestoreIsChargedForThePostingsOfItsIndexes(@TempDir Path directory) {
        String folder = directory.toString();
        try (Concord large = open(Map.of("backup.dir", folder, "limits.store-max-bytes", "64MiB"));
                Concord small = open(Map.of("backup.dir", folder))) {
            large.store().indexes().create(IDS);
            IntStream.range(0, 5).forEach(i -> large.store().put(LONG_KEY + i, ids(0, 12_000)));
            String backup = large.backups().create().name();

            assertThrows(ConcordException.Overloaded.class, () -> small.backups().restore(backup));
        }
    }

    @Test
    void rolesCountTowardsTheLimitOfTheStore() {
        List<Grant> grants =
                IntStream.range(0, 100)
                        .mapToObj(i -> Grant.onPrefix(LONG_KEY + i, Permission.READ))
                        .toList();
        try (Concord small = open(Map.of("limits.store-max-bytes", "1MiB"))) {
            AccessRoles roles = small.access().roles();
            assertThrows(
                    ConcordException.Overloaded.class,
                    () ->
                            IntStream.range(0, 50)
                                    .forEach(i -> roles.put(new AccessRole("r" + i, grants))));
        }
    }

    @Test
    void halfASurrogatePairIsRefusedInEveryText() {
        for (Executable request :
                List.<Executable>of(
                        () -> Txn.of(Put.of("a", Value.of(1))).once(HALF),
                        () -> Index.of(HALF, "/a"),
                        () -> Index.of("a", "/" + HALF),
                        () -> store.indexes().drop(HALF),
                        () -> Predicate.exists("/" + HALF),
                        () -> Query.all().suffix(HALF),
                        () -> Query.all().contains(HALF),
                        () -> Query.all().pattern(HALF),
                        () -> Watch.all().pattern(HALF),
                        () -> member.access().roles().drop(HALF),
                        () ->
                                member.access()
                                        .tokens()
                                        .create(HALF, List.of("admin"), Duration.ofHours(1)))) {
            assertInvalid("surrogate", request);
        }
    }

    @Test
    void anObjectThatDoesNotSerializeToJsonIsRefused() {
        store.indexes().create(IDS);
        assertInvalid("not a JSON value", () -> store.put("a", new RawValue("{\"ids\":[")));
        assertInvalid("not a JSON value", () -> store.put("a", Map.of(1, "one", "1", "two")));
    }
}
