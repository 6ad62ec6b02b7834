package concord.core.store;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Lifetime;
import concord.core.Operation;
import concord.core.Put;
import concord.core.Query;
import concord.core.Range;
import concord.core.Result;
import concord.core.Settings;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.command.Steps;
import concord.core.machine.Gap;
import concord.core.machine.ResponseBudget;
import concord.core.machine.StoreMachine;
import concord.core.machine.View;
import concord.core.query.KeyFilter;
import concord.core.request.Changed;
import concord.core.request.Context;
import concord.core.request.KeyRequest;
import concord.core.request.Request;
import concord.core.watch.WatchDispatcher;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/// Executes requests about keys: validates them, proposes writes, and reads the state machine after
/// the read barrier.
final class LocalKeys {

    private final StoreMachine machine;
    private final Calls calls;
    private final WatchDispatcher watches;
    private final Compressor compressor;
    private final boolean waitsForRoom;

    LocalKeys(
            StoreMachine machine,
            Calls calls,
            WatchDispatcher watches,
            Compressor compressor,
            Settings settings) {
        this.machine = machine;
        this.calls = calls;
        this.watches = watches;
        this.compressor = compressor;
        this.waitsForRoom = settings.get(Settings.WHEN_FULL) == Settings.WhenFull.WAIT;
    }

    Object answer(KeyRequest<?> request, Context context) {
        return switch (request) {
            case KeyRequest.Update<?> write ->
                    calls.write(command(write), LocalKeys::answer, context);
            case KeyRequest.Read(Key key) -> read(key, context);
            case KeyRequest.ExecuteAll(List<Operation> operations) -> execute(operations, context);
            case KeyRequest.ReadAt(Key key, long revision) -> readAt(key, revision, context);
            case KeyRequest.ReadAll(List<Key> keys) -> readAll(keys, context);
            case KeyRequest.ListRange(Range range) ->
                    viewed(range.revision(), context, view -> view.page(range));
            case KeyRequest.StreamRange(Range range) ->
                    stream(range.revision(), context, view -> view.cursor(range));
            case KeyRequest.CountRange(Range range) -> count(range, context);
            case KeyRequest.Find(Query query) ->
                    viewed(query.revision(), context, view -> view.page(query));
            case KeyRequest.StreamFound(Query query) ->
                    stream(query.revision(), context, view -> view.cursor(query));
            case KeyRequest.CountFound(Query query) ->
                    viewed(query.revision(), context, view -> view.count(query));
            case KeyRequest.DeleteFound(Query query) -> deleteFound(query, context);
            case KeyRequest.Explain(Query query) ->
                    viewed(query.revision(), context, view -> view.plan(query));
            case KeyRequest.Follow(Watch watch) -> follow(watch, context);
            case KeyRequest.Compact(long revision) -> compact(revision, context);
        };
    }

    /// The command of a write, within the limits.
    private Command command(KeyRequest.Update<?> write) {
        Limits limits = calls.limits();
        return switch (write) {
            case KeyRequest.Write<?>(var mutation) -> {
                limits.check(mutation);
                yield new Command.Write(compressor.compressed(mutation));
            }
            case KeyRequest.Execute(var txn, boolean isBulk) -> {
                limits.check(txn);
                if (isBulk) {
                    txn.success().forEach(LocalKeys::requireFitForBulk);
                }
                yield new Command.Transact(
                        compressor.compressed(txn), !isBulk && Steps.canFailInPart(txn));
            }
        };
    }

    private static void requireFitForBulk(Operation operation) {
        if (operation instanceof Txn nested && Steps.canFailInPart(nested)) {
            throw new ConcordException.InvalidRequest(
                    "a transaction in a bulk has a write with a condition or a touch, and could not"
                            + " be undone alone; use a compare, or send it as a transaction of its own");
        }
    }

    Object grantAndPut(Duration ttl, Put put, Context context) {
        calls.limits().check(put);
        var command =
                new Command.GrantAndPut(
                        Lifetime.checked(ttl).toMillis(), (Put) compressor.compressed(put));
        return calls.write(command, LocalKeys::answer, context);
    }

    /// The result of a mutation or a transaction.
    private static Object answer(Reply reply) {
        return switch (reply) {
            case Reply.ToWrite(var effect) -> effect;
            case Reply.ToTransact(var result) -> result;
            default -> throw new IllegalStateException("unexpected reply to a write: " + reply);
        };
    }

