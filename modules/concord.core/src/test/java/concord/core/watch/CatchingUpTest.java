package concord.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Change;
import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Delete;
import concord.core.Eventually;
import concord.core.Put;
import concord.core.Range;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.command.Codec;
import concord.core.command.Command;
import concord.core.engine.Position;
import concord.core.machine.ChangeFilter;
import concord.core.machine.StoreMachine;
import concord.core.property.Choices;
import concord.core.property.Churn;
import concord.core.property.Seeds;
import concord.core.thread.VitalThreads;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A watch that resumes gets the events of a live one, and reads little else.
class CatchingUpTest {

    private static final int ENTRIES = 5_000;

    /// A state machine with its dispatcher. Each entry takes a millisecond of log time.
    private static final class Member implements AutoCloseable {
        private final StoreMachine machine = new StoreMachine();
        private final WatchDispatcher dispatcher =
                new WatchDispatcher(machine, new VitalThreads((_, _) -> {}));
        private long index;

        void apply(Command command) {
            ByteBuffer bytes = ByteBuffer.allocate(Codec.length(command));
            Codec.write(bytes, command);
            index++;
            machine.apply(
                    new Position(1, index, 1_800_000_000_000L + index), Codec.FORMAT, bytes.flip());
        }

        long put(String key) {
            apply(new Command.Write(Put.of(key, Value.of(1))));
            return revision();
        }

        void putOthers(int count) {
            IntStream.range(0, count).forEach(it -> put("other/" + it));
        }

        long revision() {
            return machine.counts().revision();
        }

        Watcher watch(Watch watch) {
            return dispatcher.watch(watch, Consistency.EVENTUAL);
        }

        @Override
        public void close() {
            dispatcher.close();
        }
    }

    /// The events of a live watch, which is given each revision as soon as it is applied.
    private record Live(Watch watch, ChangeFilter filter, List<Changes> events) {

        Live(Watch watch) {
            this(watch, ChangeFilter.of(watch), new ArrayList<>());
        }

        List<Changes> between(long first, long last) {
            return events.stream()
                    .filter(it -> first <= it.revision() && it.revision() <= last)
                    .toList();
        }
    }

    /// A log with compactions, and the events that some watches get from it.
    private record Run(List<Command> log, List<Live> watches) {

        static Run of(Churn churn) {
            Choices any = churn.any();
            var run =
                    new Run(
                            new ArrayList<>(),
                            Stream.generate(() -> new Live(watch(churn))).limit(20).toList());
            try (var member = new Member()) {
                for (int i = 0; i < ENTRIES; i++) {
                    long before = member.revision();
                    Command command = churn.write();
                    if (any.oneIn(200)) {
                        command = new Command.Tick(Math.max(0, before - 1 - any.below(4_000)));
                    }
                    run.log.add(command);
                    member.apply(command);
                    run.record(member.machine, before);
                }
            }
            return run;
        }

        private void record(StoreMachine machine, long before) {
            long newest = machine.counts().revision();
            for (long it = machine.gap().next(before); it <= newest; it = machine.gap().next(it)) {
                for (Live live : watches) {
                    Optional.ofNullable(machine.changes(it, live.filter))
                            .ifPresent(live.events::add);
                }
            }
        }
    }

    private static Watch watch(Churn churn) {
        Choices any = churn.any();
        Watch watch =
                switch (any.below(6)) {
                    case 0, 1 -> Watch.key(churn.key());
                    case 2 -> Watch.range(Range.closed(churn.key(), churn.key()));
                    default -> Watch.prefix(churn.prefix());
                };
        watch = any.oneIn(6) ? watch.pattern("[0-4]$") : watch;
        return any.oneIn(4) ? watch.only(any.oneOf(Change.Type.values())) : watch;
    }

    @Test
    void aResumedWatchGetsTheEventsOfALiveOne() {
        Seeds.each(
                3,
                random -> {
                    var any = new Choices(random);
                    Run run = Run.of(new Churn(any));
                    try (var member = new Member()) {
                        var log = run.log.iterator();
                        Runnable write =
                                () -> {
                                    if (log.hasNext()) {
                                        member.apply(log.next());
                                    }
                                };
                        while (log.hasNext()) {
                            IntStream.range(0, 20).forEach(_ -> write.run());
                            resume(member, any.oneOf(run.watches), any, write);
                        }
                    }
                });
    }

