package concord.simulation.model;

import concord.core.Change;
import concord.core.Entry;
import concord.core.Index;
import concord.core.Lease;
import concord.core.Mutation;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.auth.AccessRole;
import concord.core.auth.Permission;
import concord.core.auth.Token;
import concord.core.command.AccessCommand;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.command.Reply.Reason;
import concord.core.command.RestoreCommand;
import concord.core.request.Permit;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// The store as the manual describes it, for the commands that the simulated clients send. It has
/// no index, no history to compact and no budget. Its refusals have no message.
public final class Model {

    private final Revisions revisions;
    private final FirstReplies firstReplies;
    private final Instant now;
    private final SortedMap<Long, Lease> leases;
    private final SortedMap<String, Index> indexes;
    private final SortedMap<String, Token> tokens;
    private final SortedMap<String, AccessRole> roles;
    private Keys keys;
    private long floor;

    /// Begins a log entry, which first removes all that has expired.

    public Model(State before, long stamp, Revisions revisions, FirstReplies firstReplies) {
        this.revisions = revisions;
        this.firstReplies = firstReplies;
        this.now = Instant.ofEpochMilli(Math.max(before.time(), stamp));
        this.leases = new TreeMap<>(before.leases());
        this.indexes = new TreeMap<>(before.indexes());
        this.tokens = new TreeMap<>(before.tokens());
        this.roles = new TreeMap<>(before.roles());
        this.keys = before.keys();
        this.floor = before.floor();
        tokens.values().removeIf(it -> it.expiresAt().filter(end -> !end.isAfter(now)).isPresent());
        leases.values().stream()
                .filter(it -> !it.expiresAt().isAfter(now))
                .sorted(Comparator.comparing(Lease::expiresAt))
                .toList()
                .forEach(it -> end(it.id(), Change.Type.EXPIRE));
        remove(
                keys.entries().values().stream().filter(it -> isDue(it, now)).toList(),
                Change.Type.EXPIRE);
    }

    static boolean isDue(Entry entry, Instant time) {
        return entry.expiresAt().filter(end -> !end.isAfter(time)).isPresent();
    }

    public static Reply refused(Reason reason) {
        return new Reply.Refused(reason, "");
    }

    public State state() {
        return new State(now.toEpochMilli(), floor, keys, leases, indexes, tokens, roles);
    }

    /// Applies a command, and returns its reply.
    ///
    /// @param real the store's reply, which decides where the manual leaves a choice
    public Reply apply(Command command, Reply real) {
        return switch (command) {
            case Command.Write(Mutation<?> mutation) -> write(mutation);
            case Command.Transact(Txn txn) ->
                    firstReplies.find(txn, now, real).orElseGet(() -> once(txn));
            case Command.DeleteWhere(var query) -> {
                List<Entry> found = keys.all(query);
                remove(found, Change.Type.DELETE);
                yield counted(found.size());
            }
            case Command.Tick(long compactTo) -> {
                floor = Math.clamp(compactTo, floor, keys.revision());
                yield done();
            }
            case Command.CreateIndex(Index index) -> create(index);
            case Command.DropIndex(String name) -> removed(indexes.remove(name) != null);
            case Command.Grant(long ttlMillis) -> renew(takeRevision(), ttlMillis);
            case Command.GrantChosen(long id, long ttlMillis) ->
                    leases.containsKey(id)
                            ? refused(Reason.CONDITION_FAILED)
                            : renew(id, ttlMillis);
            case Command.GrantAndPut both -> {
                renew(both.lease(), both.ttlMillis());
                yield write(both.put());
            }
            case Command.KeepAlive(long id) ->
                    Optional.ofNullable(leases.get(id))
                            .map(it -> renew(id, it.ttl().toMillis()))
                            .orElse(refused(Reason.NOT_FOUND));
            case Command.Revoke(long id) ->
                    end(id, Change.Type.DELETE) ? done() : refused(Reason.NOT_FOUND);
            case Command.Permitted(Permit permit, Command permitted) ->
                    holds(permit, permitted) && !real.equals(refused(Reason.OUTDATED_PERMIT))
                            ? apply(permitted, real)
                            : refused(Reason.OUTDATED_PERMIT);
            case AccessCommand access -> apply(access);
            case Command.SetAttribute _ -> {
                if (keys.revision() == 0 && real instanceof Reply.Done) {
                    takeRevision();
                }
                yield real;
            }
            case RestoreCommand _, Command.ContinueAbove _ -> real;
        };
    }

