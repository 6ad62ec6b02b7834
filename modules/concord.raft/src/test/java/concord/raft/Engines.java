package concord.raft;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Cluster;
import concord.core.Settings;
import concord.core.engine.Engine;
import concord.core.spi.Event;
import concord.core.spi.Surroundings;
import concord.raft.cluster.Endpoint;
import concord.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/// A cluster of engines whose machine is a [Tally], so that a test can propose what core would not.
final class Engines implements AutoCloseable {

    final List<Event.Diverged> divergences = new CopyOnWriteArrayList<>();
    volatile Duration applyDelay = Duration.ZERO;
    private final Path directory;
    private final Map<String, Map<String, String>> settings;
    private final Map<String, String> addresses = new TreeMap<>();
    private final Map<String, Engine> engines = new TreeMap<>();
    private final Map<String, Tally> machines = new TreeMap<>();

    /// @param settings overrides for individual members
    Engines(Path directory, int members, Map<String, Map<String, String>> settings) {
        this.directory = directory;
        this.settings = settings;
        List<Integer> ports = FreePorts.find(members);
        for (int i = 0; i < members; i++) {
            addresses.put("n" + (i + 1), "127.0.0.1:" + ports.get(i));
        }
    }

    Set<String> ids() {
        return addresses.keySet();
    }

    /// Opens members at once, each with a machine that reads commands up to a format.
    void open(Map<String, Integer> formats) {
        open(formats, _ -> {});
    }

    /// @param opened called for each member as soon as it is open
    void open(Map<String, Integer> formats, Consumer<Engine> opened) {
        Map<String, CompletableFuture<Engine>> opening = new TreeMap<>();
        formats.forEach((id, format) -> {
            Tally machine = new Tally(format);
            machines.put(id, machine);
            opening.put(
                    id,
                    CompletableFuture.supplyAsync(
                            () -> {
                                Engine engine =
                                        new RaftEngineProvider()
                                                .open(
                                                        settings(id),
                                                        machine,
                                                        this::hear,
                                                        Surroundings.REAL);
                                opened.accept(engine);
                                return engine;
                            },
                            Thread::startVirtualThread));
        });
        opening.forEach((id, engine) -> engines.put(id, engine.join()));
    }

    private void hear(Event event) {
        if (event instanceof Event.Diverged diverged) {
            divergences.add(diverged);
        } else if (event instanceof Event.Applied) {
            LockSupport.parkNanos(applyDelay.toNanos());
        }
    }

    private Settings settings(String id) {
        List<String> members = new ArrayList<>();
        addresses.forEach((name, address) -> members.add(name + "@" + address));
        String address = requireNonNull(addresses.get(id));
        Map<String, String> texts = new HashMap<>(settings.getOrDefault(id, Map.of()));
        texts.put("node.id", id);
        texts.put("data.dir", directory.resolve(id).toString());
        texts.put("raft.port", address.substring(address.indexOf(':') + 1));
        texts.putIfAbsent("cluster.members", String.join(",", members));
        return Settings.parse(texts);
    }

    Endpoint address(String id) {
        return Endpoint.parse(id, requireNonNull(addresses.get(id)));
    }

    Engine of(String id) {
        return requireNonNull(engines.get(id), id);
    }

    Tally machine(String id) {
        return requireNonNull(machines.get(id), id);
    }

    /// Has a member propose a command, and waits until it is applied there.
    void add(String id, int format, int bytes) {
        add(of(id), format, bytes);
    }

    static void add(Engine engine, int format, int bytes) {
        Tally.Add add = new Tally.Add(format, bytes);
        engine.propose(add, 0);
        add.answer().join();
    }

    /// Asserts that all members have the same state.
    void assertAgree() {
        Cluster.StateHashes states =
                of(engines.keySet().iterator().next()).cluster().compareStates();
        assertEquals(engines.keySet(), states.hashes().keySet());
        assertTrue(states.agree(), () -> states + " of " + machines);
    }

    void close(String id) {
        of(id).close();
        engines.remove(id);
    }

    @Override
    public void close() {
        engines.values().forEach(Engine::close);
    }
}
