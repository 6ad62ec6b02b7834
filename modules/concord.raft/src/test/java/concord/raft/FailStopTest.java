package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Range;
import concord.core.Role;
import concord.core.Settings;
import concord.core.Value;
import concord.core.engine.Engine;
import concord.core.engine.Image;
import concord.core.engine.Machine;
import concord.core.engine.Origin;
import concord.core.engine.Position;
import concord.core.engine.Proposal;
import concord.core.spi.Event;
import concord.core.spi.Surroundings;
import concord.raft.config.RaftSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// A member that cannot apply an entry stops: it answers nothing more, and says why.
@ParameterizedClass
@EnumSource(LogOwner.class)
class FailStopTest {

    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Duration LONG = Duration.ofSeconds(20);
    private static final Value ONE = Value.of(1);

    @TempDir Path directory;

    private final LogOwner owner;

    FailStopTest(LogOwner owner) {
        this.owner = owner;
    }

    @Test
    void anEntryThatCannotBeAppliedStopsTheMember() {
        List<Event> events = new ArrayList<>();
        Settings settings = owner.settings(directory);
        try (Engine engine =
                new RaftEngineProvider()
                        .open(
                                settings,
                                new BrokenMachine(),
                                event -> {
                                    synchronized (events) {
                                        events.add(event);
                                    }
                                },
                                Surroundings.REAL)) {
            Nothing write = new Nothing();
            engine.propose(write, 0);

            var failure = assertThrows(CompletionException.class, write.answer::join);
            String why = String.valueOf(failure.getCause());
            assertTrue(
                    why.contains("could not be applied (java.lang.IllegalStateException: broken)"),
                    why);
            assertTrue(why.contains("may or may not"), why);

            assertEquals(Role.STOPPED, engine.status().role());
            assertTrue(engine.status().problem().isPresent());
            assertThrows(
                    ConcordException.Unavailable.class, () -> engine.propose(new Nothing(), 0));
            for (Consistency level : Consistency.values()) {
                assertTrue(engine.barrier(level).isCompletedExceptionally(), level.toString());
            }
        }
        synchronized (events) {
            assertEquals(1, events.stream().filter(event -> event instanceof Event.Failed).count());
        }
    }

    /// The steps of docs/recovery.md.
    @Test
    @Tag("long")
    void anEntryThatNoMemberCanApplyIsNamedAndCanBeSkipped() {
        Settings settings = owner.settings(directory);
        try (Concord concord = Concord.open(settings)) {
            concord.store().put("before", ONE);
        }
        appendUnknownCommand(settings, Machine.FIRST_FORMAT);

        String why = failureOf(settings);
        Matcher named = Pattern.compile("raft.skip-entries=(\\d+-[0-9a-f]{8})").matcher(why);
        assertTrue(named.find() && why.contains("unknown command 127"), why);
        String name = named.group(1);
        String otherEntry = name.substring(0, name.indexOf('-')) + "-00000000";
        assertTrue(failureOf(skipping(settings, otherEntry)).contains(otherEntry + "," + name));

        try (Concord concord = Concord.open(skipping(settings, name))) {
            assertEquals(2, concord.store().put("after", ONE).revision());
        }
        try (Concord concord = Concord.open(skipping(settings, name))) {
            assertEquals(2, concord.store().count(Range.all()));
        }
    }

    @Test
    void anEntryOfANewerReleaseAsksForAnUpgrade() {
        Settings settings = owner.settings(directory);
        appendUnknownCommand(settings, 99);

        String why = failureOf(settings);

        assertTrue(why.contains("upgrade to that release"), why);
        assertFalse(why.contains("skip-entries"), why);
    }

    private static Settings skipping(Settings settings, String names) {
        return settings.toBuilder().set(RaftSettings.SKIP_ENTRIES, names).build();
    }

    private static String failureOf(Settings settings) {
        return String.valueOf(
                assertThrows(ConcordException.OpenFailed.class, () -> Concord.open(settings))
                        .getMessage());
    }

    private static void appendUnknownCommand(Settings settings, int newest) {
        Machine forgetful =
                new BrokenMachine() {
                    @Override
                    public int commandFormat() {
                        return newest;
                    }

                    @Override
                    public int reachedFormat() {
                        return newest;
                    }

                    @Override
                    public int apply(Position at, int format, ByteBuffer commands) {
                        return 0;
                    }
                };
        try (Engine engine =
                new RaftEngineProvider().open(settings, forgetful, _ -> {}, Surroundings.REAL)) {
            Nothing write =
                    new Nothing() {
                        @Override
                        public int length() {
                            return 1;
                        }

                        @Override
                        public void writeTo(ByteBuffer target) {
                            target.put(Byte.MAX_VALUE);
                        }
                    };
            engine.propose(write, 0);
            assertThrows(CompletionException.class, write.answer::join);
        }
    }

