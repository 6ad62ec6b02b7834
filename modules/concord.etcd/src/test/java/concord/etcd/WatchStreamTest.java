package concord.etcd;

import static concord.etcd.Served.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Value;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class WatchStreamTest {

    @AutoClose private final Served etcd = new Served(Map.of());

    @Test
    @Tag("long")
    void aProgressReportFollowsExactlyTheEventsUpToItsRevision() throws InterruptedException {
        int last = 5_000;
        Thread writer =
                Thread.startVirtualThread(() ->
                        IntStream.rangeClosed(2, last)
                                .forEach(revision -> etcd.store.put("k" + revision % 2, revision)));
        String create =
                "{'create_request':{'key':<k0>,'start_revision':1}}{'create_request':{'key':<k1>,'start_revision':1}}";
        Iterator<JsonNode> stream =
                etcd.stream("watch", create + "{'progress_request':{}}".repeat(500));
        long[] next = {2, 3};
        int reports = 0;
        while (reports < 500 || Math.min(next[0], next[1]) <= last) {
            JsonNode response = stream.next();
            int id = response.path("watch_id").asInt();
            if (id == -1) {
                reports++;
                long revision = response.at("/header/revision").asLong();
                assertEquals(Set.of(revision + 1, revision + 2), Set.of(next[0], next[1]));
            }
            for (JsonNode event : response.path("events")) {
                assertEquals(next[id], event.at("/kv/mod_revision").asLong());
                next[id] += 2;
            }
        }
        writer.join();
    }

    @Test
    void theCompactedRevisionItselfCanBeWatched() {
        etcd.store.put("a", 1);
        etcd.store.delete("a");
        etcd.call("kv/compaction", "{'revision':3}");
        Iterator<JsonNode> stream =
                etcd.stream(
                        "watch",
                        "{'create_request':{'key':<a>,'start_revision':2}}"
                                + "{'create_request':{'key':<a>,'start_revision':3}}");
        assertTrue(stream.next().has("created"));
        assertEquals(3, stream.next().path("compact_revision").asLong());
        assertTrue(stream.next().has("created"));
        assertEquals(
                json("[{'type':'DELETE','kv':{'key':<a>,'mod_revision':'3'}}]"),
                stream.next().path("events"));
    }

    @Test
    @Tag("long")
    void aSlowClientLearnsOfACompactionInsteadOfMissingEvents() {
        Iterator<JsonNode> stream = etcd.stream("watch", "{'create_request':{'key':<a>}}");
        JsonNode response = stream.next();
        Value large = Value.raw(new byte[256 << 10]);
        IntStream.range(0, 400).forEach(_ -> etcd.store.put("a", large));
        etcd.call("kv/compaction", "{'revision':401}");
        long next = 2;
        for (; !response.has("canceled"); response = stream.next()) {
            assertTrue(response.path("events").size() <= 1, "large live events are not batched");
            for (JsonNode event : response.path("events")) {
                assertEquals(next++, event.at("/kv/mod_revision").asLong());
            }
        }
        assertEquals(401, response.path("compact_revision").asLong());
    }

    @Test
    void aStreamReleasesItsWatches() {
        String create = "{'create_request':{'key':<a>,'watch_id':7}}";
        Iterator<JsonNode> stream =
                etcd.stream("watch", create + create + "{'cancel_request':{'watch_id':7}}");
        assertEquals(7, stream.next().path("watch_id").asInt());
        assertEquals(
                "mvcc: duplicate watch ID provided on the WatchStream",
                stream.next().path("cancel_reason").asText());
        assertTrue(stream.next().has("canceled"));
        assertFalse(stream.hasNext());
        assertEquals(0, etcd.concord.spi().vitals().watchers());
    }
}
