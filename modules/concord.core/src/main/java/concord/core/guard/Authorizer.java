package concord.core.guard;

import static concord.core.auth.Permission.DELETE;
import static concord.core.auth.Permission.READ;
import static concord.core.auth.Permission.WRITE;

import concord.core.Amend;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Consistency;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Entry;
import concord.core.Get;
import concord.core.Key;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Put;
import concord.core.Range;
import concord.core.Touch;
import concord.core.Txn;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.command.Reply;
import concord.core.command.Writes;
import concord.core.request.AccessRequest;
import concord.core.request.AuditRequest;
import concord.core.request.BackupRequest;
import concord.core.request.Context;
import concord.core.request.Futures;
import concord.core.request.Handler;
import concord.core.request.HoldRequest;
import concord.core.request.IndexRequest;
import concord.core.request.KeyRequest;
import concord.core.request.LeaseRequest;
import concord.core.request.MemberRequest;
import concord.core.request.ProtocolRequest;
import concord.core.request.Request;
import concord.core.spi.Principal;
import concord.core.value.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Checks each request against the caller's grants, for all keys that it could touch.
///
/// Conditions, compares and returning the previous entry also need the read permission.
///
/// @param next handles the requests that are allowed
/// @param caller the authenticated caller
record Authorizer(Handler next, Caller caller) {

    private static final long NO_LEASE = 0;

    private static final String DUPLICATE = "the write would duplicate a value in a unique index";

    private static final String LOOKUP = "an index lookup (unlike a query on a prefix)";

    /// The permissions of each request. A request that is missing here does not compile.
    void check(Request<?> request, Context context) {
        if (caller.isAnonymous()) {
            return;
        }
        switch (request) {
            case KeyRequest.Write<?>(var mutation) -> check(List.of(mutation), context);
            case KeyRequest.Read(Key key) -> caller.require(READ, key);

            case KeyRequest.Execute(Txn txn, boolean isBulk) -> check(txn, context);
            case KeyRequest.ExecuteAll(List<Operation> operations) -> {
                caller.requireRole();
                check(operations, context);
            }
            case KeyRequest.ReadAt(Key key, var revision) -> caller.require(READ, key);
            case KeyRequest.ReadAll(List<Key> keys) -> {
                caller.requireValid();
                keys.forEach(key -> caller.require(READ, key));
            }
            case KeyRequest.ListRange(Range range) -> caller.require(READ, range);
            case KeyRequest.StreamRange(Range range) -> caller.require(READ, range);
            case KeyRequest.CountRange(Range range) -> caller.require(READ, range);
            case KeyRequest.Find(var query) -> caller.require(READ, KeyRequest.range(query));
            case KeyRequest.StreamFound(var query) -> caller.require(READ, KeyRequest.range(query));
            case KeyRequest.CountFound(var query) -> caller.require(READ, KeyRequest.range(query));
            case KeyRequest.DeleteFound(var query) -> {
                // The result reveals how many entries match, so it needs READ too.
                caller.require(DELETE, KeyRequest.range(query));
                caller.require(READ, KeyRequest.range(query));
            }
            case KeyRequest.Explain(var query) -> caller.require(READ, KeyRequest.range(query));
            case KeyRequest.Follow(var watch) -> caller.require(READ, watch.range());
            case KeyRequest.Compact compact -> caller.requireAdmin("compacting the history");

            // An index is over all keys, so looking one up needs to read all of them.
            case IndexRequest.Create create -> caller.requireAdmin("creating an index");
            case IndexRequest.Drop drop -> caller.requireAdmin("dropping an index");
            case IndexRequest.Get get -> caller.requireValid();
            case IndexRequest.ListAll listAll -> caller.requireValid();
            case IndexRequest.LookUp lookUp -> caller.requireEverywhere(READ, LOOKUP);

            // A lease needs the permission on all of its keys: DELETE to revoke it, WRITE to renew
            // it, READ to list them. A lease without keys has no owner and needs the permission on
            // any key.
            case HoldRequest<?> hold -> check(hold.write(), context);
            case LeaseRequest.Grant grant -> caller.requireSomewhere(WRITE);
            case LeaseRequest.GrantChosen grantChosen -> caller.requireSomewhere(WRITE);
            case LeaseRequest.GrantAndPut(var ttl, Put put) -> checkKey(WRITE, put);
            case LeaseRequest.KeepAlive(long id) -> check(WRITE, id, context);
            case LeaseRequest.Revoke(long id) -> check(DELETE, id, context);
            case LeaseRequest.Get get -> caller.requireValid();
            case LeaseRequest.ListAll listAll -> caller.requireValid();
            case LeaseRequest.Keys keys -> caller.requireSomewhere(READ);

            case AccessRequest.CreateToken createToken -> caller.requireAdmin("managing tokens");
            case AccessRequest.GetToken getToken -> caller.requireAdmin("managing tokens");
            case AccessRequest.ListTokens listTokens -> caller.requireAdmin("managing tokens");
            case AccessRequest.RevokeToken revokeToken -> caller.requireAdmin("managing tokens");
            case AccessRequest.Disable disable -> caller.requireAdmin("turning authentication off");
            case AccessRequest.PutRole putRole -> caller.requireAdmin("managing roles");
            case AccessRequest.GetRole own when own.equals(AccessRequest.GetRole.CALLER) ->
                    caller.requireValid();
            case AccessRequest.GetRole getRole -> caller.requireAdmin("managing roles");
            case AccessRequest.ListRoles listRoles -> caller.requireAdmin("managing roles");
            case AccessRequest.DropRole dropRole -> caller.requireAdmin("managing roles");

            case MemberRequest.GetStatus getStatus -> caller.requireValid();
            case MemberRequest.GetTime getTime -> caller.requireValid();
            case MemberRequest.GetClockGap getClockGap -> caller.requireValid();
            case MemberRequest.GetMemory getMemory -> caller.requireValid();
            case MemberRequest.GetIdentity getIdentity -> caller.requireValid();
            case MemberRequest.ListMembers listMembers -> caller.requireValid();
            case MemberRequest.Add add -> caller.requireAdmin("changing the members");
            case MemberRequest.Remove remove -> caller.requireAdmin("changing the members");
            case MemberRequest.Replace replace -> caller.requireAdmin("changing the members");
            case MemberRequest.Transfer transfer -> caller.requireAdmin("transferring leadership");
            // Not a plain read: every member hashes its whole state, and divergent members stop.
            case MemberRequest.CompareStates states ->
                    caller.requireAdmin("comparing the members' states");

            // A backup holds every key, and a restore replaces every token.
            case BackupRequest<?> backupRequest -> caller.requireAdmin("managing backups");
            // The trail reveals the activity of all callers.
            case AuditRequest<?> auditRequest -> caller.requireAdmin("the audit trail");

            case ProtocolRequest.Inspect(Txn txn) -> check(txn, context);
            case ProtocolRequest.OpenSession openSession -> caller.requireRole();
            case ProtocolRequest.GetRevision getRevision -> caller.requireValid();
            case ProtocolRequest.IsDiskFull isDiskFull -> caller.requireValid();
            case ProtocolRequest.ListSeats listSeats -> caller.requireValid();
            case ProtocolRequest.ChangeSeat changeSeat ->
                    caller.requireAdmin("changing the members");
            case ProtocolRequest.GetAttribute getAttribute ->
                    caller.requireAdmin("managing users and protocol state");
            case ProtocolRequest.SetAttribute setAttribute ->
                    caller.requireAdmin("managing users and protocol state");
        }
    }

