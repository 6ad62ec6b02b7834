package concord.core.guard;

import static concord.core.auth.Permission.ADMIN;
import static concord.core.auth.Permission.DELETE;
import static concord.core.auth.Permission.READ;
import static concord.core.auth.Permission.WRITE;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Entry;
import concord.core.ErrorCode;
import concord.core.Index;
import concord.core.Key;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Put;
import concord.core.Query;
import concord.core.Range;
import concord.core.Sealed;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.core.auth.Access;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.facade.AccessFacade;
import concord.core.guard.GuardedOperation.Target;
import concord.core.request.Attachments;
import concord.core.request.Context;
import concord.core.request.Handler;
import concord.core.request.KeyRequest;
import concord.core.request.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs every operation with every kind of role, inside, outside and across its grants. Exactly the
/// permitted operations succeed, and the others change nothing. A new kind of request, operation or
/// condition fails this test until [GuardedOperation] or [GuardedTransactions] has a case for it.
class AuthorisationMatrixTest {

    /// A role and its grants, described independently of [Grant].
    record Has(String name, String prefix, Set<Permission> permissions) {

        Grant grant() {
            Optional<Key> key = prefix.isEmpty() ? Optional.empty() : Optional.of(Key.of(prefix));
            return new Grant(permissions, key);
        }

