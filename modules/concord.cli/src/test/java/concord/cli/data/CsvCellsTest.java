package concord.cli.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Entry;
import concord.core.Key;
import concord.core.Value;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Entries as rows of a table, and back.
class CsvCellsTest {

    private static final String TRICKY = "=+-@'\"\t\r\n,; ;a1{[]}ä€";

    private static Entry entry(Key key, Value value) {
        return new Entry(key, value, 1, 1, 1, Optional.of(Instant.EPOCH), OptionalLong.empty());
    }

    private static ImportedLine read(String file) throws Exception {
        return read(file.getBytes(StandardCharsets.UTF_8));
    }

    private static ImportedLine read(byte[] file) throws Exception {
        byte[] json = ImportSource.of(new ByteArrayInputStream(file)).next();
        return ImportedLine.parse(
                        json == null ? new byte[0] : json,
                        new ImportedLine.Options(Optional.empty(), false, false),
                        new ImportSurvey())
                .getFirst();
    }

    private static void comesBack(Key key, Value value) throws Exception {
        Entry entry = entry(key, value);
        ImportedLine read =
                read(CsvCells.row(CsvCells.COLUMNS) + "\n" + CsvCells.row(entry, false) + "\n");

        assertEquals(key, read.key());
        assertEquals(value, read.value());
        assertEquals(entry.expiresAt(), read.expiresAt());
    }

    @Test
    @Tag("long")
    void everyEntryComesBackAsItWas() throws Exception {
        comesBack(Key.of(new byte[] {-1, 0}), Value.raw(new byte[] {1, -2}));
        Random random = new Random(8);
        for (int i = 0; i < 3_000; i++) {
            StringBuilder text = new StringBuilder("k");
            for (int length = random.nextInt(6); length > 0; length--) {
                text.append(TRICKY.charAt(random.nextInt(TRICKY.length())));
            }
            comesBack(Key.of(text.toString()), Value.of(text.substring(1)));
            comesBack(Key.of(text.substring(1) + "k"), Value.of(List.of(text, i)));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"hello\"|hello",
                "\"=1+1\"|'=1+1",
                "\"'=1\"|''=1",
                "\"5\"|\"5\"",
                "-5|-5",
                "1.50|1.50",
                "{\"a\":1}|{\"a\":1}",
            })
    void aCellIsWhatPutTakes(String json, String cell) {
        assertEquals(cell, CsvCells.of(Value.json(json)));
        assertEquals(Value.json(json), CsvCells.value(cell));
    }

    @Test
    void aBooleanSurvivesASpreadsheetAndAStringStaysOne() throws Exception {
        assertEquals(Value.json("false"), read("key,value\na,FALSE").value());
        assertEquals(Value.json("true"), read("key,value\na,True").value());
        comesBack(Key.of("a"), Value.of("TRUE"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key,value\na,007\n",
                "\ufeffKey;Value\r\na;007\r\n",
                "\"value\"\t\"key\"\r007\ta",
                "value,ttl,key,expires_at\n\n007,,a,\n",
                "key; value\r\na; 007 \r\n",
            })
    void spreadsheetsWriteTablesInManyWays(String file) throws Exception {
        ImportedLine read = read(file);

        assertEquals(Key.of("a"), read.key());
        assertEquals(Value.of("007"), read.value());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "key,value#a,1,2|2|the row does not match the header row",
                "key,value#a,\u00e4|2|is not valid UTF-8",
            })
    void saysWhatIsWrong(String file, long line, String message) throws IOException {
        ImportSource rows =
                ImportSource.of(
                        new ByteArrayInputStream(
                                file.replace('#', '\n').getBytes(StandardCharsets.ISO_8859_1)));

        String refused =
                String.valueOf(
                        assertThrows(ImportedLine.WrongException.class, rows::next).getMessage());
        assertTrue(refused.contains(message), refused);
        assertEquals(line, rows.line());
    }
}
