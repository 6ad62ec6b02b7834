package concord.system.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.json.JsonMapper;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.ObjectCodec;
import concord.core.ObjectStore;
import concord.core.Predicate;
import concord.core.Query;
import concord.core.Store;
import concord.core.Value;
import concord.json.JsonOutput;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An application brings the lowest Jackson that the manual allows, which alters text, or one that
/// refuses valid JSON.
@Timeout(60)
@Tag("long")
class OldJacksonTest {

    private static final Path ROOT = Path.of(System.getProperty("project.root", ".."));
    private static final String EMOJI = Character.toString(0x1f44d);

    /// The application.
    static final class Application {

        record Note(String text, Map<String, Integer> counts) {}

        record Price(int cents, Timestamp at) {
            public int getCents() {
                return cents / 100;
            }
        }

        private Application() {}

        public static void main(String[] args) throws IOException {
            try (Concord concord = Concord.inMemory()) {
                judgesRawValues(concord.store());
                for (String text :
                        List.of("foo\uff0cbar", "x".repeat(999) + EMOJI, EMOJI.repeat(9_000))) {
                    keeps(concord.store(), text);
                }
                String half = EMOJI.charAt(0) + "...";
                assertThrows(ConcordException.InvalidRequest.class, () -> Value.of(half));
                assertThrows(ConcordException.InvalidRequest.class, () -> Value.of(List.of(half)));
                Price price = new Price(200, Timestamp.valueOf("2030-03-15 10:00:00.000001"));
                assertEquals(price, Value.of(price).as(Price.class));
            }
            IO.print(new JsonMapper().version());
        }

        private static void judgesRawValues(Store store) {
            Predicate inEurope = Predicate.equal("/zone", Value.of("eu")).includingRaw();
            for (String name :
                    List.of("\\ud83d\\udc4d", "\\u0061".repeat(50_000), "\\u0061".repeat(50_001))) {
                store.put("raw", ("{\"" + name + "\":3,\"zone\":\"eu\"}").getBytes(UTF_8));
                assertEquals(
                        name.length() <= 6 * 50_000 ? 1 : 0,
                        store.deleteWhere(Query.withPrefix("raw").where(inEurope)));
            }
        }

        private static void keeps(Store store, String text) throws IOException {
            String quoted = '"' + text + '"';
            assertEquals(quoted, Value.of(text).toString());
            Note note = new Note(text, Map.of(text, 1));
            String json = "{\"text\":%s,\"counts\":{%<s:1}}".formatted(quoted);
            ObjectStore objects = store.objects(ObjectCodec.of(new JsonMapper()));
            assertEquals(json, Value.of(note).toString());
            assertEquals(json, objects.value(note).toString());
            assertEquals(note, Value.json(json).as(Note.class));

            store.put("note", note);
            Predicate hasText = Predicate.parse(Predicate.equal("/text", Value.of(text)).toJson());
            assertEquals(1, store.deleteWhere(Query.all().where(hasText)));

            var response = new ByteArrayOutputStream();
            JsonOutput.write(response, fields -> fields.text("key", text));
            assertEquals("{\"key\":" + quoted + "}", response.toString(UTF_8));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.18.0", "2.21.1"})
    void changesNoVerdictAndNoText(String version) throws IOException {
        String release = "-" + version.substring(0, version.lastIndexOf('.'));
        String ours =
                System.getProperty(
                        "surefire.test.class.path", System.getProperty("java.class.path"));
        try (Stream<Path> old = Files.list(ROOT.resolve("tests/system/target/old-jackson"))) {
            Stream<String> jars =
                    old.filter(it -> it.getFileName().toString().contains(release))
                            .map(Path::toString);
            Process process =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin/java").toString(),
                                    "-XX:TieredStopAtLevel=1",
                                    "-cp",
                                    Stream.concat(
                                                    jars,
                                                    Stream.of(ours.split(File.pathSeparator, -1)))
                                            .filter(it -> !it.contains("telemetry"))
                                            .collect(Collectors.joining(File.pathSeparator)),
                                    Application.class.getName())
                            .redirectErrorStream(true)
                            .start();
            assertEquals(version, new String(process.getInputStream().readAllBytes(), UTF_8));
        }
    }
}
