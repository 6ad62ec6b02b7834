package concord.cli.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.keys.EntryFields;
import concord.cli.shell.Answer;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Put;
import concord.core.Value;
import concord.json.EntryJson;
import concord.json.JsonOutput;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImportedLineTest {

    private static final Instant NOW = Instant.parse("2026-11-26T12:00:00Z");

    private static ImportedLine parse(String line) throws ImportedLine.WrongException {
        return all(line, null).getFirst();
    }

    private static List<ImportedLine> all(String json, @Nullable String prefix)
            throws ImportedLine.WrongException {
        return ImportedLine.parse(
                json.getBytes(StandardCharsets.UTF_8),
                new ImportedLine.Options(Optional.ofNullable(prefix), false, false),
                new ImportSurvey());
    }

    private static List<Put> puts(String json, @Nullable String prefix) throws Exception {
        return all(json, prefix).stream().flatMap(it -> it.put(NOW).stream()).toList();
    }

    @Test
    void aTimeToLiveIsKeptAsOthersWriteItToo() throws Exception {
        Put put = Put.of("k", Value.of(1));

        assertEquals(
                Optional.of(put.ttl(Duration.ofSeconds(60))),
                parse("{\"key\":\"k\",\"value\":1,\"ttl\":60}").put(NOW));
        assertEquals(Optional.of(put), parse("{\"key\":\"k\",\"value\":1,\"ttl\":-1}").put(NOW));
    }

    @Test
    void exportsOfEtcdAndConsulAreDecoded() throws Exception {
        List<Put> expected = List.of(Put.of("db", Value.of("pg")), Put.of("n", Value.json("5")));

        assertEquals(
                expected,
                puts(
                        "{\"header\":{},\"kvs\":[{\"key\":\"ZGI=\",\"create_revision\":2,\"mod_revision\":2,"
                                + "\"version\":1,\"value\":\"cGc=\"},{\"key\":\"bg==\",\"mod_revision\":3,"
                                + "\"value\":\"NQ==\",\"lease\":\"0\"}],\"count\":2}",
                        null));
        assertEquals(
                expected.getFirst(),
                parse("{\"key\":\"db\",\"flags\":0,\"value\":\"cGc=\"}").put(NOW).orElseThrow());
        assertEquals(
                Value.raw(new byte[] {(byte) 0xff}),
                parse("{\"key\":\"db\",\"flags\":0,\"value\":\"/w==\"}").value());
    }

    @Test
    void anEmptyExportOfEtcdHasNoEntries() throws Exception {
        assertEquals(List.of(), puts("{\"header\":{\"revision\":1}}", null));
    }

    @Test
    void anAnswerOfTheHttpApiHasItsEntries() throws Exception {
        assertEquals(
                List.of(Put.of("a", Value.json("1.50"))),
                puts(
                        "{\"status\":\"ok\",\"data\":{\"entries\":[{\"key\":\"a\",\"value\":1.50,"
                                + "\"revision\":8}],\"next_cursor\":null}}",
                        null));
    }

    @Test
    void theFieldsOfAnObjectAreKeysBehindAPrefix() throws Exception {
        assertEquals(
                List.of(Put.of("app/a", Value.json("1.0")), Put.of("app/b", Value.of("two"))),
                puts("{\"a\":1.0,\"b\":\"two\"}", "app/"));
        var wrong = assertThrows(ImportedLine.WrongException.class, () -> parse("{\"a\":1}"));
        assertTrue(String.valueOf(wrong.getMessage()).contains("--prefix"), wrong::toString);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1.10",
                "-3e2",
                "true",
                "null",
                "\"a \\\"text\\\" \\u00e9\"",
                "{\"a\":[1,{\"b\":\"}\"}],\"c\":100000000000000000000.0}",
                "[]"
            })
    void aValueIsKeptDigitForDigit(String json) throws Exception {
        String line =
                "{\"key\":\"k\",\"value\": " + json + " ,\"revision\":7,\"more\":{\"x\":[1]}}";

        Put put = parse(line).put(NOW).orElseThrow();

        assertEquals(Put.of("k", Value.json(json)), put);
        assertEquals(Value.json(json).toString(), put.value().toString());
    }

    @Test
    void anExportedEntryCanBeImported() throws Exception {
        Entry entry =
                new Entry(
                        Key.of(new byte[] {(byte) 0xff, 0}),
                        Value.raw(new byte[] {1, 2, (byte) 0x80}),
                        3,
                        4,
                        2,
                        Optional.of(NOW.plusSeconds(90)),
                        OptionalLong.empty());
        String line = Answer.object(json -> EntryFields.write(json, entry));

        assertEquals(
                Optional.of(Put.of(entry.key(), entry.value()).ttl(Duration.ofSeconds(90))),
                parse(line).put(NOW));
    }

    @Test
    @Tag("long")
    void theLongestRawValueIsImported() throws Exception {
        Value longest = Value.raw(new byte[16 << 20]);
        String line =
                Answer.object(json -> {
                    json.writeStringField("key", "k");
                    EntryJson.value(JsonOutput.over(json), longest);
                });

        assertEquals(Optional.of(Put.of("k", longest)), parse(line).put(NOW));
    }

    @Test
    void expiredAndLeasedEntriesAreRecognized() throws Exception {
        String line =
                "{\"key\":\"k\",\"value\":1,\"expires_at\":\"2026-11-26T12:00:00Z\",\"lease\":5}";

        ImportedLine read = parse(line);

        assertTrue(read.lease());
        assertEquals(Optional.empty(), read.put(NOW));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\0',
            value = {
                "[1]|the entry must be a JSON object",
                "{\"key\":\"k\"}|the entry has no field 'value'",
                "{\"value\":1}|the entry has no field 'key'",
                "{\"key\":\"\",\"value\":1}|",
                "{\"key\":\"k\",\"value\":\"%\",\"encoding\":\"base64\"}|",
                "{\"key\":\"k\",\"value\":1,\"encoding\":\"hex\"}|encoding must be",
                "{\"key\":\"k\",\"value\":1,\"expires_at\":\"soon\"}|",
            })
    void aWrongLineSaysWhy(String line, @Nullable String why) {
        var wrong = assertThrows(ImportedLine.WrongException.class, () -> parse(line));

        String said = String.valueOf(wrong.getMessage());
        assertTrue(why == null || said.contains(why), said);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-11-26 12:00:00Z", "2026-11-26T13:00:00+0100"})
    void anExpiryMayHaveASpaceOrACompactOffset(String time) throws Exception {
        String line = "{\"key\":\"k\",\"value\":1,\"expires_at\":\"" + time + "\"}";

        assertEquals(Optional.of(NOW), parse(line).expiresAt());
    }
}
