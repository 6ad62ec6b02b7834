package concord.raft;

import concord.core.Changes;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.testkit.Answer;
import concord.testkit.Ask.When;
import concord.testkit.Await;
import concord.testkit.Histories;
import concord.testkit.History;
import concord.testkit.HistoryClient;
import concord.testkit.TestCluster;
import concord.testkit.WatchCheck;
import concord.testkit.WatchLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Clients call every member of a cluster whose leader is cut off and crashes. Their history must
/// be linearizable, and every member's watch must agree with it.
@Timeout(300)
class CheckedHistoryTest {

    private static final int CLIENTS = 6;
    private static final int KEYS = 4;
    private static final int CALLS_BETWEEN_FAULTS = 150;

    private final History history = new History();
    private final AtomicInteger answered = new AtomicInteger();
    private volatile boolean isOver;

    @TempDir Path directory;

    @Test
    void callsAreLinearizableWhileLeadersFail() throws Exception {
        long seed = Long.getLong("seed", 1);
        try (TestCluster cluster = TestCluster.of(3).start(directory);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<? extends Future<?>> clients =
                    IntStream.range(0, CLIENTS)
                            .mapToObj(id ->
                                    threads.submit(() ->
                                            call(cluster, id, new SplittableRandom(seed + id))))
                            .toList();
            try {
                injectFaults(cluster);
            } finally {
                isOver = true;
            }
            for (Future<?> client : clients) {
                client.get();
            }

            long last =
                    cluster.awaitLeader()
                            .store()
                            .timeout(Await.PATIENCE)
                            .put("end", Value.of(true))
                            .revision();
            List<WatchLog> watches = cluster.members().stream().map(it -> watch(it, last)).toList();
            Histories.check(history).and(WatchCheck.check(watches, history)).assertClean();
        }
    }

    private void injectFaults(TestCluster cluster) {
        awaitCalls();
        String cutOff = cluster.awaitLeader().status().node();
        cluster.network().isolate(cutOff);
        Await.until(
                "another leader",
                () ->
                        cluster.members().stream()
                                .anyMatch(it ->
                                        it.status()
                                                .leader()
                                                .filter(id -> !id.equals(cutOff))
                                                .isPresent()));
        awaitCalls();
        cluster.network().heal();
        awaitCalls();
        String crashed = cluster.awaitLeader().status().node();
        cluster.crash(crashed);
        awaitCalls();
        cluster.restart(crashed);
        awaitCalls();
    }

    private void awaitCalls() {
        int wanted = answered.get() + CALLS_BETWEEN_FAULTS;
        Await.until("answered calls", () -> answered.get() >= wanted);
    }

    private void call(TestCluster cluster, int id, RandomGenerator random) {
        String member = cluster.ids().get(id % 3);
        for (int call = 0; !isOver; call++) {
            try {
                Store store =
                        cluster.member(member)
                                .store()
                                .reading(Consistency.STRONG)
                                .timeout(Duration.ofSeconds(2));
                call(new HistoryClient(history, id, store), id + "/" + call, random);
                answered.incrementAndGet();
            } catch (ConcordException | IllegalStateException down) {
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            }
        }
    }

    private static void call(HistoryClient client, String value, RandomGenerator random) {
        String key = "key" + random.nextInt(KEYS);
        switch (random.nextInt(6)) {
            case 0 -> client.delete(key);
            case 1 -> client.put(key, value);
            case 2 -> {
                if (client.get(key) instanceof Answer.Found(_, long revision)) {
                    client.put(key, value, new When.At(revision));
                }
            }
            default -> client.get(key);
        }
    }

    private static WatchLog watch(Concord member, long last) {
        WatchLog log = new WatchLog(member.status().node(), key -> key.startsWith("key"));
        log.begin(1);
        try (Watcher watcher = member.store().watch(Watch.all().from(1))) {
            for (Changes changes = next(watcher);
                    changes.revision() < last;
                    changes = next(watcher)) {
                log.receive(changes);
            }
        }
        return log;
    }

    private static Changes next(Watcher watcher) {
        return watcher.poll(Await.PATIENCE).orElseThrow();
    }
}
