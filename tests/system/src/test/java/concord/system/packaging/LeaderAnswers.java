package concord.system.packaging;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.testkit.Await;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Keeps asking instances of the Spring sample whether they lead. Two led at once if one names a
/// token in answer to a question that was asked after another had named a higher one.
final class LeaderAnswers implements AutoCloseable {

    private final AtomicLong highest = new AtomicLong();
    private final List<String> overlaps = new CopyOnWriteArrayList<>();
    private final List<Shop> shops;
    private final Map<Long, Shop> leaders = new ConcurrentHashMap<>();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

    /// Questions do not wait for earlier ones, so a paused instance finds them when it resumes.
    LeaderAnswers(List<Shop> shops) {
        this.shops = shops;
        var _ = clock.scheduleWithFixedDelay(this::ask, 0, 100, TimeUnit.MILLISECONDS);
    }

    private void ask() {
        for (Shop shop : shops) {
            long known = highest.get();
            var _ = shop.send("GET /leader").thenAccept(answer -> note(shop, answer, known));
        }
    }

    private void note(Shop shop, String answer, long known) {
        if (answer.startsWith("leads")) {
            long token = Long.parseLong(answer.replaceAll("\\D", ""));
            if (!leaders.computeIfAbsent(token, _ -> shop).equals(shop) || token < known) {
                overlaps.add(answer + " after " + known);
            }
            highest.accumulateAndGet(token, Math::max);
        }
    }

    /// Waits for the first leader, and returns the one with the highest token so far.
    Shop awaitLeader() {
        Await.until("a leader", () -> highest.get() > 0);
        return requireNonNull(leaders.get(highest.get()));
    }

    void awaitOtherThan(Shop former) {
        Await.until("another leader", () -> !awaitLeader().equals(former));
    }

    @Override
    public void close() {
        clock.close();
        assertEquals(List.of(), overlaps);
    }
}
