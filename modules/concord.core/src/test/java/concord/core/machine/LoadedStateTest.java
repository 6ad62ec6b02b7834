package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Index;
import concord.core.Lease;
import concord.core.Put;
import concord.core.Query;
import concord.core.Range;
import concord.core.Value;
import concord.core.Watch;
import concord.core.command.Codec;
import concord.core.command.Command;
import concord.core.engine.Image;
import concord.core.engine.Origin;
import concord.core.engine.Position;
import concord.core.model.State;
import concord.core.property.Seeds;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A state that was saved and loaded behaves like the original from then on. Equal bytes would not
/// show that, since a load must also rebuild counters, queues, orders and postings.
///
/// The original applies commands as their proposer does, and the copy decodes them.
@Tag("long")
class LoadedStateTest {

    @ParameterizedTest
    @EnumSource
    void fromASnapshot(RandomLog.Theme theme) {
        Seeds.each(16, random -> followBySnapshots(new RandomLog(random, theme)));
    }

    private static void followBySnapshots(RandomLog log) throws IOException {
        StoreMachine copy = new StoreMachine(log.machine.bounds());
        for (int round = 0; round < 6; round++) {
            byte[] saved = Images.snapshot(log.machine);
            copy.restore(new ByteArrayInputStream(saved));
            assertAlike(log, copy);
            try (Image held = log.machine.capture()) {
                for (int left = log.choose.oneOf(1, 3, 12); left > 0; left--) {
                    admit(log, copy);
                    apply(log.next(), log, copy);
                }
                assertArrayEquals(saved, Driver.bytes(held), "an image that is written late");
            }
            apply(log.nextAfter(0, new Command.Tick(0)), log, copy);
            assertArrayEquals(Images.snapshot(log.machine), Images.snapshot(copy));
        }
    }

    /// A backup has no sessions.
    @ParameterizedTest
    @EnumSource(
            names = {"RESTORES", "SESSIONS"},
            mode = EnumSource.Mode.EXCLUDE)
    void fromABackup(RandomLog.Theme theme) {
        // A restore evicts old idempotency records, and sorts those of one time by key. Hence they
        // do not age here, and each has a time of its own.
        Seeds.each(10, random -> followByBackups(new RandomLog(random, theme, Integer.MAX_VALUE)));
    }

    private static void followByBackups(RandomLog log) throws IOException {
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 20; i++) {
                log.nextSingle().ride(log.machine);
            }
            LogEntry last = log.nextSingle();
            last.ride(log.machine);
            byte[] file = Images.backup(log.machine);
            StoreMachine copy =
                    round > 0 ? restoredByLog(file, last.at(), log) : restoredOffline(file, log);
            assertEquals(
                    copy.heldBytes(0),
                    BackupSurvey.heldBytes(() -> new ByteArrayInputStream(file), Long.MAX_VALUE));

            log.machine.beginHistory(log.machine.timeMillis());
            apply(log.nextAfter(0), log, copy);
            for (int i = 0; i < 15; i++) {
                apply(log.nextSingle(), log, copy);
            }
            assertArrayEquals(Images.snapshot(log.machine), Images.snapshot(copy));
        }
    }

    private static StoreMachine restoredByLog(byte[] file, Position at, RandomLog log) {
        StoreMachine copy = new StoreMachine(log.machine.bounds());
        new LogEntry(at, Codec.FORMAT, Images.steps(file, 1 + file.length / log.choose.oneOf(1, 9)))
                .replay(copy);
        return copy;
    }

    private static StoreMachine restoredOffline(byte[] file, RandomLog log) throws IOException {
        FirstState state = new FirstState(Long.MAX_VALUE);
        long revision = state.load(() -> new ByteArrayInputStream(file)).about().revision();
        try (Image image = state.capture(revision)) {
            return Images.loaded(Driver.bytes(image), log.machine.bounds());
        }
    }

    /// Offers an entry that is its member's next, a duplicate, too early, or of another session.
    private static void admit(RandomLog log, StoreMachine copy) {
        String node = log.choose.oneOf("n", "n1", "n10", "é", "n".repeat(255));
        assertEquals(log.machine.last(node), copy.last(node));
        Origin last = copy.last(node).orElse(new Origin(node, 1, 0));
        Origin next =
                log.choose.oneIn(4)
                        ? new Origin(node, last.session() + log.choose.oneOf(-1, 1), 1)
                        : new Origin(
                                node,
                                last.session(),
                                last.sequence() + log.choose.oneOf(0, 1, 1, 2));
        assertEquals(log.machine.admit(next), copy.admit(next), next::toString);
    }

    private static void apply(LogEntry entry, RandomLog log, StoreMachine copy) {
        assertEquals(entry.ride(log.machine), entry.replay(copy), entry::toString);
        assertAlike(log, copy);
    }

    private static void assertAlike(RandomLog log, StoreMachine copy) {
        Map<String, Function<StoreMachine, ?>> questions = new LinkedHashMap<>();
        questions.put("content", State::of);
        questions.put("counts", StoreMachine::counts);
        questions.put("format", StoreMachine::reachedFormat);
        questions.put("next deadline", StoreMachine::nextDeadlineMillis);
        questions.put("size of the history", StoreMachine::historyBytes);
        questions.put("grants", it -> it.access().tokens());
        questions.put("login", it -> it.attributes().requiresLogin());
        questions.put(
                "leased keys", it -> it.leases().stream().map(Lease::id).map(it::keysOf).toList());
        if (!copy.hasDraft()
                && (copy.indexes().isEmpty() || (isSettled(log.machine) && isSettled(copy)))) {
            questions.put("memory", it -> it.heldBytes(Long.MAX_VALUE));
        }
        Command put = new Command.Write(Put.of("key", Value.json("{\"n\":1,\"t\":2}")));
        questions.put("growth", it -> it.growth(put));
        var kept =
                new HistoryBounds(
                        log.choose.below(5), log.choose.below(50), log.choose.below(3_000));
        questions.put("compaction", it -> it.compactTo(kept, 0, it.timeMillis()));
        long revision =
                log.choose
                        .random()
                        .nextLong(
                                log.machine.oldestRevision(), log.machine.counts().revision() + 1);
        if (revision > log.machine.oldestRevision()) {
            questions.put(
                    "changes",
                    it -> Optional.ofNullable(it.changes(revision, ChangeFilter.of(Watch.all()))));
        }
        Query query = log.commands.keys.query();
        questions.put("reads", it -> read(it, revision, query));

        questions.forEach((name, it) -> assertEquals(it.apply(log.machine), it.apply(copy), name));
    }

    /// A load adds all postings at once, and has none of compacted revisions.
    private static boolean isSettled(StoreMachine machine) {
        return machine.nextDeadlineMillis() > machine.timeMillis()
                && machine.heldBytes(machine.historyBytes()) == machine.heldBytes(Long.MAX_VALUE);
    }

    private static List<Object> read(StoreMachine machine, long revision, Query query) {
        try (View view = machine.view(OptionalLong.of(revision))) {
            List<Object> answers =
                    new ArrayList<>(
                            List.of(view.page(Range.all()), view.plan(query), view.page(query)));
            for (Index index : machine.indexes()) {
                answers.add(Driver.all(view.cursor(index.name(), Value.of(-10), Value.of(10))));
            }
            return answers;
        }
    }
}