    /// Answers a request that has been checked.
    @SuppressWarnings("unchecked") // the answer is what the request says
    <R> R handle(Request<R> request, Context context) {
        return (R) answer(request, context);
    }

    private Object answer(Request<?> request, Context context) {
        if (request instanceof KeyRequest.Follow follow) {
            return GuardedWatcher.begin(
                    caller, follow.watch().range(), () -> next.handle(follow, context));
        }
        if (request.equals(AccessRequest.GetRole.CALLER) && !caller.isAnonymous()) {
            return callersRole(context);
        }
        try {
            return readable(request, next.handle(own(request), context));
        } catch (ConcordException.ConditionFailed e) {
            if (request instanceof LeaseRequest.GrantAndPut) {
                throw redacted(e, "the lease already exists, or " + DUPLICATE);
            }
            throw writesKeys(request) ? redacted(e, DUPLICATE) : e;
        }
    }

    /// The grants of all the caller's roles, as many as one role can have.
    private Optional<AccessRole> callersRole(Context context) {
        List<Grant> grants =
                caller.token().roles().stream()
                        .flatMap(it -> next.handle(new AccessRequest.GetRole(it), context).stream())
                        .flatMap(role -> role.grants().stream())
                        .distinct()
                        .limit(AccessRole.GRANTS_MAX)
                        .toList();
        return grants.isEmpty() ? Optional.empty() : Optional.of(new AccessRole("caller", grants));
    }

    /// Checks the result too. A stream may be read for hours, so each entry is checked.
    private Object readable(Request<?> request, Object answer) {
        return switch (request) {
            case KeyRequest.StreamRange(Range range) ->
                    entries(answer).peek(entry -> caller.require(READ, range));
            case KeyRequest.StreamFound(var query) -> {
                Range range = KeyRequest.range(query);
                yield entries(answer).peek(entry -> caller.require(READ, range));
            }
            case IndexRequest.LookUp lookUp ->
                    entries(answer).peek(entry -> caller.requireEverywhere(READ, LOOKUP));
            case LeaseRequest.Keys(long id) -> {
                check(READ, keys(answer), id);
                yield answer;
            }
            default -> answer;
        };
    }

    @SuppressWarnings("unchecked") // what the requests for entries are answered with
    private static Stream<Entry> entries(Object answer) {
        return (Stream<Entry>) answer;
    }

    @SuppressWarnings("unchecked") // what the request for the keys of a lease is answered with
    private static List<Key> keys(Object answer) {
        return (List<Key>) answer;
    }

