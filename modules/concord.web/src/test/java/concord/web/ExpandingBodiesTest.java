package concord.web;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A body of many tiny parts is refused before it is decoded into a multiple of its size.
class ExpandingBodiesTest {

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = new TestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String array(String item, int count) {
        return "[" + String.join(",", Collections.nCopies(count, item)) + "]";
    }

    private static void refused(String why, String path, String body) throws Exception {
        String answer = server.post(path, body.replace('\'', '"')).body();
        assertTrue(answer.contains(why), answer);
    }

    @Test
    @Tag("long")
    void theItemsOfAllListsCountTogether() throws Exception {
        String why = "more than 300000 items";
        String half = array("{'txn':{}}", 150_000);

        refused(why, "/kv/bulk/get", "{'keys':" + array("'a'", 300_001) + "}");
        refused(
                why,
                "/txn",
                "{'success':" + half + ",'failure':[{'txn':{'success':" + half + "}}]}");
    }

    @Test
    void anObjectHasFewFieldsUnlessItIsAValue() throws Exception {
        String why = "has more than 100 fields";
        String wide =
                IntStream.range(0, 101)
                        .mapToObj("\"%d\":1"::formatted)
                        .collect(joining(",", "{", "}"));

        refused(why, "/txn", wide);
        refused(why, "/txn", "{'success':[{'put':" + wide + "}]}");
        refused(why, "/kv/bulk", "{'operations':[" + wide + "]}");
        assertEquals(200, server.put("/kv/a", "{\"value\":" + wide + "}").statusCode());
    }

    @Test
    void predicatesAreMeasuredBeforeTheyAreParsed() throws Exception {
        String why = "predicates and search texts of the request are too long";
        String operand = array("{}", 400_000);
        String where = "{'field':'/a','op':'=','value':'" + "x".repeat(400_000) + "'}";

        refused(why, "/query", "{'where':" + operand + "}");
        refused(
                why,
                "/txn",
                "{'compare':[{'key':'a','target':'field','path':'/a','op':'=','value':"
                        + operand
                        + "}]}");
        refused(
                why,
                "/txn",
                "{'success':" + array("{'delete':{'key':'a','where':" + where + "}}", 3) + "}");
    }

    @Test
    void theItemsOfAValueDoNotCount() throws Exception {
        assertEquals(
                200, server.put("/kv/a", "{\"value\":" + array("1", 300_001) + "}").statusCode());
    }
}
