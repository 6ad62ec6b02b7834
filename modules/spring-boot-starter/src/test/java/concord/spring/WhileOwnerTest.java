package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Range;
import concord.core.recipe.Partition;
import concord.testkit.Await;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.core.NestedExceptionUtils;

/// Partitions in real applications.
@Timeout(300)
class WhileOwnerTest {

    @RegisterExtension final Applications applications = new Applications();

    static class Relay {
        final Set<Integer> working = ConcurrentHashMap.newKeySet();

        @WhileOwner(group = "${spring.application.name}", partitions = 4)
        void run(Partition partition) throws InterruptedException {
            working.add(partition.number());
            try {
                new CountDownLatch(1).await();
            } finally {
                working.remove(partition.number());
            }
        }
    }

    static class WiderRelay {
        @WhileOwner(group = "shop", partitions = 8)
        void run(Partition unused) {}
    }

    @Test
    void instancesShareThePartitionsFromStartToStop() {
        Concord server = applications.server();
        String client = Applications.client(server);
        var first = applications.start(client, Relay.class);
        Set<Integer> ofFirst = first.getBean(Relay.class).working;
        Set<Integer> ofSecond =
                applications.start(client, Relay.class).getBean(Relay.class).working;

        Await.until("a balance", () -> ofFirst.size() == 2 && ofSecond.size() == 2);
        var refusal =
                assertThrows(
                        RuntimeException.class, () -> applications.start(client, WiderRelay.class));
        first.close();

        assertEquals(Set.of(), ofFirst);
        Await.until("the move", () -> ofSecond.size() == 4);
        assertTrue(
                NestedExceptionUtils.getMostSpecificCause(refusal)
                        .toString()
                        .contains("has 4 partitions"));
        assertEquals(0, server.store().count(Range.prefix("elections/")));
    }
}
