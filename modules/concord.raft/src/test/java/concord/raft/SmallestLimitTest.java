package concord.raft;

import static concord.raft.message.Capabilities.OLDEST_PEER_FORMAT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Compression;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Put;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members that allow values of different sizes: the smallest limit counts.
@Tag("long")
class SmallestLimitTest {

    private static final String LIMIT = Settings.VALUE_MAX_BYTES.name();
    private static final int TOO_LARGE = 5 << 20;

    @TempDir Path directory;

    @Test
    void aValueThatAnotherMemberDoesNotAllowIsRefusedWhereItComes() {
        try (TestCluster cluster =
                Calm.cluster(3).set(LIMIT, "1MiB").set("n3", LIMIT, "8MiB").start(directory)) {
            Store store = cluster.member("n3").store();
            long term = cluster.member("n3").status().term();
            // It may have written one before it heard of the others' limits.
            Durable.await(() -> !isAccepted(store));
            store.put("small", Value.of(1));
            assertEquals(term, cluster.member("n3").status().term());
        }
    }

    @Test
    void aLeaderWithAHigherLimitCatchesAFollowerUp() {
        try (TestCluster cluster = Calm.cluster(3).set("n1", LIMIT, "24MiB").start(directory)) {
            cluster.awaitLeader().cluster().transfer("n1");
            cluster.stop("n3");
            Store store = cluster.member("n1").store().timeout(Await.PATIENCE);
            Value large = Value.raw(new byte[10 << 20]);
            var _ = store.put(Put.of("a", large).compression(Compression.NEVER));
            var _ = store.put(Put.of("b", large).compression(Compression.NEVER));

            Concord follower = cluster.restart("n3");

            Await.until("n3 to have both values", () -> follower.status().keys() == 2);
        }
    }

    private static boolean isAccepted(Store store) {
        try {
            store.put("large", Value.raw(new byte[TOO_LARGE]));
            return true;
        } catch (ConcordException.ValueTooLarge e) {
            String why = String.valueOf(e.getMessage());
            assertTrue(why.contains("of all members"), why);
            return false;
        }
    }

    /// Proposes an entry that core would reject, like a member that does not know the others'
    /// limits yet.
    @Test
    void anOversizedProposalIsRefusedByTheLeaderOnceAndTheMemberContinues() {
        Map<String, String> small = Map.of(LIMIT, "1MiB", "raft.election-timeout", "2s");
        try (Engines members =
                new Engines(directory, 3, Map.of("n1", small, "n2", small, "n3", small))) {
            int format = OLDEST_PEER_FORMAT;
            members.open(Map.of("n1", format, "n2", format, "n3", format));
            long term = members.of("n1").status().term();
            for (String id : members.ids()) {
                members.add(id, format, 0);
                var failure =
                        assertThrows(
                                CompletionException.class,
                                () -> members.add(id, format, TOO_LARGE));
                assertInstanceOf(ConcordException.ValueTooLarge.class, failure.getCause());
                members.add(id, format, 0);
            }
            members.assertAgree();
            assertEquals(term, members.of("n1").status().term());
        }
    }
}
