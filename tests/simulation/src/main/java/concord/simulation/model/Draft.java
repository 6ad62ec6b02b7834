package concord.simulation.model;

import concord.core.Amend;
import concord.core.Condition;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Deleted;
import concord.core.DeletedRange;
import concord.core.Entry;
import concord.core.Get;
import concord.core.Got;
import concord.core.Key;
import concord.core.Lifetime;
import concord.core.Operation;
import concord.core.Outcome;
import concord.core.Put;
import concord.core.Range;
import concord.core.Result;
import concord.core.Touch;
import concord.core.Touched;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Value;
import concord.core.Written;
import concord.core.value.StoredValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Executes one transaction on a copy of the keys.
final class Draft {

    /// The leases that its puts have named.
    final Set<Long> leases = new TreeSet<>();

    private final Keys before;
    private final Instant now;
    private final NavigableMap<Key, Entry> entries;
    private long revision;

    Draft(Keys before, Instant now) {
        this.before = before;
        this.now = now;
        this.entries = new TreeMap<>(before.entries());
        this.revision = before.revision();
    }

    Keys keys() {
        return new Keys(revision, entries);
    }

    TxnResult execute(Txn txn) {
        return withRevision(branch(txn));
    }

    /// Compares see the state before the first operation.
    private TxnResult branch(Txn txn) {
        boolean holds =
                txn.compares().stream().allMatch(it -> holds(it.condition(), before.get(it.key())));
        List<Operation> operations = holds ? txn.success() : txn.failure();
        return new TxnResult(holds, 0, operations.stream().map(this::step).toList());
    }

    private TxnResult withRevision(TxnResult result) {
        return new TxnResult(
                result.succeeded(),
                revision,
                result.results().stream()
                        .map(it -> it instanceof TxnResult nested ? withRevision(nested) : it)
                        .toList());
    }

    private Result step(Operation operation) {
        return switch (operation) {
            case Put put -> put(put);
            case Amend(Key key, var value, var lifetime, boolean returnsPrevious)
                    when lifetime.isEmpty() && entries.containsKey(key) ->
                    amend(keys().get(key).orElseThrow(), value, returnsPrevious);
            case Delete delete -> delete(delete);
            case Touch touch -> touch(touch);
            case Get(Key key) -> new Got(keys().get(key));
            case Range range -> new Keys(before.revision(), entries).page(range);
            case DeleteRange(Range range, boolean returnsPrevious) -> {
                List<Entry> all = keys().all(range);
                all.forEach(this::remove);
                yield new DeletedRange(all.size(), revision, returnsPrevious ? all : List.of());
            }
            case Txn nested -> branch(nested);
            default -> throw new IllegalArgumentException("the model lacks " + operation);
        };
    }

    private Written put(Put put) {
        OptionalLong lease =
                put.lifetime() instanceof Lifetime.Leased(long id)
                        ? OptionalLong.of(id)
                        : OptionalLong.empty();
        lease.ifPresent(leases::add);
        Optional<Entry> old = keys().get(put.key());
        Optional<Entry> previous = old.filter(_ -> put.returnsPrevious());
        Outcome outcome = judge(put.condition(), old);
        if (outcome != Outcome.DONE) {
            return new Written(outcome, before.revision(), previous);
        }
        revision = before.revision() + 1;
        entries.put(
                put.key(),
                new Entry(
                        put.key(),
                        StoredValue.of(put.value()).inflated(),
                        old.map(Entry::createRevision).orElse(revision),
                        revision,
                        old.map(Entry::version).orElse(0L) + 1,
                        put.lifetime() instanceof Lifetime.Ttl(Duration ttl)
                                ? Optional.of(now.plus(ttl))
                                : Optional.empty(),
                        lease));
        return new Written(outcome, revision, previous);
    }

    private Written amend(Entry old, Optional<Value> value, boolean returnsPrevious) {
        revision = before.revision() + 1;
        entries.put(
                old.key(),
                new Entry(
                        old.key(),
                        StoredValue.of(value.orElse(old.value())).inflated(),
                        old.createRevision(),
                        revision,
                        old.version() + 1,
                        old.expiresAt(),
                        old.lease()));
        return new Written(Outcome.DONE, revision, Optional.of(old).filter(_ -> returnsPrevious));
    }

    private Deleted delete(Delete delete) {
        Optional<Entry> old = keys().get(delete.key());
        Optional<Entry> previous = old.filter(_ -> delete.returnsPrevious());
        Outcome outcome = old.isEmpty() ? Outcome.NOT_FOUND : judge(delete.condition(), old);
        if (outcome != Outcome.DONE) {
            return new Deleted(outcome, before.revision(), previous);
        }
        remove(old.orElseThrow());
        return new Deleted(outcome, revision, previous);
    }

    private Touched touch(Touch touch) {
        Entry old = entries.get(touch.key());
        if (old == null) {
            return new Touched(Outcome.NOT_FOUND, before.revision());
        }
        revision = before.revision() + 1;
        entries.put(
                old.key(),
                new Entry(
                        old.key(),
                        old.value(),
                        old.createRevision(),
                        old.modRevision(),
                        old.version(),
                        Optional.of(now.plus(touch.ttl())),
                        OptionalLong.empty()));
        return new Touched(Outcome.DONE, revision);
    }

    void remove(Entry entry) {
        revision = before.revision() + 1;
        entries.remove(entry.key());
    }

    /// A compare takes the numbers of an absent key for 0, but a conditional write needs the key.
    private static Outcome judge(Condition condition, Optional<Entry> old) {
        if (holds(condition, old)
                && (old.isPresent() || !(condition instanceof Condition.Numbered))) {
            return Outcome.DONE;
        }
        return old.isEmpty() ? Outcome.NOT_FOUND : Outcome.CONDITION_FAILED;
    }

    private static boolean holds(Condition condition, Optional<Entry> entry) {
        return switch (condition) {
            case Condition.Always() -> true;
            case Condition.Exists(boolean present) -> present == entry.isPresent();
            case Condition.Where(var predicate) ->
                    entry.filter(it -> Keys.holds(predicate, it)).isPresent();
            case Condition.Numbered(var target, var comparison, long operand) ->
                    comparison.holds(
                            Long.compare(entry.map(it -> number(target, it)).orElse(0L), operand));
            default -> throw new IllegalArgumentException("the model lacks " + condition);
        };
    }

    private static long number(Condition.Target target, Entry entry) {
        return switch (target) {
            case VERSION -> entry.version();
            case MOD_REVISION -> entry.modRevision();
            case CREATE_REVISION -> entry.createRevision();
            case LEASE -> entry.lease().orElse(0);
        };
    }
}
