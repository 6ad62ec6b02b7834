package concord.cli.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import concord.checks.ProcessCluster;
import concord.cli.Main;
import concord.cli.command.WebApi;
import concord.client.Client;
import concord.core.Change;
import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Delete;
import concord.core.DeletedRange;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Outcome;
import concord.core.Put;
import concord.core.Range;
import concord.core.Result;
import concord.core.Store;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Six tokens write at random through three server processes, which are killed in turn. The clients
/// retry at other members. The stories are compared with the answers that the clients got, and with
/// a watch, after the history is compacted, so that only the trails can tell them.
@Tag("long")
@Tag("faults")
@Timeout(600)
class StoryUnderKillsTest {

    private static final String ROOT = "0123456789abcdef0123456789abcdef";
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int KEYS = 12;
    private static final int KILLS = 2;

    /// Few enough that each story fits on one page.
    private static final int CALLS_PER_ROUND = 300;

    private final long seed = Long.getLong("seed", new Random().nextLong());
    private final Semaphore permits = new Semaphore(0);

    /// The name of the token for each revision that was acknowledged as a change.
    private final Map<Long, String> acknowledged = new ConcurrentHashMap<>();

    private volatile boolean isOver;

    @TempDir Path directory;

    /// Runs the classes of this test, which have no metrics.
    private Path launcher() throws IOException {
        String script =
                """
                #!/bin/sh
                unset CONCORD_METRICS_PORT
                for word; do
                    shift
                    [ "$word" = --metrics-port ] || [ "$last" = --metrics-port ] || set -- "$@" "$word"
                    last=$word
                done
                CONCORD_ROOT_TOKEN=%s exec '%s' -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -ea -cp '%s' %s "$@"
                """
                        .formatted(
                                ROOT,
                                Path.of(System.getProperty("java.home"), "bin", "java"),
                                System.getProperty("java.class.path"),
                                Main.class.getName());
        Path file = Files.writeString(directory.resolve("concord"), script);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    /// A client that prefers one member.
    private static Client connect(ProcessCluster cluster, int first, String secret) {
        String endpoints =
                List.of(0, 1, 2).stream()
                        .map(i -> cluster.http(cluster.ids().get((first + i) % 3)).toString())
                        .collect(Collectors.joining(","));
        return Client.builder(endpoints).token(secret).timeout(PATIENCE).connect();
    }

    @Test
    void eachAcknowledgedChangeHasItsTokenAndRevisionAndNoneIsInvented() throws Exception {
        System.out.println("-Dseed=" + seed);
        List<String> options =
                List.of(
                        "--auth-enabled=true",
                        "--audit-enabled=true",
                        "--raft-election-timeout=2s");
        try (ProcessCluster cluster = ProcessCluster.start(launcher(), 3, directory, options);
                Client root = connect(cluster, 0, ROOT)) {
            Await.until("the root token", () -> isAdmitted(root));
            long first = root.store().put("start", Value.of(0)).revision();
            writeAndKill(cluster, root);
            long last = root.store().put("end", Value.of(0)).revision();
            Map<String, Map<Long, String>> happened = watched(root.store(), first, last);
            root.store().compact(last);

            int told = 0;
            for (int i = 0; i < KEYS; i++) {
                JsonNode story = story(cluster, cluster.ids().get(i % 3), key(i));
                assertTrue(story.path("unanswered").isEmpty(), story::toString);
                told += check(story, happened.getOrDefault(key(i), Map.of()));
            }
            assertTrue(told > CALLS_PER_ROUND, "too few changes were compared: " + told);
            cluster.kill("n3");
            JsonNode partial = story(cluster, "n1", key(0));
            assertEquals(List.of("n3"), partial.path("unanswered").findValuesAsText("node"));
        }
    }

    private static boolean isAdmitted(Client root) {
        try {
            return !root.tokens().list().isEmpty();
        } catch (ConcordException e) {
            return false;
        }
    }

    private void writeAndKill(ProcessCluster cluster, Client root) {
        var random = new Random(seed);
        List<CompletableFuture<Void>> writers = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            String name = "token-" + i;
            Client client =
                    connect(cluster, i, root.tokens().create(name, List.of("editor")).secret());
            var own = new Random(random.nextLong());
            writers.add(
                    CompletableFuture.runAsync(
                            () -> write(client, name, own), Thread::startVirtualThread));
        }
        for (int round = 0; round <= KILLS; round++) {
            permits.release(CALLS_PER_ROUND);
            int left =
                    round == KILLS ? 0 : random.nextInt(CALLS_PER_ROUND / 4, CALLS_PER_ROUND / 2);
            Await.until("the writes", () -> permits.availablePermits() <= left);
            if (round < KILLS) {
                String any = cluster.ids().get(random.nextInt(3));
                String victim = round == 0 ? root.status().leader().orElse(any) : any;
                permits.release(CALLS_PER_ROUND); // so that calls are in progress
                int then = permits.availablePermits() - CALLS_PER_ROUND / 10;
                Await.until("more writes", () -> permits.availablePermits() <= then);
                cluster.kill(victim);
                cluster.restart(victim);
            }
        }
        isOver = true;
        permits.release(writers.size());
        writers.forEach(CompletableFuture::join);
    }

