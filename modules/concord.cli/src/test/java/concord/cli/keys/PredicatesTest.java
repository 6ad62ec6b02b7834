package concord.cli.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.shell.UsageException;
import concord.core.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PredicatesTest {

    private static Predicate json(String json) {
        return Predicate.parse(json);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "/s = done | =",
                "/s=done | =",
                "/s = \"done\" | =",
                "/s = 'done' | =",
                "/s == 'done' | =",
                "/s == done | =",
                "/s != 'done' | !=",
                "/s!='done' | !=",
                "/s >= 'done' | >=",
            })
    void aTextIsTheSameHoweverItIsQuoted(String typed, String sign) {
        assertEquals(
                json("{\"field\":\"/s\",\"op\":\"" + sign + "\",\"value\":\"done\"}"),
                Predicates.parse(typed));
    }

    @Test
    void quotesCountForEachOperatorAndKeepWhatIsBetweenThem() {
        assertEquals(
                Predicates.parse("/s starts-with \"a b\""),
                Predicates.parse("/s starts-with 'a b'"));
        assertEquals(
                Predicates.parse("/s contains \"red\""), Predicates.parse("/s contains 'red'"));
        assertEquals(
                json("{\"field\":\"/s\",\"op\":\"=\",\"value\":\"5 and 6\"}"),
                Predicates.parse("/s = '5 and 6'"));
        assertEquals(
                json("{\"field\":\"/s\",\"op\":\"=\",\"value\":\"it's\"}"),
                Predicates.parse("/s = it's"));
        assertEquals(
                json("{\"field\":\"/n\",\"op\":\"=\",\"value\":5}"), Predicates.parse("/n = 5"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/s !== 'done'",
                "/s === 'done'",
                "/s <> 'done'",
                "/s =! done",
                "/s => 5",
                "/s = “done”",
                "/s = ‘done’",
                "/s != done and /t = 1",
                "/s != done OR /t = 1",
                "/s = 1 && /t = 2",
                "/s = 'done",
                "/s = \"done",
                "/s = 'a' or 'b'",
            })
    void foreignSyntaxIsRefusedAndNotTakenForAString(String typed) {
        var refusal = assertThrows(UsageException.class, () -> Predicates.parse(typed));
        assertTrue(String.valueOf(refusal.getMessage()).contains(typed), refusal.getMessage());
    }
}
