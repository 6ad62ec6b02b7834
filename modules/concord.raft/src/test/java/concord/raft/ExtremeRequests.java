package concord.raft;

import concord.core.Amend;
import concord.core.Comparison;
import concord.core.Compression;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Get;
import concord.core.Index;
import concord.core.Key;
import concord.core.Lifetime;
import concord.core.Operation;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Query;
import concord.core.Range;
import concord.core.Store;
import concord.core.Touch;
import concord.core.Txn;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Generates requests whose every measure is small, at its limit, or beyond it.
@SuppressWarnings("CheckReturnValue") // any outcome will do
final class ExtremeRequests {

    static final int VALUE_MAX_BYTES = 2 << 20;

    private static final int BATCH_MAX = 500;

    private final Concord member;
    private final Store store;
    private final RandomGenerator random;

    ExtremeRequests(Concord member, RandomGenerator random) {
        this.member = member;
        this.store = member.store().timeout(Duration.ofMinutes(1));
        this.random = random;
    }

    /// Sends one request.
    ///
    /// @return false if it was refused as it may be
    boolean send() {
        try {
            pick(
                            this::put,
                            this::put,
                            this::put,
                            () -> store.txn(txn(around(Txn.DEPTH_MAX))),
                            () -> store.txn(txn(1).once(text(Txn.IDEMPOTENCY_KEY_MAX_BYTES))),
                            () -> store.bulk(Collections.nCopies(around(BATCH_MAX), operation())),
                            () -> store.deleteWhere(query()),
                            () -> store.count(query()),
                            this::watch,
                            this::index,
                            () -> store.leases().revoke(store.leases().grant(ttl()).id()),
                            () -> store.compact(member.status().revision()),
                            (Runnable)
                                    () ->
                                            member.access()
                                                    .tokens()
                                                    .create(text(255), List.of("admin"), ttl()))
                    .run();
            return true;
        } catch (ConcordException.InvalidRequest
                | ConcordException.InvalidKey
                | ConcordException.ValueTooLarge
                | ConcordException.BatchTooLarge
                | ConcordException.ConditionFailed
                | ConcordException.NotFound
                | ConcordException.Overloaded refusal) {
            return false;
        }
    }

    @SafeVarargs
    private <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private int around(int limit) {
        return random.nextInt(12) == 0
                ? pick(limit + 1, 2 * limit)
                : pick(1, 1 + random.nextInt(limit), limit);
    }

    private String text(int limit) {
        return "k".repeat(around(limit) - 1) + (random.nextInt(30) == 0 ? "\ud83d" : "0");
    }

    private Key key() {
        return Key.of(
                pick("", "k".repeat(Key.MAX_BYTES - 1)) + pick("a", "b", "c", "d", "e", "ff"));
    }

    private Duration ttl() {
        return Duration.ofDays(around((int) Lifetime.LONGEST_TTL.toDays()));
    }