    private void write(Client client, String name, Random random) {
        try (client) {
            for (permits.acquireUninterruptibly(); !isOver; permits.acquireUninterruptibly()) {
                try {
                    for (Result result : call(client.store(), random)) {
                        revisions(result)
                                .forEach(it ->
                                        assertEquals(
                                                name,
                                                acknowledged.merge(it, name, (old, _) -> old)));
                    }
                } catch (ConcordException e) {
                    assertTrue(e.isTransient(), e::toString);
                }
            }
        }
    }

    private static List<Result> call(Store store, Random random) {
        Txn branching =
                Txn.when(key(random.nextInt(KEYS)), Condition.ABSENT)
                        .then(put(random))
                        .otherwise(
                                random.nextBoolean()
                                        ? new Operation[] {delete(random)}
                                        : new Operation[0]);
        return switch (random.nextInt(6)) {
            case 0, 1 -> List.of(store.put(put(random)));
            case 2 -> List.of(store.delete(delete(random)));
            case 3 -> List.of(store.txn(branching));
            case 4 -> List.of(store.deleteRange(Range.prefix("k" + random.nextInt(KEYS / 3))));
            default -> {
                int at = random.nextInt(KEYS - 2);
                yield store.bulk(
                        List.of(
                                Put.of(key(at), Value.of(at)).when(Condition.ABSENT),
                                Put.of(key(at + 1), Value.of(at)),
                                Delete.of(key(at + 2))));
            }
        };
    }

    private static String key(int number) {
        return "k" + number / 3 + "/" + number % 3;
    }

    private static Put put(Random random) {
        return Put.of(key(random.nextInt(KEYS)), Value.of(random.nextInt()));
    }

    private static Delete delete(Random random) {
        return Delete.of(key(random.nextInt(KEYS)));
    }

    /// The revision at which a result says that it changed a key, if it does.
    private static Stream<Long> revisions(Result result) {
        return switch (result) {
            case Mutation.Effect it when it.outcome() == Outcome.DONE -> Stream.of(it.revision());
            case DeletedRange it when it.count() > 0 -> Stream.of(it.revision());
            case TxnResult it -> it.results().stream().flatMap(StoryUnderKillsTest::revisions);
            default -> Stream.empty();
        };
    }

    /// The type of each change, by key and revision.
    private static Map<String, Map<Long, String>> watched(Store store, long first, long last)
            throws InterruptedException {
        Map<String, Map<Long, String>> happened = new HashMap<>();
        try (Watcher watcher = store.watch(Watch.all().from(first))) {
            for (long at = 0; at < last; ) {
                Changes changes = watcher.poll(PATIENCE).orElseThrow();
                at = changes.revision();
                for (Change change : changes.changes()) {
                    happened.computeIfAbsent(change.key().toString(), _ -> new TreeMap<>())
                            .put(at, change.type().name().toLowerCase(Locale.ROOT));
                }
            }
        }
        return happened;
    }

    private static JsonNode story(ProcessCluster cluster, String member, String key) {
        var api =
                new WebApi(
                        Optional.of(ROOT),
                        () -> {
                            throw new AssertionError("no TLS");
                        },
                        PATIENCE);
        var reply = new AtomicReference<JsonNode>(MissingNode.getInstance());
        Await.until(
                "a leader, for the story",
                () -> {
                    try {
                        reply.set(
                                api.get(
                                                cluster.http(member).toString(),
                                                "/audit/story?limit=1000&key=" + key)
                                        .data());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    return reply.get().has("changes");
                });
        return reply.get();
    }

    /// @return the number of acknowledged changes
    private int check(JsonNode story, Map<Long, String> happened) {
        assertFalse(story.path("more").asBoolean());
        Map<Long, String> authors = new HashMap<>();
        for (JsonNode change : story.path("changes")) {
            long revision = change.path("revision").asLong();
            assertFalse(change.path("in_history").asBoolean());
            assertEquals(happened.get(revision), change.path("type").asText(), change::toString);
            assertNull(authors.put(revision, change.at("/by/user_name").asText()));
        }
        List<Long> due = happened.keySet().stream().filter(acknowledged::containsKey).toList();
        due.forEach(it ->
                assertEquals(
                        acknowledged.get(it), authors.get(it), story.path("key") + " at " + it));
        return due.size();
    }
}
