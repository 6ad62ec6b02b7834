package concord.proto;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.protobuf.ByteString;
import concord.core.Amend;
import concord.core.Backup;
import concord.core.Change;
import concord.core.Comparison;
import concord.core.Compression;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Consistency;
import concord.core.CountedPage;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Deleted;
import concord.core.DeletedRange;
import concord.core.Entry;
import concord.core.Get;
import concord.core.Got;
import concord.core.Key;
import concord.core.Lease;
import concord.core.Lifetime;
import concord.core.Member;
import concord.core.Operation;
import concord.core.Outcome;
import concord.core.Page;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Query;
import concord.core.Quorum;
import concord.core.Range;
import concord.core.Result;
import concord.core.Role;
import concord.core.Status;
import concord.core.Touch;
import concord.core.Touched;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Value;
import concord.core.Written;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.auth.Token;
import concord.core.request.KeyRequest;
import concord.proto.v1.DeleteRangeRequest;
import concord.proto.v1.KeyRange;
import concord.proto.v1.StatusResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Values survive a round trip through their protobuf messages.
class MessagesTest {

    private static final int ROUNDS = 2_000;

    private static final long SEED = Long.getLong("seed", 22);

    private final Random random = new Random(SEED);

    private <T> T one(List<T> of) {
        return of.get(random.nextInt(of.size()));
    }

    private <T extends Enum<T>> T one(Class<T> type) {
        return one(List.of(type.getEnumConstants()));
    }

    private <T> Optional<T> perhaps(Supplier<T> some) {
        return random.nextBoolean() ? Optional.of(some.get()) : Optional.empty();
    }

    private OptionalInt number() {
        return random.nextBoolean() ? OptionalInt.of(1 + random.nextInt(9)) : OptionalInt.empty();
    }

    private OptionalLong revision() {
        return random.nextBoolean() ? OptionalLong.of(random.nextInt(9)) : OptionalLong.empty();
    }

    private byte[] bytes() {
        byte[] bytes = new byte[1 + random.nextInt(8)];
        random.nextBytes(bytes);
        return bytes;
    }

    private Key key() {
        return Key.of(bytes());
    }

    private Value value() {
        return random.nextBoolean()
                ? Value.raw(bytes())
                : Value.json(one(List.of("null", "1.50", "\"\u00e4\"", "{\"a\":[1,{}]}")));
    }

    private Condition condition() {
        return switch (random.nextInt(7)) {
            case 5 -> new Condition.Bytewise(one(Comparison.class), value());
            case 0 -> Condition.ALWAYS;
            case 1 -> Condition.PRESENT;
            case 2 -> Condition.ABSENT;
            case 3 ->
                    new Condition.Numbered(
                            one(Condition.Target.class), one(Comparison.class), random.nextInt(9));
            case 4 -> new Condition.Valued(one(Comparison.class), value());
            default ->
                    new Condition.Where(
                            Predicate.parse("{\"field\":\"/a\",\"op\":\"=\",\"value\":1}"));
        };
    }

    private Lifetime lifetime() {
        return switch (random.nextInt(3)) {
            case 0 -> Lifetime.UNLIMITED;
            case 1 -> Lifetime.ttl(Duration.ofMillis(1 + random.nextInt(9_999)));
            default -> Lifetime.lease(1 + random.nextInt(9));
        };
    }

    private Range range() {
        return new Range(
                Optional.of(Key.of("a")),
                perhaps(() -> Key.of("b")),
                random.nextBoolean(),
                random.nextBoolean(),
                number(),
                perhaps(() -> Key.of("a1")),
                random.nextBoolean(),
                OptionalLong.empty());
    }

    private Operation operation() {
        return switch (random.nextInt(9)) {
            case 0 ->
                    new Put(
                            key(),
                            value(),
                            lifetime(),
                            condition(),
                            one(Compression.class),
                            random.nextBoolean());
            case 1 -> new Delete(key(), condition(), random.nextBoolean());
            case 2 -> Touch.of(key(), Duration.ofMillis(1 + random.nextInt(9_999)));
            case 3 -> Get.of(key());
            case 4 ->
                    new Amend(
                            key(),
                            perhaps(this::value),
                            perhaps(this::lifetime),
                            random.nextBoolean());
            case 5 -> new CountedRange(range().at(random.nextInt(9)));
            case 6 -> new DeleteRange(Range.prefix(bytes()), random.nextBoolean());
            case 7 ->
                    Txn.when(key(), new Condition.UpTo(perhaps(this::key), Condition.PRESENT))
                            .then(operation());
            default -> range();
        };
    }

    private List<Operation> operations() {
        return Stream.generate(this::operation).limit(random.nextInt(3)).toList();
    }

    private Entry entry() {
        return new Entry(
                key(),
                value(),
                random.nextInt(9),
                random.nextInt(9),
                random.nextInt(9),
                perhaps(() -> Instant.ofEpochMilli(random.nextInt())),
                revision());
    }

    private Result result() {
        return switch (random.nextInt(7)) {
            case 0 -> new Written(one(Outcome.class), random.nextInt(9), perhaps(this::entry));
            case 1 -> new Deleted(one(Outcome.class), random.nextInt(9), perhaps(this::entry));
            case 2 -> new Touched(one(Outcome.class), random.nextInt(9));
            case 3 -> new Got(perhaps(this::entry));
            case 4 -> new CountedPage(List.of(entry()), random.nextInt(9), random.nextInt(9));
            case 5 -> new DeletedRange(random.nextInt(9), random.nextInt(9), List.of(entry()));
            default -> new Page(List.of(entry(), entry()), perhaps(this::key), random.nextInt(9));
        };
    }

