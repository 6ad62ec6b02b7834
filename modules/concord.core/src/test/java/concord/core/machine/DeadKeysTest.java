package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import concord.core.Amend;
import concord.core.Condition;
import concord.core.CountedPage;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.DeletedRange;
import concord.core.Entry;
import concord.core.Index;
import concord.core.Key;
import concord.core.Operation;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Query;
import concord.core.Range;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Value;
import concord.core.command.Codec;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.engine.Image;
import concord.core.engine.Position;
import concord.core.snapshot.SnapshotFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A read of the present visits no deleted key, and no posting of a value that is gone.
///
/// To count the visits, each such key gets its first version back, unknown to the indexes. A read
/// that visits it then finds one more result.
@Tag("long")
class DeadKeysTest {

    /// How the keys lost their first version, and what happened then.
    enum Past {
        DELETED,
        EXPIRED,
        RECREATION_ROLLED_BACK,
        INDEXED_AFTERWARDS,
        LOADED,
        OVERWRITTEN,
        OVERWRITTEN_AND_LOADED
    }

    /// Enough for a tree of three levels.
    private static final int KEYS = 5_000;

    private static final List<Key> LIVE = List.of(key(70), key(2_500), key(4_900));
    private static final Index INDEX = Index.of("state", "/state");
    private static final Value OPEN = Value.of("open");
    private static final Value DOCUMENT = Value.json("{\"state\":\"open\"}");
    private static final Range RANGE = Range.prefix("job/");
    private static final Query INDEXED = Query.all().where(Predicate.equal("/state", OPEN));

    private State state = new State(StateBounds.released());
    private long index;

    @ParameterizedTest
    @EnumSource(names = "OVERWRITTEN.*", mode = EnumSource.Mode.MATCH_NONE)
    void rangesVisitOnlyLiveKeys(Past past) throws IOException {
        age(past);

        try (View view = view()) {
            assertEquals(LIVE.size(), view.count(RANGE));
            assertEquals(LIVE.size(), view.count(Query.withPrefix("job/")));
            assertEquals(LIVE, keys(view.page(RANGE).entries()));
            assertEquals(LIVE.reversed(), keys(view.page(RANGE.reversed()).entries()));
        }
        Condition none = new Condition.UpTo(Optional.of(LIVE.getFirst()), Condition.ABSENT);
        TxnResult result =
                assertInstanceOf(
                                Reply.ToTransact.class,
                                apply(
                                        Txn.when(key(0), none)
                                                .then(
                                                        new CountedRange(RANGE),
                                                        DeleteRange.of(RANGE))))
                        .result();
        assertEquals(LIVE.size(), ((CountedPage) result.results().getFirst()).count());
        assertEquals(LIVE.size(), ((DeletedRange) result.results().getLast()).count());
    }

    @ParameterizedTest
    @EnumSource
    void lookupsVisitOnlyCurrentPostings(Past past) throws IOException {
        age(past);

        try (View view = view()) {
            assertEquals(LIVE.size(), view.count(INDEXED));
            assertEquals(LIVE, keys(Driver.all(view.cursor(INDEX.name(), OPEN, OPEN))));
        }
        assertEquals(
                new Reply.Counted(LIVE.size(), state.writer.revision()),
                apply(new Command.DeleteWhere(INDEXED)));
    }

    @ParameterizedTest
    @EnumSource(names = {"DELETED", "OVERWRITTEN"})
    void aUniqueIndexVisitsNoFormerOwner(Past past) {
        apply(new Command.CreateIndex(INDEX.asUnique()));
        for (int i = 0; i < KEYS; i++) {
            apply(Txn.of(Put.of(key(i), DOCUMENT)));
            apply(Txn.of(end(past, key(i))));
        }
        restoreFirstVersions();

        assertInstanceOf(Reply.ToTransact.class, apply(Txn.of(Put.of("next", DOCUMENT))));
    }

    private void age(Past past) throws IOException {
        if (past != Past.INDEXED_AFTERWARDS) {
            apply(new Command.CreateIndex(INDEX));
        }
        for (int i = 0; i < KEYS; i++) {
            Put put = Put.of(key(i), DOCUMENT);
            if (LIVE.contains(key(i))) {
                apply(Txn.of(put));
            } else if (past == Past.EXPIRED) {
                apply(Txn.of(put.ttl(Duration.ofSeconds(1))));
            } else {
                apply(Txn.of(put));
                apply(Txn.of(end(past, key(i))));
            }
            if (past == Past.RECREATION_ROLLED_BACK) {
                Txn refused =
                        Txn.of(
                                put,
                                new Amend(
                                        Key.of("absent"),
                                        Optional.of(OPEN),
                                        Optional.empty(),
                                        false));
                assertInstanceOf(Reply.Refused.class, apply(refused));
            }
        }
        apply(new Command.CreateIndex(INDEX));
        while (state.nextDeadline() != Version.NEVER) {
            apply(new Command.Tick(0));
        }
        if (past == Past.LOADED || past == Past.OVERWRITTEN_AND_LOADED) {
            try (Image image = StoreMachine.capture(state)) {
                state = new State(state.bounds);
                SnapshotFormat.read(new ByteArrayInputStream(Driver.bytes(image)), state.parts());
                state.derive();
            }
        }
        restoreFirstVersions();
    }

    private static Operation end(Past past, Key key) {
        return past == Past.OVERWRITTEN || past == Past.OVERWRITTEN_AND_LOADED
                ? Put.of(key, Value.json("{\"state\":\"" + key + "\"}"))
                : Delete.of(key);
    }

    private void restoreFirstVersions() {
        state.entries
                .ascending(null)
                .forEachRemaining(chain -> {
                    Version first = Objects.requireNonNullElse(chain.head().older, chain.head());
                    chain.head(first.until(Version.NEVER));
                });
    }

    private Reply apply(Txn txn) {
        return apply(new Command.Transact(txn));
    }

    /// Each entry takes a second of log time.
    private Reply apply(Command command) {
        index++;
        state.enter(new Position(1, index, 1_000 * index), Codec.FORMAT);
        state.expiry.expire();
        Reply reply = state.interpreter.apply(command);
        state.writer.published(state.progress.revision());
        return reply;
    }

    private View view() {
        return new View(state, state.progress.revision(), state.progress.time());
    }

    private static Key key(int number) {
        return Key.of("job/%04d".formatted(number));
    }

    private static List<Key> keys(List<Entry> entries) {
        return entries.stream().map(Entry::key).toList();
    }
}
