package concord.etcd;

import static concord.etcd.Served.texts;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Watch;
import concord.core.Watcher;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ElectionTest {

    @AutoClose private final Served etcd = new Served(Map.of());

    private CompletableFuture<JsonNode> campaign(int lease) {
        etcd.call("lease/grant", "{'TTL':600,'ID':" + lease + "}");
        try (Watcher joined = etcd.store.watch(Watch.key("e/" + lease))) {
            String request = "{'name':<e>,'lease':%d,'value':<v%d>}".formatted(lease, lease);
            var elected =
                    CompletableFuture.supplyAsync(
                            () -> etcd.call("election/campaign", request),
                            Thread::startVirtualThread);
            joined.next();
            return elected;
        }
    }

    @Test
    void candidatesLeadInTheOrderOfArrivalUnlessTheirLeaseEnds() {
        JsonNode first = campaign(3).join().path("leader");
        CompletableFuture<JsonNode> second = campaign(2);
        CompletableFuture<JsonNode> third = campaign(1);
        Iterator<JsonNode> leaders = etcd.stream("election/observe", "{'name':<e>}");
        assertEquals(List.of("v3"), texts(leaders.next(), "value"));

        etcd.store.leases().revoke(2);
        assertThrows(CompletionException.class, second::join);
        etcd.call("election/proclaim", "{'value':<new>,'leader':" + first + "}");
        assertEquals(List.of("new"), texts(leaders.next(), "value"));
        assertFalse(third.isDone());

        etcd.call("election/resign", "{'leader':" + first + "}");
        assertEquals(List.of("e/1"), texts(third.join(), "key"));
        assertEquals(List.of("v1"), texts(leaders.next(), "value"));
        assertEquals(
                "500 election: not leader",
                etcd.error("election/proclaim", "{'leader':" + first + "}"));
    }
}
