package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Change;
import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Index;
import concord.core.Key;
import concord.core.Lease;
import concord.core.Page;
import concord.core.Query;
import concord.core.Range;
import concord.core.Txn;
import concord.core.Value;
import concord.core.Watch;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.command.RestoreCommand;
import concord.core.model.FirstReplies;
import concord.core.model.Keys;
import concord.core.model.Model;
import concord.core.model.Revisions;
import concord.core.model.State;
import concord.core.property.Choices;
import concord.core.property.RandomCommands;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.function.Executable;

/// Applies entries to a machine and to the [Model], and requires the same of both.
final class ModelCheck {

    private final StoreMachine machine;
    private final Revisions revisions = new Revisions();
    private final FirstReplies firstReplies = new FirstReplies();
    private State state;

    ModelCheck(StoreMachine machine) {
        this.machine = machine;
        this.state = adopted();
    }

    private State adopted() {
        State found = State.of(machine);
        revisions.replace(found.keys(), Instant.ofEpochMilli(found.time()));
        return found;
    }

    /// Compares the replies and the resulting state.
    void apply(LogEntry entry) {
        Model model =
                new Model(
                        state,
                        entry.at().logTimeMillis(),
                        Math.max(machine.reachedFormat(), entry.format()),
                        machine.bounds(),
                        revisions,
                        firstReplies);
        Iterator<Reply> replies = entry.ride(machine).iterator();
        boolean isRestored = false;
        for (Command command : entry.commands()) {
            Reply real = Model.comparable(replies.next());
            assertEquals(model.apply(command, real), real, command::toString);
            isRestored = command instanceof RestoreCommand && real instanceof Reply.Counted;
        }
        state = isRestored ? adopted() : model.state();
        assertEquals(state.visible(), State.of(machine), entry::toString);
        assertEquals(state.counts(), machine.counts());
        machine.visibleKeys().ifPresent(it -> assertEquals(state.keys().entries().size(), it));
        long due = state.nextExpiry().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
        assertTrue(machine.nextDeadlineMillis() <= Math.max(due, state.time()), "a tick in time");
    }

    /// Compares one random read of each kind, at the newest revision or an earlier one.
    void read(RandomCommands random, Choices choose) {
        Key key = random.keys.edge();
        assertEquals(state.keys().get(key).orElse(null), machine.get(key));
        long revision = Math.max(state.floor(), state.revision() - choose.oneOf(0, 0, 1, 3, 20));
        try (View view = machine.view(OptionalLong.of(revision))) {
            read(
                    view,
                    revision == state.revision()
                            ? state.keys()
                            : revisions.at(revision).orElseThrow(),
                    random);
        }
        inspect(random.inspection());
        for (long each = Math.max(state.floor(), revision - 3) + 1; each <= revision; each++) {
            watch(each, random.keys.watch());
        }
        if (state.floor() > 0 && choose.oneIn(8)) {
            readCompacted();
        }
        readLeases();
        authorise(choose.oneOf(Permission.values()), key, random.keys.range());
    }

    private void read(View view, Keys keys, RandomCommands random) {
        assertEquals(keys.revision(), view.revision());
        Key key = random.keys.edge();
        assertEquals(keys.get(key).orElse(null), view.get(key));
        for (Range range : List.of(Range.all(), random.keys.range())) {
            Page page = keys.page(range);
            assertEquals(page, view.page(range), range::toString);
            assertEquals(page.entries(), Driver.all(view.cursor(range)), range::toString);
            assertEquals(keys.all(range).size(), view.count(range), range::toString);
        }
        Query query = random.keys.query();
        Page page = keys.page(query);
        assertEquals(page, view.page(query), query::toString);
        assertEquals(page.entries(), Driver.all(view.cursor(query)), query::toString);
        assertEquals(keys.all(query.offset(0)).size(), view.count(query), query::toString);
        for (Index index : state.indexes().values()) {
            Value from = random.values.scalar();
            Value to = random.values.scalarAfter(from);
            assertEquals(
                    keys.lookup(index, from, to),
                    Driver.all(view.cursor(index.name(), from, to)),
                    () -> index + " from " + from + " to " + to);
        }
    }

    private void inspect(Txn txn) {
        Reply expected = state.inspect(txn, revisions);
        try (View view = machine.view(OptionalLong.empty())) {
            assertEquals(expected, new Reply.ToTransact(view.inspect(txn)), txn::toString);
        } catch (ConcordException e) {
            assertEquals(
                    assertInstanceOf(Reply.Failure.class, expected).exception().toString(),
                    e.toString());
        }
    }

    private void watch(long revision, Watch watch) {
        ChangeFilter filter = ChangeFilter.of(watch);
        assertEquals(
                revisions.between(revision, revision, watch),
                Optional.ofNullable(machine.changes(revision, filter)).stream()
                        .map(ModelCheck::sorted)
                        .toList(),
                watch::toString);

        List<Key> changed = new ArrayList<>();
        assertTrue(machine.changedKeys(revision, changed::add));
        Watch anyType =
                new Watch(
                        watch.range(), Set.of(Change.Type.values()), watch.pattern(), watch.from());
        assertEquals(
                revisions.between(revision, revision, anyType).stream()
                        .flatMap(it -> it.changes().stream())
                        .map(Change::key)
                        .toList(),
                changed.stream().filter(filter::mayWant).sorted().toList());
    }

    private static Changes sorted(Changes all) {
        return new Changes(
                all.revision(),
                all.time(),
                all.changes().stream().sorted(Comparator.comparing(Change::key)).toList());
    }

    private void readCompacted() {
        long floor = state.floor();
        assertOldest(floor, () -> machine.view(OptionalLong.of(floor - 1)));
        assertOldest(floor + 1, () -> machine.changes(floor, ChangeFilter.of(Watch.all())));
    }

    private static void assertOldest(long revision, Executable read) {
        assertEquals(
                revision, assertThrows(ConcordException.Compacted.class, read).oldestRevision());
    }

    private void readLeases() {
        for (Lease lease : state.leases().values()) {
            assertEquals(Optional.of(lease), machine.lease(lease.id()));
            assertEquals(
                    state.attachedTo(lease.id()).map(Entry::key).toList(),
                    machine.keysOf(lease.id()));
        }
        state.overdue()
                .leases()
                .forEach(it -> assertEquals(Optional.empty(), machine.lease(it.id())));
    }

    private void authorise(Permission asked, Key key, Range range) {
        for (AccessTable.Known token : machine.access().tokens().values()) {
            List<Grant> grants =
                    state.grants(token.token().id()).stream()
                            .filter(it -> it.allows(asked))
                            .toList();
            assertEquals(!grants.isEmpty(), token.maySomewhere(asked));
            assertEquals(
                    grants.stream().anyMatch(it -> it.prefix().isEmpty()),
                    token.mayEverywhere(asked));
            assertEquals(
                    grants.stream().anyMatch(it -> it.allows(asked, range)),
                    token.may(asked, range));
            assertEquals(state.allows(token.token().id(), asked, key), token.may(asked, key));
        }
    }
}