    /// Begins to answer a request that has been checked.
    <R> CompletableFuture<R> begin(Request.Pipelined<R> request, Context context) {
        CompletableFuture<R> answer = next.begin(pipelined(own(request)), context);
        return writesKeys(request) ? answer.exceptionallyCompose(this::failed) : answer;
    }

    private static <R> Request.Pipelined<R> pipelined(Request<R> request) {
        return (Request.Pipelined<R>) request;
    }

    private <R> CompletableFuture<R> failed(Throwable thrown) {
        Throwable cause = Futures.cause(thrown);
        return CompletableFuture.failedFuture(
                cause instanceof ConcordException.ConditionFailed refused
                        ? redacted(refused, DUPLICATE)
                        : cause);
    }

    private void check(List<? extends Operation> operations, Context context) {
        operations.forEach(it -> checkKeys(it, context));
        operations.stream()
                .mapToLong(Writes::lease)
                .filter(id -> id != NO_LEASE)
                .distinct()
                // A key attached to another caller's lease would prevent that caller from renewing
                // it. So the caller needs WRITE on all keys of the lease.
                .forEach(id -> checkKeysOf(WRITE, id, context));
    }

    private void checkKeys(Operation operation, Context context) {
        switch (operation) {
            case Put put -> checkKey(WRITE, put);
            case Amend amend -> checkKey(WRITE, amend);
            case Delete delete -> checkKey(DELETE, delete);
            case Touch touch -> checkKey(WRITE, touch);
            case Get get -> caller.require(READ, get.key());
            case Range range -> caller.require(READ, range);
            case CountedRange(Range range) -> caller.require(READ, range);
            case DeleteRange(Range range, boolean returnsPrevious) -> {
                caller.require(DELETE, range);
                if (returnsPrevious) {
                    caller.require(READ, range);
                }
            }
            case Txn nested -> check(nested, context);
        }
    }

    private void checkKey(Permission permission, Mutation<?> mutation) {
        caller.require(permission, mutation.key());
        if (mutation.returnsPrevious() || !mutation.condition().equals(Condition.ALWAYS)) {
            caller.require(READ, mutation.key());
        }
    }

    /// Both branches are checked, since the data decides which one runs.
    private void check(Txn txn, Context context) {
        caller.requireRole();
        for (Txn.Compare compare : txn.compares()) {
            caller.require(READ, compare.key());
            if (compare.condition() instanceof Condition.UpTo) {
                caller.require(READ, compare.range());
            }
        }
        check(txn.success(), context);
        check(txn.failure(), context);
    }

    private void check(Permission permission, long id, Context context) {
        caller.requireSomewhere(permission);
        checkKeysOf(permission, id, context);
    }

    /// Reads the lease's keys at the leader's commit index, because local state may be stale. A
    /// permission on all keys needs no lookup.
    private void checkKeysOf(Permission permission, long id, Context context) {
        if (!caller.mayEverywhere(permission)) {
            check(
                    permission,
                    next.handle(new LeaseRequest.Keys(id), context.reading(Consistency.LEADER)),
                    id);
        }
    }

    /// The message names no key, since the caller may not be allowed to see it.
    private void check(Permission permission, List<Key> keys, long id) {
        try {
            keys.forEach(key -> caller.require(permission, key));
        } catch (ConcordException.Forbidden e) {
            throw new ConcordException.Forbidden(
                    "lease "
                            + id
                            + " has keys on which the token has no "
                            + permission
                            + " permission");
        }
    }

    /// Scopes the idempotency key to the token, so that callers that choose the same key neither
    /// see each other's results nor conflict.
    @SuppressWarnings("unchecked") // a transaction takes the place of one
    private <R> Request<R> own(Request<R> request) {
        return request instanceof KeyRequest.Execute(Txn txn, boolean isBulk)
                        && txn.idempotencyKey().isPresent()
                ? (Request<R>)
                        new KeyRequest.Execute(txn.once(own(txn.idempotencyKey().get())), isBulk)
                : request;
    }

    private String own(String key) {
        Principal principal = caller.principal();
        if (principal instanceof Anyone) {
            return key;
        }
        String own = principal.token().id() + '/' + key;
        return own.getBytes(StandardCharsets.UTF_8).length <= Txn.IDEMPOTENCY_KEY_MAX_BYTES
                ? own
                : principal.token().id() + '/' + hash(key);
    }

    private static String hash(String key) {
        return HexFormat.of().formatHex(Sha256.of(key.getBytes(StandardCharsets.UTF_8)));
    }

    private static boolean writesKeys(Request<?> request) {
        return request instanceof KeyRequest.Update || request instanceof KeyRequest.ExecuteAll;
    }

    /// A unique index violation names another key, which is hidden from a caller that cannot read
    /// all keys. A write that has undone its transaction is the caller's own.
    private ConcordException redacted(ConcordException.ConditionFailed e, String message) {
        return caller.mayEverywhere(READ) || e.getCause() instanceof Reply.FailedWrite
                ? e
                : new ConcordException.ConditionFailed(message);
    }
}
