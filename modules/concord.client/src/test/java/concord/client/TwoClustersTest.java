package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// A client stays with the cluster that answered it first.
class TwoClustersTest {

    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir Path directory;

    private Concord own;
    private Concord other;
    private Served ownServer;
    private Served otherServer;
    private Proxy proxy;
    private Proxy toOther;

    @BeforeEach
    void serve() throws IOException {
        own = open("own");
        other = open("other");
        ownServer = Served.over(own);
        otherServer = Served.over(other);
        proxy = new Proxy(ownServer.address());
        toOther = new Proxy(otherServer.address());
    }

    private Concord open(String name) {
        return Concord.open(Settings.parse(Map.of("data.dir", directory.resolve(name).toString())));
    }

    private static Client connect(String... addresses) {
        return Client.builder(String.join(",", addresses)).timeout(PATIENCE).connect();
    }

    /// The other cluster comes into reach only after the first has answered, however slow that is.
    private Client connectToBoth() {
        toOther.refuse(true);
        Client client = connect(proxy.address(), toOther.address(), ownServer.address());
        var _ = client.status();
        toOther.refuse(false);
        return client;
    }

    private void leadTo(Served server) {
        proxy.leadTo(server.address());
        proxy.cut();
    }

    @AfterEach
    void close() throws IOException {
        proxy.close();
        toOther.close();
        List.of(ownServer, otherServer).forEach(Served::close);
        List.of(own, other).forEach(Concord::close);
    }

    @Test
    void aCallSkipsAnotherCluster() {
        try (Client client = connectToBoth()) {
            client.store().put("key", Value.of(1));
            proxy.refuse(true);
            proxy.cut();
            client.store().put("key", Value.of(2));
            assertEquals(Value.of(2), own.store().get("key").orElseThrow().value());
            assertEquals(0, other.status().keys());
        }
    }

    @Test
    void aWatchSkipsAnotherCluster() {
        try (Client client = connectToBoth();
                Watcher watcher = client.store().watch(Watch.key("key"))) {
            proxy.refuse(true);
            proxy.cut();
            long revision = own.store().put("key", Value.of(1)).revision();
            assertEquals(revision, watcher.poll(PATIENCE).orElseThrow().revision());
        }
    }

    @Test
    @Tag("long")
    void anAddressThatLeadsToAnotherClusterExecutesNothing() {
        try (Client client = connect(proxy.address())) {
            long lease = client.store().leases().grant(PATIENCE).id();
            assertEquals(lease, other.store().leases().grant(PATIENCE).id());
            long revision = other.status().revision();
            leadTo(otherServer);

            Store hurried = client.store().timeout(Duration.ofSeconds(2));

            assertRefused(() -> hurried.get("key"));
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                Stream.<Executable>of(
                                () -> hurried.put("key", Value.of(1)),
                                () -> hurried.leases().keepAlive(lease),
                                () -> hurried.leases().grant(PATIENCE),
                                () -> hurried.stream(Range.all()).close())
                        .map(call -> CompletableFuture.runAsync(() -> assertRefused(call), threads))
                        .toList()
                        .forEach(CompletableFuture::join);
            }
            assertEquals(revision, other.status().revision());

            proxy.leadTo(ownServer.address()); // the client itself must leave the connection
            client.store().put("key", Value.of(2));
            assertTrue(own.store().get("key").isPresent());
        }
    }

    private void assertRefused(Executable call) {
        String why = assertThrows(ConcordException.Unavailable.class, call).toString();
        assertTrue(why.contains(own.cluster().identity().id()), why);
        assertTrue(why.contains(other.cluster().identity().id()), why);
        assertTrue(why.contains("create a new client"), why);
    }

    @Test
    void afterAReplacementAWatchEndsAsCompactedAndANewClientGoesOn() {
        try (Client client = connect(proxy.address());
                Watcher watcher = client.store().watch(Watch.key("key"))) {
            other.store().put("key", Value.of(1));
            leadTo(otherServer);
            var end = assertThrows(ConcordException.Compacted.class, () -> watcher.poll(PATIENCE));
            assertTrue(end.toString().contains("create a new client"), end::toString);
        }
        try (Client client = connect(proxy.address())) {
            assertTrue(client.store().get("key").isPresent());
        }
    }

    @Test
    @Tag("long")
    void aRestartedClusterIsTheSame() {
        try (Client client = connect(proxy.address())) {
            client.store().put("key", Value.of(1));
            ownServer.close();
            own.close();
            own = open("own");
            ownServer = Served.over(own);
            leadTo(ownServer);
            assertTrue(client.store().get("key").isPresent());
        }
    }
}
