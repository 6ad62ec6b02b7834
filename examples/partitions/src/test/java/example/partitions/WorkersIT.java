package example.partitions;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.ProcessCluster;
import concord.checks.ServerProcess;
import concord.client.Client;
import concord.core.Change;
import concord.core.Changes;
import concord.core.Range;
import concord.core.Store;
import concord.core.Watch;
import concord.core.Watcher;
import concord.testkit.Await;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The three workers share one group on three servers, through joins, stops, kills, a freeze and a
/// change of leader.
@Tag("long")
@Tag("system")
@Tag("packaging")
class WorkersIT {

    private static final Path ROOT = Path.of(System.getProperty("project.root", "../.."));
    private static final Path HERE = ROOT.resolve("examples/partitions");
    private static final List<String> LANGUAGES = List.of("java", "node", "python");
    private static final long COUNT = 12;

    @TempDir Path directory;

    private final Map<String, ServerProcess> workers = new HashMap<>();

    @AfterEach
    void killWorkers() {
        workers.values().forEach(ServerProcess::close);
    }

    @Test
    void eachPartitionHasOneWorker() throws IOException {
        run("npm", "--prefix", HERE.toString(), "ci", "--no-audit", "--no-fund");
        Path launcher = ROOT.resolve("jlink/target/image/bin/concord");
        try (ProcessCluster cluster = ProcessCluster.start(launcher, 3, directory)) {
            String urls =
                    cluster.ids().stream().map(it -> cluster.http(it) + "").collect(joining(","));
            try (Client client = Client.connect(urls)) {
                Store store = client.store().timeout(Await.PATIENCE);
                long first = store.put("begin", true).revision();
                for (String language : LANGUAGES) {
                    start(language, "killed", urls);
                    awaitBalance(store);
                }
                String leader = cluster.awaitLeader();
                cluster.kill(leader);
                awaitBalance(store);
                cluster.restart(leader);

                LANGUAGES.forEach(language -> start(language, "frozen", urls));
                awaitBalance(store);
                remove("killed").values().forEach(ServerProcess::kill);
                awaitBalance(store);

                LANGUAGES.forEach(language -> start(language, "stopped", urls));
                awaitBalance(store);
                requireRisingTokens();
                freezeAndThaw(store);

                remove("stopped").values().forEach(it -> it.terminate().end());
                awaitBalance(store);
                requireFencedWrites(store, first, store.put("end", true).revision());
            }
        }
    }

    private void start(String language, String fate, String urls) {
        List<String> program =
                switch (language) {
                    case "java" ->
                            List.of(
                                    Path.of(System.getProperty("java.home"), "bin/java").toString(),
                                    "--module-path=target/classes:target/modules",
                                    "--module=example.partitions/example.partitions.Worker");
                    case "node" -> List.of("node", "worker.js");
                    default -> List.of("python3", "worker.py");
                };
        String name = language + "-" + fate;
        ProcessBuilder worker =
                new ProcessBuilder(Stream.concat(program.stream(), Stream.of(name, urls)).toList())
                        .directory(HERE.toFile())
                        .redirectOutput(Redirect.appendTo(directory.resolve("steps").toFile()));
        workers.put(name, ServerProcess.start(worker));
    }

    private Map<String, ServerProcess> remove(String fate) {
        Map<String, ServerProcess> removed = new HashMap<>(workers);
        removed.keySet().removeIf(name -> !name.endsWith(fate));
        workers.keySet().removeAll(removed.keySet());
        return removed;
    }

    private void freezeAndThaw(Store store) {
        Map<String, ServerProcess> frozen = remove("frozen");
        try {
            frozen.values().forEach(it -> run("sh", "-c", "kill -STOP " + it.pid()));
            awaitBalance(store);
            frozen.values().forEach(it -> run("sh", "-c", "kill -CONT " + it.pid()));
        } finally {
            workers.putAll(frozen);
        }
        awaitBalance(store);
    }

    private static void run(String... command) {
        ServerProcess.start(new ProcessBuilder(command)).succeed();
    }

    /// Waits until every partition has been written again, by each worker equally often.
    private void awaitBalance(Store store) {
        long since = store.put("since", true).revision();
        Map<String, Long> even = new HashMap<>();
        workers.keySet().forEach(name -> even.put(name, COUNT / workers.size()));
        Await.until(
                () -> even + " instead of " + writers(store, since),
                Await.PATIENCE,
                () -> {
                    workers.forEach((name, it) -> assertTrue(it.isAlive(), () -> name + it.end()));
                    return writers(store, since).equals(even);
                });
    }

    private static Map<String, Long> writers(Store store, long since) {
        return store.list(Range.prefix("relay/")).entries().stream()
                .filter(it -> it.modRevision() > since)
                .collect(groupingBy(it -> it.value().json().asText(), counting()));
    }

    /// All workers append their steps to one file. Without a freeze, none works after its
    /// successor.
    private void requireRisingTokens() throws IOException {
        Map<String, Long> tokens = new HashMap<>();
        for (String step : Files.readAllLines(directory.resolve("steps"))) {
            String[] words = step.split(" ", -1);
            long token = Long.parseLong(words[2]);
            assertEquals(token, tokens.merge(words[1], token, Math::max), step);
        }
        assertEquals(COUNT, tokens.size());
    }

    /// Replays the history, in which only the owner of a partition may write to it.
    private static void requireFencedWrites(Store store, long first, long last) {
        Map<String, Optional<String>> owners = new HashMap<>();
        List<String> writers = new ArrayList<>();
        try (Watcher watcher = store.watch(Watch.all().from(first))) {
            for (long revision = 0; revision < last; ) {
                Changes next = watcher.poll(Duration.ofMinutes(1)).orElseThrow();
                for (Change change : next.changes()) {
                    String key = change.key().toString();
                    if (key.startsWith("relay/")) {
                        String writer = change.entry().orElseThrow().value().json().asText();
                        assertEquals(Optional.of(writer), owners.get("partitions/" + key), key);
                        writers.add(writer);
                    } else {
                        owners.put(
                                key,
                                change.entry()
                                        .map(it -> it.value().json().path("holder").asText()));
                    }
                }
                revision = next.revision();
            }
        }
        assertEquals(9, writers.stream().distinct().count());
    }
}