    /// Begins a write, or a read of one key. A write waits for room or is refused at once.
    CompletableFuture<?> begin(Request.Pipelined<?> request, Context context) {
        long waitNanos = waitsForRoom ? context.timeout().toNanos() : 0;
        return switch (request) {
            case KeyRequest.Update<?> write ->
                    calls.propose(command(write), LocalKeys::answer, context, waitNanos);
            case KeyRequest.Read(Key key) ->
                    calls.read(() -> Optional.ofNullable(machine.get(key)), context, waitNanos);
        };
    }

    Optional<Entry> read(Key key, Context context) {
        calls.awaitBarrier(context);
        return Optional.ofNullable(machine.get(key));
    }

    private Optional<Entry> readAt(Key key, long revision, Context context) {
        return viewed(
                OptionalLong.of(revision), context, view -> Optional.ofNullable(view.get(key)));
    }

    private Map<Key, Entry> readAll(List<Key> keys, Context context) {
        calls.limits().checkCount(keys.size());
        Map<Key, Entry> found = new LinkedHashMap<>();
        ResponseBudget room = new ResponseBudget();
        try (View view = view(OptionalLong.empty(), context)) {
            for (Key key : keys) {
                Entry entry = view.get(key);
                if (entry != null && found.put(key, entry) == null && !room.take(entry)) {
                    throw Limits.resultsTooLarge();
                }
            }
        }
        return found;
    }

    TxnResult inspect(Txn txn, Context context) {
        calls.limits().check(txn);
        return viewed(OptionalLong.empty(), context, view -> view.inspect(txn));
    }

    private List<Result> execute(List<Operation> operations, Context context) {
        if (operations.isEmpty()) {
            return List.of(); // nothing to do takes no revision, and no wait
        }
        Txn txn = Txn.of(operations.toArray(Operation[]::new));
        return ((TxnResult) answer(new KeyRequest.Execute(txn, true), context)).results();
    }

    private long count(Range range, Context context) {
        calls.awaitBarrier(context);
        OptionalLong known = range.isWhole() ? machine.visibleKeys() : OptionalLong.empty();
        if (known.isPresent()) {
            return known.getAsLong();
        }
        try (View view = machine.view(range.revision())) {
            return view.count(range);
        }
    }

    private Changed deleteFound(Query query, Context context) {
        KeyFilter.requireSize(query);
        return calls.write(new Command.DeleteWhere(query), LocalHandler::changed, context);
    }

    private Watcher follow(Watch watch, Context context) {
        calls.awaitBarrier(context);
        watch.from().ifPresent(from -> requireNear(from, context));
        calls.engine().requireMemory();
        return watches.watch(watch, context.consistency());
    }

    /// A resuming watch starts at the next revision at most. A later one comes from another
    /// history: the cluster was recovered from one member, or created again. Waiting for that
    /// revision would skip the changes before it. The same holds after a revision in the [Gap].
    private void requireNear(long from, Context context) {
        if (context.consistency() != Consistency.EVENTUAL && isOfAnotherHistory(from)) {
            calls.awaitBarrier(context.reading(Consistency.STRONG));
            if (isOfAnotherHistory(from)) {
                throw ConcordException.Compacted.ahead(from, nextRevision());
            }
        }
    }

    private boolean isOfAnotherHistory(long from) {
        long next = nextRevision(); // read first, since the gap is set before it is passed
        Gap gap = machine.gap();
        return from > next || (gap.contains(from - 1) && gap.contains(from));
    }

    private long nextRevision() {
        return machine.counts().revision() + 1;
    }

    private KeyRequest.Compacted compact(long revision, Context context) {
        calls.awaitBarrier(context);
        long newest = machine.counts().revision();
        if (revision < 0 || revision > newest) {
            throw new ConcordException.InvalidRequest(
                    "revision is " + revision + "; it must be from 0 to the newest, " + newest);
        }
        Changed done = calls.write(new Command.Tick(revision), LocalHandler::changed, context);
        return new KeyRequest.Compacted(machine.oldestRevision(), done.revision());
    }

    private <R> R viewed(OptionalLong revision, Context context, Function<View, R> read) {
        try (View view = view(revision, context)) {
            return read.apply(view);
        }
    }

    Stream<Entry> stream(OptionalLong revision, Context context, Function<View, View.Cursor> read) {
        return EntryStream.of(view(revision, context), read);
    }

    private View view(OptionalLong revision, Context context) {
        calls.awaitBarrier(context);
        return machine.view(revision);
    }
}
