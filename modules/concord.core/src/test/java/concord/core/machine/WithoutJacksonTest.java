package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.core.JsonParser;
import concord.core.command.Codec;
import concord.core.engine.Position;
import concord.core.property.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An application can replace Jackson, so commands, snapshots and backups must not need it.
@Tag("long")
class WithoutJacksonTest {

    /// A member that decodes an entry, applies it, and starts again from its snapshot. It takes and
    /// returns only types of the JDK, so that it can run in another class loader.
    public static final class Replica implements BiFunction<long[], ByteBuffer, List<ByteBuffer>> {
        private StoreMachine machine = new StoreMachine();

        public Replica() {}

        /// Returns the replies, the snapshot and a backup.
        @Override
        public List<ByteBuffer> apply(long[] at, ByteBuffer commands) {
            List<ByteBuffer> results = new ArrayList<>();
            machine.replay(
                    new Position(at[0], at[1], at[2]),
                    (int) at[3],
                    commands,
                    reply -> {
                        ByteBuffer bytes = ByteBuffer.allocate(Codec.length(reply));
                        Codec.write(bytes, reply);
                        results.add(bytes.flip());
                    });
            try {
                byte[] snapshot = Images.snapshot(machine);
                machine = Driver.restored(snapshot).machine;
                results.add(ByteBuffer.wrap(snapshot));
                results.add(ByteBuffer.wrap(Images.backup(machine)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return results;
        }
    }

    @Test
    void aMemberWithoutJacksonReachesTheSameVerdicts() throws IOException {
        URL[] ours =
                Stream.of(
                                StoreMachine.class,
                                Replica.class,
                                concord.jackson.JsonParser.class,
                                concord.re2j.Pattern.class)
                        .map(WithoutJacksonTest::origin)
                        .toArray(URL[]::new);
        try (var loader = new URLClassLoader(ours, null)) {
            assertThrows(
                    ClassNotFoundException.class,
                    () -> loader.loadClass(JsonParser.class.getName()));
            for (RandomLog.Theme theme : RandomLog.Theme.values()) {
                Seeds.each(3, random -> compare(new RandomLog(random, theme), loader));
            }
        }
    }

    private static URL origin(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    private static void compare(RandomLog log, ClassLoader loader) throws Exception {
        @SuppressWarnings("unchecked") // it is a Replica
        var without =
                (BiFunction<long[], ByteBuffer, List<ByteBuffer>>)
                        loader.loadClass(Replica.class.getName()).getConstructor().newInstance();
        Replica with = new Replica();
        for (int i = 0; i < 40; i++) {
            LogEntry entry = log.next();
            entry.ride(log.machine);
            Position at = entry.at();
            long[] numbers = {at.term(), at.index(), at.logTimeMillis(), entry.format()};
            assertEquals(
                    with.apply(numbers, Driver.encoded(entry.commands())),
                    without.apply(numbers, Driver.encoded(entry.commands())),
                    entry::toString);
        }
    }
}
