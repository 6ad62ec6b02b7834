package concord.spring;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.JavaExample;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.NullValue;
import org.springframework.util.unit.DataSize;

/// The cache reads only classes that the application has a reason to expect.
@ExtendWith(OutputCaptureExtension.class)
class CacheFilterTest {

    @RegisterExtension final Applications applications = new Applications();

    record Own(int number) implements Serializable {}

    /// It travels as another class, as Guava's collections do.
    record Replaced(int number) implements Serializable {
        private Object writeReplace() {
            return new Form(number);
        }
    }

    record Form(int number) implements Serializable {
        private Object readResolve() {
            return new Replaced(number);
        }
    }

    private Cache cache(String properties) {
        var context = applications.start(properties + " concord.cache.ttl=1m");
        return requireNonNull(context.getBean(CacheManager.class).getCache("c"));
    }

    private static CacheSerializer serializer() {
        return new CacheSerializer(
                requireNonNull(CacheFilterTest.class.getClassLoader()), List.of(), List.of());
    }

    private static byte[] bytes(CacheSerializer writer, Object value) throws IOException {
        var bytes = new ByteArrayOutputStream();
        writer.write(value, bytes);
        return bytes.toByteArray();
    }

    private static Object readElsewhere(byte[] bytes) throws Exception {
        return serializer().read(new ByteArrayInputStream(bytes));
    }

    @Test
    @Tag("long")
    void aLibrarysClassIsAMissUntilTheInstanceCachesOneOrAllowsIt(CapturedOutput log) {
        String client = Applications.client(applications.server());
        DataSize size = DataSize.ofBytes(7);
        Cache writer = cache(client);
        writer.put("own", List.of(new Own(1)));
        writer.put("foreign", List.of(size));

        Cache reader = cache(client);
        assertEquals(List.of(new Own(1)), reader.get("own", List.class));
        assertNull(reader.get("foreign"));
        assertTrue(log.getAll().contains(DataSize.class.getName()));
        assertTrue(log.getAll().contains("add it to concord.cache.allowed-classes"));
        reader.put("other", DataSize.ofBytes(8));
        assertEquals(List.of(size), reader.get("foreign", List.class));

        Cache told =
                cache(client + " concord.cache.allowed-classes=a.B,org.springframework.util.**");
        assertEquals(List.of(size), told.get("foreign", List.class));
    }

    @Test
    void theValuesAndCollectionsOfTheJdkNeedNoSetting() throws Exception {
        for (Object value :
                List.of(
                        "",
                        new HashMap<>(Map.of(UUID.randomUUID(), new BigDecimal("1.5"))),
                        new ConcurrentHashMap<>(
                                Map.of('c', ZonedDateTime.now(ZoneId.of("Europe/Paris")))),
                        new HashSet<>(List.of(1L)),
                        new TreeSet<>(List.of(1.0)),
                        EnumSet.of(DayOfWeek.MONDAY),
                        NullValue.INSTANCE)) {
            assertEquals(value, readElsewhere(bytes(serializer(), value)));
        }
    }

    @Test
    void aClassThatTravelsAsAnotherIsReadBack() throws Exception {
        CacheSerializer own = serializer();
        byte[] bytes = bytes(own, new Replaced(1));
        assertEquals(new Replaced(1), own.read(new ByteArrayInputStream(bytes)));
        assertThrows(CacheSerializer.Refused.class, () -> readElsewhere(bytes));
        byte[] array = bytes(own, new Own[][] {});
        assertThrows(CacheSerializer.Refused.class, () -> readElsewhere(array));
    }

    @Test
    @Tag("long")
    void theFilterOfTheJvmStillApplies(@TempDir Path directory) throws Exception {
        String program =
                """
                void main() {
                    try (var member = concord.core.Concord.inMemory()) {
                        var cache =
                                new concord.spring.StoreCacheManager(member.store(), Duration.ofHours(1))
                                        .getCache("c");
                        cache.put("number", 1);
                        cache.put("id", UUID.randomUUID());
                        IO.println("got " + cache.get("number").get() + " " + cache.get("id"));
                    }
                }
                """;
        String classPath =
                System.getProperty(
                        "surefire.test.class.path", System.getProperty("java.class.path"));
        List<String> options = List.of("-Djdk.serialFilter=!java.util.UUID", "-cp", classPath);
        List<String> printed = JavaExample.run(program, directory, options);
        assertTrue(printed.contains("got 1 null"), printed::toString);
    }

    @Test
    void depthAndArraysAreLimited() throws Exception {
        Object deep = "";
        for (int i = 0; i < 101; i++) {
            deep = new Object[] {deep};
        }
        byte[] nested = bytes(serializer(), deep);
        assertThrows(CacheSerializer.Refused.class, () -> readElsewhere(nested));

        byte[] huge = bytes(serializer(), new long[0]);
        ByteBuffer.wrap(huge).putInt(huge.length - Integer.BYTES, Integer.MAX_VALUE - 8);
        assertThrows(CacheSerializer.Refused.class, () -> readElsewhere(huge));
    }
}
