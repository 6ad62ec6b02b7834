package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Key;
import concord.core.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FolderTest {

    @ParameterizedTest
    @CsvSource({"'', 1", "'', 7", "'', 1000", "a/, 3", "é, 100"})
    void pagesHoldEachChildOnce(String prefix, int limit) {
        try (Concord concord = Concord.inMemory()) {
            var random = new Random(1);
            var expected = new TreeSet<String>();
            for (int i = 0; i < 3000; i++) {
                var text = new StringBuilder();
                random.ints(random.nextInt(1, 8), 0, 6)
                        .forEach(n -> text.append("a/0:;é".charAt(n)));
                String key = text.toString();
                concord.store().put(key, Value.of(i));
                if (key.startsWith(prefix)) {
                    expected.add(
                            prefix + key.substring(prefix.length()).replaceAll("([/:]).*", "$1"));
                }
            }
            List<String> children = new ArrayList<>();
            Optional<Key> cursor = Optional.empty();
            do {
                var page = new Folder(prefix, "/:").list(concord.store(), cursor, limit);
                assertTrue(page.folders().size() + page.entries().size() <= limit);
                page.folders().forEach(folder -> children.add(folder.text().orElseThrow()));
                page.entries().forEach(entry -> children.add(entry.key().text().orElseThrow()));
                cursor = page.next();
            } while (cursor.isPresent());
            assertEquals(List.copyOf(expected), children.stream().sorted().toList());
        }
    }

    @Test
    void theRouteListsFoldersAndKeys() throws Exception {
        try (TestServer server = new TestServer()) {
            List.of("a/1", "a/2", "b:1")
                    .forEach(it -> server.concord().store().put(it, Value.of(1)));
            Expect.ok(
                    """
                    {"folders":["a/"],"entries":[{"key":"b:1","create_revision":3,"revision":3,\
                    "version":1,"ttl":null}],"next_cursor":null}\
                    """,
                    server.get("/folders"));
            Expect.ok(
                    "{\"folders\":[\"b:\"],\"entries\":[],\"next_cursor\":null}",
                    server.get("/folders?delimiters=/:&cursor=YS8"));
            Expect.refused(
                    400, "INVALID_REQUEST", "ASCII", server.get("/folders?delimiters=%C3%A9"));
        }
    }
}