        boolean may(Set<Permission> needed) {
            return permissions.contains(ADMIN) || permissions.containsAll(needed);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static final Has REVOKED = new Has("revoked", "", Set.of(ADMIN));

    private static final List<Has> ROLES =
            List.of(
                    new Has("admin-of-all", "", Set.of(ADMIN)),
                    new Has("editor-of-all", "", Set.of(READ, WRITE, DELETE)),
                    new Has("viewer-of-all", "", Set.of(READ)),
                    new Has("writer-of-all", "", Set.of(WRITE)),
                    new Has("admin-of-a", "a/", Set.of(ADMIN)),
                    new Has("editor-of-a", "a/", Set.of(READ, WRITE, DELETE)),
                    new Has("reader-of-a", "a/", Set.of(READ)),
                    new Has("writer-of-a", "a/", Set.of(WRITE)),
                    new Has("deleter-of-a", "a/", Set.of(DELETE)),
                    REVOKED);

    /// The location of an operation relative to a grant on `a/`.
    record Where(String name, List<Key> keys, Range range, Query query) {

        @Override
        public String toString() {
            return name;
        }
    }

    private static final Where INSIDE =
            new Where("inside", keys("a/1", "a/2"), Range.prefix("a/"), Query.withPrefix("a/"));
    private static final Where OUTSIDE =
            new Where("outside", keys("b/1", "b/2"), Range.prefix("b/"), Query.withPrefix("b/"));
    private static final Where ACROSS =
            new Where(
                    "across",
                    keys("a/1", "b/1"),
                    Range.between("a/", "c"),
                    Query.all().range(Key.of("a/"), Key.of("c")));

    private static List<Key> keys(String one, String other) {
        return List.of(Key.of(one), Key.of(other));
    }

    private static Concord concord;
    private static final Map<Has, Access> ACCESS = new HashMap<>();

    @BeforeAll
    static void makeTokens(@TempDir Path directory) {
        concord = Concord.inMemory(Settings.builder().set(Settings.BACKUP_DIR, directory).build());
        Access inside = concord.access();
        inside.store().indexes().create(Index.of("n", "/n"));
        for (Has has : ROLES) {
            inside.roles().put(new AccessRole(has.name(), List.of(has.grant())));
            var issued = inside.tokens().create("test", List.of(has.name()));
            ACCESS.put(has, concord.as(issued.secret()));
            if (has.equals(REVOKED)) {
                inside.tokens().revoke(issued.token().id());
            }
        }
    }

    @AfterAll
    static void close() {
        concord.close();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("concord.core.guard.GuardedOperation#all")
    void isAllowedExactlyWhenItIsGranted(GuardedOperation operation) {
        for (Has has : ROLES) {
            Stream.of(INSIDE, OUTSIDE, ACROSS).forEach(where -> check(operation, has, where));
        }
    }

    private static void check(GuardedOperation operation, Has has, Where where) {
        String description = operation + ", " + has + ", " + where;
        Target target = target(where);
        long before = concord.status().revision();
        Optional<ErrorCode> refused = refused(operation, requireNonNull(ACCESS.get(has)), target);
        assertEquals(expected(operation, has, where), refused, description);
        // Some cases make one call for each key. Across a grant, the first call is allowed, and
        // writes.
        boolean single = where.equals(ACROSS) && concord.status().revision() == before + 1;
        if (refused.isPresent() && !single) {
            assertEquals(before, concord.status().revision(), description);
        }
    }

    @Test
    void theMatrixCoversEveryKindOfRequestOperationAndCondition() {
        AccessFacade admin = (AccessFacade) requireNonNull(ACCESS.get(ROLES.getFirst()));
        Recorder recorder = new Recorder(admin.handler(), new ArrayList<>());
        Access recorded = new AccessFacade(recorder, admin.context(), admin.caller());
        GuardedOperation.all().forEach(it -> refused(it, recorded, target(INSIDE)));

        for (Class<?> type : List.of(Request.class, Operation.class, Condition.class)) {
            Sealed.assertCovered(type, recorder.sent.stream().flatMap(it -> withItsParts(it)));
        }
    }

    private record Recorder(Handler next, List<Request<?>> sent) implements Handler {
        @Override
        public <R> R handle(Request<R> request, Context context) {
            sent.add(request);
            return next.handle(request, context);
        }

        @Override
        public <R> CompletableFuture<R> begin(Request.Pipelined<R> request, Context context) {
            sent.add(request);
            return next.begin(request, context);
        }

        @Override
        public Optional<Entry> read(Key key, Context context) {
            return handle(new KeyRequest.Read(key), context);
        }

        @Override
        public Attachments attachments() {
            return next.attachments();
        }
    }

    /// Returns a request or one of its parts, followed by the operations and conditions in it.
    private static Stream<Object> withItsParts(Object whole) {
        Stream<?> parts =
                switch (whole) {
                    case KeyRequest.Execute(Txn txn, _) -> Stream.of(txn);
                    case Txn txn ->
                            Stream.of(txn.compares(), txn.success(), txn.failure())
                                    .flatMap(List::stream);
                    case Txn.Compare compare -> Stream.of(compare.condition());
                    case Mutation<?> mutation -> Stream.of(mutation.condition());
                    default -> Stream.empty();
                };
        return Stream.concat(Stream.of(whole), parts.flatMap(it -> withItsParts(it)));
    }

    private static Optional<ErrorCode> refused(
            GuardedOperation operation, Access access, Target target) {
        try {
            operation.call().run(access, target);
            return Optional.empty();
        } catch (ConcordException.Forbidden | ConcordException.Unauthorized e) {
            return Optional.of(e.code());
        } catch (ConcordException.InvalidRequest
                | ConcordException.NotFound
                | ConcordException.ConditionFailed e) {
            // The request was allowed, but a store in memory has no other members and no audit
            // trail, and a condition need not hold.
            return Optional.empty();
        }
    }

    private static Optional<ErrorCode> expected(GuardedOperation operation, Has has, Where where) {
        if (has.equals(REVOKED)) {
            return Optional.of(ErrorCode.UNAUTHORIZED);
        }
        boolean held =
                switch (operation.scope()) {
                    case KEYS -> has.prefix().isEmpty() || where.equals(INSIDE);
                    case EVERYWHERE -> has.prefix().isEmpty();
                    case SOMEWHERE -> true;
                };
        return held && has.may(operation.needs())
                ? Optional.empty()
                : Optional.of(ErrorCode.FORBIDDEN);
    }

    /// The state before each case: four keys, two of them on a lease.
    private static Target target(Where where) {
        Store store = concord.store();
        for (String key : List.of("a/1", "a/2", "b/1", "b/2")) {
            store.put(key, Value.json("{\"n\":1}"));
        }
        long lease = store.leases().grant(Duration.ofHours(1)).id();
        for (Key key : where.keys()) {
            var _ = store.put(Put.of(key, Value.json("{\"n\":1}")).lease(lease));
        }
        return new Target(where.keys(), where.range(), where.query(), lease);
    }
}