    @Test
    @Tag("long")
    void aConcurrentWriterTakesNoEventAway() {
        Seeds.each(
                2,
                random -> {
                    Run run = Run.of(new Churn(new Choices(random)));
                    var any = new Choices(new SplittableRandom(random.nextLong()));
                    try (var member = new Member()) {
                        var writer = new FutureTask<>(() -> run.log.forEach(member::apply), true);
                        Thread.ofPlatform().daemon().start(writer);
                        do {
                            resume(member, any.oneOf(run.watches), any, () -> {});
                        } while (!writer.isDone());
                        Eventually.resultOf(writer);
                    }
                });
    }

    /// Reads from a retained revision up to the newest, unless compaction overtakes the watch.
    private static void resume(Member member, Live live, Choices any, Runnable meanwhile) {
        long oldest = member.machine.oldestRevision() + 1;
        long newest = member.revision();
        long first = any.oneIn(2) ? oldest : any.random().nextLong(oldest, newest + 2);
        List<Changes> events = new ArrayList<>();
        long passed = first - 1;
        try (Watcher watcher = member.watch(live.watch.from(first))) {
            while (passed < newest) {
                Optional<Changes> next = watcher.poll(Duration.ZERO);
                next.ifPresent(events::add);
                passed = watcher.passed();
                if (any.oneIn(8)) {
                    meanwhile.run();
                }
            }
        } catch (ConcordException.Compacted e) {
            assertTrue(passed < member.machine.oldestRevision(), e::toString);
        }
        assertEquals(live.between(first, passed), events, live.watch::toString);
    }

    @Test
    void aChangeThatIsCompactedAfterTheSearchEndsTheWatch() {
        try (var member = new Member()) {
            member.putOthers(1_000);
            long first = member.put("a");
            member.apply(new Command.Write(Delete.of("a")));
            Watcher watcher = member.watch(Watch.key("a").from(1));
            assertEquals(first, watcher.next().revision());

            member.apply(new Command.Tick(member.revision()));

            assertThrows(ConcordException.Compacted.class, () -> watcher.poll(Eventually.LIMIT));
        }
    }

    /// A deleted key leaves no trace once it is reclaimed.
    @Test
    void aSearchOfCompactedRevisionsSkipsNothing() {
        try (var member = new Member()) {
            member.putOthers(1_000);
            member.put("a");
            member.apply(new Command.Write(Delete.of("a")));
            member.apply(new Command.Tick(member.revision()));
            var shortcut = new Shortcut(member.machine, ChangeFilter.of(Watch.key("a")));

            IntStream.rangeClosed(1, 900).forEach(shortcut::missed);

            assertEquals(901, shortcut.skip(901));
        }
    }

    @Test
    void aWatchPassesTheGapAndGetsMoreEventsThanOneSearchKeeps() {
        try (var member = new Member()) {
            member.putOthers(20_000);
            List<Long> changes = new ArrayList<>();
            changes.add(member.put("a"));
            member.apply(
                    new Command.Write(Put.of("locks/a/1", Value.of(1)).ttl(Duration.ofDays(1))));
            assertTrue(member.revision() > 1_000_000, "the first lock skips revisions");
            IntStream.range(0, 1_100).forEach(_ -> changes.add(member.put("a")));

            Watcher watcher = member.watch(Watch.key("a").from(1));

            assertEquals(changes, changes.stream().map(_ -> watcher.next().revision()).toList());
            assertEquals(Optional.empty(), watcher.poll(Duration.ZERO));
        }
    }

    @Test
    void aLongerHistoryCostsANarrowWatchNothing() {
        for (Watch narrow : List.of(Watch.key("a/1"), Watch.prefix("a/"))) {
            assertEquals(reads(narrow, 30), reads(narrow, 300));
        }
    }

    /// The revisions that a watch reads, if each of 20 keys is written before some others.
    private static long reads(Watch watch, int othersPerKey) {
        try (var member = new Member()) {
            for (int key = 0; key < 20; key++) {
                member.putOthers(key == 0 ? 500 : othersPerKey);
                member.put("a/" + key);
            }
            ChangeFilter filter = ChangeFilter.of(watch);
            var shortcut = new Shortcut(member.machine, filter);
            long reads = 0;
            for (long it = 1; it <= member.revision(); it = shortcut.skip(it + 1)) {
                reads++;
                if (member.machine.changes(it, filter) == null) {
                    shortcut.missed(it);
                }
            }
            return reads;
        }
    }
}