    /// The member ends itself as soon as it knows, and Ratis takes its time to notice.
    @Test
    void aMemberThatHasStoppedEndsHoweverLateRaftNotices() {
        Settings settings = owner.settings(directory);
        try (Engine engine =
                new RaftEngineProvider()
                        .open(
                                settings,
                                new BrokenMachine() {
                                    @Override
                                    public void apply(
                                            Position at, List<? extends Proposal> proposals) {
                                        throw new LateException();
                                    }
                                },
                                _ -> {},
                                Surroundings.REAL)) {
            Nothing write = new Nothing();
            engine.propose(write, 0);
            assertThrows(CompletionException.class, write.answer::join);
        }
    }

    /// Ratis' log worker hits an unexpected error and dies silently.
    @Test
    @Tag("long")
    void aRaftThatEndsByItselfStopsTheMember() throws IOException {
        Durable member = new Durable(directory, owner);
        try (Concord concord = member.open()) {
            for (int last = 1; last < 60; last++) {
                Files.createFile(member.log().resolve("log_0-" + last));
            }
            // More than a segment, so the worker dies on the name that it is to get. A write in
            // progress fails; a later one is refused at once.
            RuntimeException failure =
                    assertThrows(
                            RuntimeException.class,
                            () -> Durable.fill(concord.store().timeout(LONG), "key", 48, 1 << 20));
            assertTrue(
                    failure instanceof CompletionException
                            || failure instanceof ConcordException.Unavailable,
                    failure::toString);
            Durable.await(() -> concord.status().problem().isPresent());
            Durable.await(() -> !member.events(Event.Failed.class).isEmpty());
            assertThrows(ConcordException.Unavailable.class, () -> concord.store().put("a", ONE));
        }
        assertEquals(1, member.events(Event.Failed.class).size());
    }

    /// Ratis reads the log to its end before it stops, and the state would be in its way.
    @Test
    void aStartWhoseDataDoNotFitSaysSoAndGivesTheirMemoryBack() {
        try (Concord concord = new Durable(directory, owner).open()) {
            concord.store().put("a", ONE);
        }
        var noRoom = new ConcordException.OpenFailed("no room");
        AtomicBoolean released = new AtomicBoolean();
        Machine machine =
                new BrokenMachine() {
                    @Override
                    public int apply(Position at, int format, ByteBuffer commands) {
                        throw noRoom;
                    }

                    @Override
                    public void release() {
                        released.set(true);
                    }
                };
        Settings settings = owner.settings(directory);
        var refused =
                assertThrows(
                        ConcordException.OpenFailed.class,
                        () ->
                                new RaftEngineProvider()
                                        .open(settings, machine, _ -> {}, Surroundings.REAL));
        assertSame(noRoom, refused);
        assertTrue(released.get());
    }

    private static class BrokenMachine implements Machine {
        @Override
        public int commandFormat() {
            return 1;
        }

        @Override
        public void apply(Position at, List<? extends Proposal> proposals) {
            throw new IllegalStateException("broken");
        }

        @Override
        public boolean admit(Origin origin) {
            return true;
        }

        @Override
        public Optional<Origin> last(String node) {
            return Optional.empty();
        }

        @Override
        public int apply(Position at, int format, ByteBuffer commands) {
            throw new IllegalStateException("broken");
        }

        @Override
        public Image capture() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Position restore(InputStream image) {
            throw new UnsupportedOperationException();
        }
    }

    /// Delays Ratis, which reads the message second, between catching and recording the failure.
    private static final class LateException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        private boolean asked;

        @Override
        public String getMessage() {
            try {
                Thread.sleep(asked ? SHORT.toMillis() : 0);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            asked = true;
            return "broken";
        }
    }

    private static class Nothing implements Proposal {
        private final CompletableFuture<@Nullable Void> answer = new CompletableFuture<>();

        @Override
        public int length() {
            return 0;
        }

        @Override
        public void writeTo(ByteBuffer target) {}

        @Override
        public void complete() {
            answer.complete(null);
        }

        @Override
        public long limitNanos() {
            return Long.MAX_VALUE;
        }

        @Override
        public void fail(ConcordException failure) {
            answer.completeExceptionally(failure);
        }
    }
}
