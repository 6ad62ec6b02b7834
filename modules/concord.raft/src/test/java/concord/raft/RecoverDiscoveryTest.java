package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.Value;
import concord.core.engine.Machine;
import concord.core.spi.MemberDiscovery;
import concord.core.spi.Surroundings;
import concord.raft.cluster.Endpoint;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// The recovery of n3 looks for the other members wherever discovery finds an instance.
@Tag("long")
class RecoverDiscoveryTest {

    private static final Set<String> LOST = Set.of("n1", "n2");

    @TempDir Path directory;

    private TestCluster cluster;
    private boolean hasRegistered;

    @BeforeEach
    void stopACluster() {
        cluster = TestCluster.of(3).start(directory.resolve("own"));
        cluster.awaitLeader().store().put("key", Value.of(1));
        cluster.awaitApplied();
        cluster.ids().forEach(cluster::stop);
    }

    @AfterEach
    void close() {
        cluster.close();
        assertFalse(hasRegistered, "a recovery is no member");
    }

    @Test
    void aMajorityThatHasMovedBlocksIt() {
        String moved = cluster.move("n1");
        cluster.move("n2");
        // Alone, a member would wait for a leader before it opens.
        var first =
                CompletableFuture.runAsync(() -> cluster.restart("n1"), Thread::startVirtualThread);
        cluster.restart("n2");
        first.join();

        assertRefused("member n1 answers at " + moved, () -> Concord.recover(dns(moved), LOST));
        assertRefused("member n1 answers at " + moved, () -> recover(() -> List.of(moved)));
    }

    @Test
    void anotherClusterDoesNotBlockIt() {
        String address = cluster.move("n1");
        try (Concord _ = open("n1", address, "another", false)) {
            assertEquals(1, Concord.recover(dns(address), LOST).keys());
        }
    }

    @Test
    void anEmptyInstanceDoesNotBlockIt() {
        String address = cluster.move("n1");
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var opening = threads.submit(() -> open("n1", address, "test", true));
            try {
                Await.until(
                        "it listens",
                        () -> Loopback.listens(Endpoint.parse("address", address).port()));
                assertEquals(1, Concord.recover(dns(address), LOST).keys());
            } finally {
                opening.cancel(true);
            }
        }
    }

    @Test
    void anUnknownProgramDoesNotBlockIt() throws IOException {
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            assertEquals(
                    1, Concord.recover(dns("127.0.0.1:" + silent.getLocalPort()), LOST).keys());
        }
    }

    @Test
    void aMemberThatWasAlreadyRecoveredElsewhereBlocksIt() {
        String moved = cluster.move("n1");
        Settings first = RecoverTest.settings(cluster, "n1", true);
        var _ = Concord.recover(first, Set.of("n2", "n3"));
        try (Concord _ = Concord.open(first)) {
            assertRefused("never recover a cluster twice", () -> recover(() -> List.of(moved)));
        }
    }

    private Concord open(String node, String address, String name, boolean waits) {
        return Concord.open(
                Settings.parse(
                        Map.of(
                                "node.id",
                                node,
                                "cluster.name",
                                name,
                                "data.dir",
                                directory.resolve(node).toString(),
                                "raft.port",
                                address.substring(address.indexOf(':') + 1),
                                "cluster.members",
                                node + "@" + address,
                                "cluster.join-only",
                                "" + waits)));
    }

    @Test
    void aLookupWithoutAResultBlocksItUntilTheOperatorListsTheAddresses() {
        String own = "n3@" + cluster.address("n3");
        assertRefused(
                "the registry is down",
                () ->
                        recover(() -> {
                            throw new IOException("the registry is down");
                        }));
        assertRefused("cluster.members=" + own, () -> recover(List::of));
        Settings custom = settings(ClusterSettings.Discovery.CUSTOM).build();
        assertRefused("0 services", () -> Concord.recover(custom, LOST));

        Settings listed =
                custom.toBuilder()
                        .set(ClusterSettings.DISCOVERY, ClusterSettings.Discovery.STATIC)
                        .set(ClusterSettings.MEMBERS, own)
                        .build();
        assertEquals(1, Concord.recover(listed, LOST).keys());
    }

    private Settings dns(String address) {
        return settings(ClusterSettings.Discovery.DNS)
                .set(ClusterSettings.DNS_NAME, address.replace("127.0.0.1", "localhost"))
                .build();
    }

    private Settings.Builder settings(ClusterSettings.Discovery kind) {
        return RecoverTest.settings(cluster, "n3", false).toBuilder()
                .set(ClusterSettings.DISCOVERY, kind)
                .set(ClusterSettings.HOST, "127.0.0.1")
                .set(ClusterSettings.AUTOPILOT, kind == ClusterSettings.Discovery.CUSTOM);
    }

    private void recover(Callable<Collection<String>> lookup) {
        var registry =
                new MemberDiscovery() {
                    @Override
                    public void register(Settings settings, String address) {
                        hasRegistered = true;
                    }

                    @Override
                    public Collection<String> addresses() throws Exception {
                        return lookup.call();
                    }
                };
        var surroundings =
                new Surroundings() {
                    @Override
                    public Optional<MemberDiscovery> discovery() {
                        return Optional.of(registry);
                    }
                };
        Settings settings = settings(ClusterSettings.Discovery.CUSTOM).build();
        var machine =
                (Machine)
                        Proxy.newProxyInstance(
                                Machine.class.getClassLoader(),
                                new Class<?>[] {Machine.class},
                                (_, _, _) -> fail("the replay has begun"));
        new RaftEngineProvider().recover(settings, LOST, machine, _ -> {}, surroundings);
    }

    private static void assertRefused(String reason, Executable recovery) {
        String why = assertThrows(ConcordException.ConditionFailed.class, recovery).toString();
        assertTrue(why.contains(reason), why);
    }
}