    @Test
    void aBulkCanHaveAnIdempotencyKey() {
        var bulk = new KeyRequest.Execute(Txn.of(Delete.of("a")).once("key"), true);
        assertEquals(bulk, Transactions.request(Transactions.message(bulk)));
    }

    @Test
    void transactionsAndTheirResults() {
        for (int i = 0; i < ROUNDS; i++) {
            List<Txn.Compare> compares =
                    Stream.generate(() -> new Txn.Compare(key(), condition()))
                            .filter(it -> !it.condition().equals(Condition.ALWAYS))
                            .limit(random.nextInt(3))
                            .toList();
            Txn txn = new Txn(compares, operations(), operations(), perhaps(() -> "once"));
            assertEquals(txn, Transactions.txn(Transactions.message(txn)));

            TxnResult result =
                    new TxnResult(
                            random.nextBoolean(),
                            random.nextInt(9),
                            Stream.generate(this::result).limit(random.nextInt(4)).toList());
            Operation[] gets = {Get.of("a"), Get.of("b"), Get.of("c")};
            Txn nesting = Txn.of(Txn.of(gets).otherwise(gets));
            TxnResult nested = new TxnResult(true, 1, List.of(result));
            assertEquals(nested, Transactions.result(Transactions.message(nesting, nested)));
        }
    }

    @Test
    void queriesAndChanges() {
        for (int i = 0; i < ROUNDS; i++) {
            Optional<Key> after = perhaps(() -> Key.of("a1"));
            Query query =
                    new Query(
                            perhaps(() -> "p"),
                            perhaps(() -> "s"),
                            perhaps(() -> "c"),
                            perhaps(() -> "[a-z]"),
                            perhaps(() -> Key.of("a")),
                            perhaps(() -> Key.of("b")),
                            Optional.empty(),
                            random.nextBoolean(),
                            after.isPresent() ? 0 : random.nextInt(3),
                            number(),
                            after,
                            random.nextBoolean(),
                            revision());
            assertEquals(query, Ranges.query(Ranges.message(query).build()));

            Change change =
                    new Change(
                            one(Change.Type.class),
                            key(),
                            perhaps(this::entry),
                            perhaps(this::entry));
            assertEquals(change, Changes.change(Changes.message(change, false)));
        }
    }

    @Test
    void membersAndTheirStatusRoundTrip() {
        Instant now = Instant.ofEpochMilli(5);
        for (Role role : Role.values()) {
            Member member = new Member("n1", "h:1", role, random.nextInt(3) - 1);
            assertEquals(member, Members.member(Members.message(member)));
            Status status =
                    new Status(
                            "n1",
                            role,
                            perhaps(() -> "n2"),
                            1,
                            2,
                            3,
                            random.nextBoolean(),
                            perhaps(() -> "slow"),
                            4,
                            5,
                            6);
            assertEquals(status, Members.status(Members.message(status, now)));
        }
        Backup backup =
                new Backup("b", 1, now, "c", "n", "r", 2, now, 3, "hash", perhaps(() -> "torn"));
        assertEquals(backup, Backups.backup(Backups.message(backup)));
        Lease lease = new Lease(7, Duration.ofSeconds(3), now);
        assertEquals(lease, Leases.lease(Leases.message(lease, now)));
    }

    @Test
    void tokensRolesAndLevels() {
        Instant now = Instant.ofEpochMilli(5);
        Token token = new Token("id", "name", List.of("a", "b"), now, Optional.of(now));
        assertEquals(token, Access.token(Access.message(token)));
        AccessRole role =
                new AccessRole(
                        "r",
                        List.of(
                                new Grant(EnumSet.allOf(Permission.class), Optional.empty()),
                                new Grant(EnumSet.of(Permission.READ), Optional.of(Key.of("a/")))));
        assertEquals(role, Access.role(Access.message(role)));
        assertEquals(role, Access.requiredRole(Access.message(role)));
        for (Consistency level : Consistency.values()) {
            assertEquals(Optional.of(level), Names.consistency(Names.message(Optional.of(level))));
        }
        assertEquals(Optional.empty(), Names.consistency(Names.message(Optional.empty())));
    }

    @Test
    void deletingEveryKeyNeedsTheFieldAll() {
        var all = Operations.message(DeleteRange.all());
        assertEquals(DeleteRange.all(), Operations.operation(all));

        var keys = KeyRange.newBuilder().setPrefix(ByteString.EMPTY);
        var empty =
                all.toBuilder()
                        .setDeleteRange(DeleteRangeRequest.newBuilder().setKeys(keys))
                        .build();
        assertThrows(ConcordException.InvalidRequest.class, () -> Operations.operation(empty));
    }

    @Test
    void aQuorumSurvivesAndAnOldServerHasNone() {
        var decision = new Quorum.Decision(Instant.ofEpochMilli(1_234), "d joins");
        var quorum =
                new Quorum(
                        List.of("a", "b", "c"),
                        List.of("d"),
                        List.of("b", "c"),
                        true,
                        List.of(decision));
        var status = StatusResponse.newBuilder().setQuorum(Members.message(quorum)).build();

        assertEquals(Optional.of(quorum), Members.quorum(status));
        assertEquals(-1, status.getQuorum().getTolerance());
        assertEquals(Optional.empty(), Members.quorum(StatusResponse.getDefaultInstance()));
    }
}