    private static String joined(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(","));
    }

    private Value value(int limit) {
        int bytes = Math.max(16, around(limit));
        int depth = around(498);
        int first = random.nextInt(1_000_000, 9_000_000);
        return switch (random.nextInt(8)) {
            case 0 -> Value.raw(new byte[bytes]);
            case 1 -> Value.of("\u0000a".repeat(bytes / 7 - 1));
            case 2 -> Value.json("[" + "1,".repeat(bytes / 2 - 2) + "1]");
            case 3 -> Value.json("[" + "{},".repeat(bytes / 3 - 2) + "1e" + "9".repeat(3) + "]");
            case 4 -> Value.json("{\"a\":[" + joined(bytes / 8 - 1, i -> "" + (first + i)) + "]}");
            case 5 -> Value.json("{" + joined(bytes / 12, i -> "\"" + (first - i) + "\":1") + "}");
            case 6 -> Value.json("[".repeat(depth) + "9".repeat(around(1_000)) + "]".repeat(depth));
            default ->
                    Value.json(
                            "{\"b\":0,\"a\":".repeat(depth)
                                    + Value.of("a".repeat(bytes / 2))
                                    + "}".repeat(depth));
        };
    }

    private String pointer() {
        return pick("", "/a", "/a/a", "/0", "/a".repeat(around(512)));
    }

    private Predicate predicate() {
        Predicate test =
                switch (random.nextInt(5)) {
                    case 0 -> Predicate.exists(pointer());
                    case 1 -> Predicate.contains(pointer(), Value.of("a".repeat(around(500_000))));
                    case 2 -> Predicate.startsWith(pointer(), text(1_000));
                    case 3 ->
                            Predicate.in(
                                    pointer(),
                                    IntStream.range(0, around(500)).mapToObj(Value::of).toList());
                    default ->
                            Predicate.field(pointer(), pick(Comparison.values()), value(500_000));
                };
        test =
                random.nextInt(4) > 0
                        ? test
                        : new Predicate.Or(Collections.nCopies(around(9_000), test));
        for (int depth = around(Predicate.MAX_DEPTH - 1); depth > 1; depth--) {
            test = test.not();
        }
        return test;
    }

    private Condition condition() {
        return switch (random.nextInt(5)) {
            case 0 -> new Condition.Valued(pick(Comparison.values()), value(VALUE_MAX_BYTES));
            case 1 -> new Condition.Bytewise(Comparison.LESS, value(VALUE_MAX_BYTES));
            case 2 -> new Condition.Where(predicate());
            default -> Condition.PRESENT;
        };
    }

    private void put() {
        Put put = Put.of(key(), value(VALUE_MAX_BYTES)).compression(pick(Compression.values()));
        var _ = store.put(random.nextBoolean() ? put : put.when(condition()));
    }

    private Operation operation() {
        return switch (random.nextInt(8)) {
            case 0 -> Get.of(key());
            case 1 -> Range.all();
            case 2 -> new CountedRange(Range.all().withoutValues());
            case 3 -> DeleteRange.of(Range.prefix("k")).returningPrevious();
            case 4 -> Touch.of(key(), ttl());
            case 5 -> Delete.of(key()).when(condition());
            case 6 -> new Amend(key(), Optional.of(value(VALUE_MAX_BYTES)), Optional.empty(), true);
            default -> Put.of(key(), value(VALUE_MAX_BYTES / BATCH_MAX));
        };
    }

    private Txn txn(int depth) {
        Condition each = condition();
        var compare =
                new Txn.Compare(key(), pick(each, new Condition.UpTo(Optional.empty(), each)));
        Txn txn =
                new Txn(
                        Collections.nCopies(pick(1, around(BATCH_MAX)), compare),
                        List.of(operation()),
                        List.of(operation()),
                        Optional.empty());
        for (int level = 1; level < depth; level++) {
            txn = Txn.of(txn);
        }
        return txn;
    }

    private String pattern() {
        int nested = around(500);
        return pick(
                "(?:\\w?){" + around(700) + "}x",
                "((\\w?){" + around(30) + "}){" + around(30) + "}x",
                "k{0," + around(1_000) + "}$",
                "(".repeat(nested) + "k" + ")".repeat(nested),
                "((k{1000}){1000}){1000}");
    }

    private Query query() {
        return random.nextBoolean()
                ? Query.all().pattern(pattern())
                : Query.all().where(predicate());
    }

    private void watch() {
        try (Watcher watcher = store.watch(Watch.all().pattern(pattern()))) {
            var _ = watcher.poll(Duration.ZERO);
            store.put(key(), Value.of(1));
        }
    }

    private void index() {
        String name = pick("a", "b", "c", text(Index.NAME_MAX_BYTES));
        if (random.nextInt(3) == 0) {
            store.indexes().drop(name);
        } else {
            store.indexes().create(new Index(name, pointer(), random.nextBoolean()));
        }
    }
}