    private Reply apply(AccessCommand command) {
        return switch (command) {
            case AccessCommand.CreateToken(var name, var hash, var names, long ttlMillis, _) -> {
                if (!roles.keySet().containsAll(names)) {
                    yield refused(Reason.NOT_FOUND);
                }
                Optional<Instant> end =
                        Optional.of(now.plusMillis(ttlMillis)).filter(_ -> ttlMillis > 0);
                Token token = new Token(hash.id(), name, names, now, end);
                tokens.put(token.id(), token);
                takeRevision();
                yield new Reply.Tokened(token);
            }
            case AccessCommand.RevokeToken(String id) -> removed(tokens.remove(id) != null);
            case AccessCommand.PutRole(AccessRole role) -> {
                if (!role.equals(roles.put(role.name(), role))) {
                    takeRevision();
                }
                yield done();
            }
            case AccessCommand.DropRole(String name) ->
                    tokens.values().stream().anyMatch(it -> it.roles().contains(name))
                            ? refused(Reason.CONDITION_FAILED)
                            : removed(roles.remove(name) != null);
        };
    }

    /// Clients with a token only put.
    private boolean holds(Permit permit, Command command) {
        return permit instanceof Permit.OfToken(String token, _)
                && command instanceof Command.Write(Mutation<?> put)
                && state().allows(token, Permission.WRITE, put.key());
    }

    private Reply write(Mutation<?> mutation) {
        Reply reply = transact(Txn.of(mutation));
        return reply instanceof Reply.ToTransact(TxnResult result)
                ? new Reply.ToWrite((Mutation.Effect) result.results().getFirst())
                : reply;
    }

    private Reply once(Txn txn) {
        Reply reply = transact(txn);
        firstReplies.add(txn, now, reply);
        return reply;
    }

    private Reply transact(Txn txn) {
        Draft draft = new Draft(keys, now);
        TxnResult result = draft.execute(txn);
        if (!leases.keySet().containsAll(draft.leases)) {
            return refused(Reason.NOT_FOUND);
        } else if (!indexes.values().stream().allMatch(it -> fits(it, draft.keys()))) {
            return refused(Reason.CONDITION_FAILED);
        }
        commit(draft.keys(), Change.Type.DELETE);
        return new Reply.ToTransact(result);
    }

    private static boolean fits(Index index, Keys keys) {
        return !index.unique() || keys.isUnique(index.field());
    }

    private Reply create(Index index) {
        if (!indexes.getOrDefault(index.name(), index).equals(index) || !fits(index, keys)) {
            return refused(Reason.CONDITION_FAILED);
        } else if (indexes.put(index.name(), index) == null) {
            takeRevision();
        }
        return done();
    }

    private Reply renew(long id, long ttlMillis) {
        Lease lease = new Lease(id, Duration.ofMillis(ttlMillis), now.plusMillis(ttlMillis));
        leases.put(id, lease);
        return new Reply.Leased(lease);
    }

    private boolean end(long lease, Change.Type type) {
        remove(state().attachedTo(lease).toList(), type);
        return leases.remove(lease) != null;
    }

    private void remove(List<Entry> entries, Change.Type type) {
        if (!entries.isEmpty()) {
            Draft draft = new Draft(keys, now);
            entries.forEach(draft::remove);
            commit(draft.keys(), type);
        }
    }

    private long takeRevision() {
        commit(new Keys(keys.revision() + 1, keys.entries()), Change.Type.DELETE);
        return keys.revision();
    }

    private void commit(Keys next, Change.Type removal) {
        if (next.revision() > keys.revision()) {
            revisions.add(keys, next, now, removal);
            keys = next;
        }
    }

    private Reply removed(boolean existed) {
        if (existed) {
            takeRevision();
        }
        return counted(existed ? 1 : 0);
    }

    private Reply counted(long count) {
        return new Reply.Counted(count, keys.revision());
    }

    private Reply done() {
        return new Reply.Done(keys.revision());
    }
}
