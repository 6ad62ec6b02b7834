package concord.bench;

import concord.core.Concord;
import concord.core.Index;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Query;
import concord.core.Store;
import concord.core.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Measures background work of one durable member, and the latency of writers meanwhile:
/// `Maintenance DIRECTORY KEYS SECONDS`. The seconds are those of the warm-up and of the reference.
record Maintenance(Concord concord, Store store, int keys) {
    private static final int WRITERS = 16;

    public static void main(String[] arguments) throws InterruptedException {
        try (var concord = Concord.open(Path.of(arguments[0]))) {
            var store = concord.store().timeout(Duration.ofMinutes(10));
            new Maintenance(concord, store, Integer.parseInt(arguments[1]))
                    .run(Double.parseDouble(arguments[2]));
        }
    }

    private void run(double seconds) throws InterruptedException {
        Window.pipeline(keys, i -> store.async().put(document(i)));
        new TimedWriters(store, WRITERS).until(after(seconds));
        writeUntil("none", after(seconds));
        expire();
        var backup = writeDuring("backup", () -> concord.backups().create());
        writeDuring("restore", () -> concord.backups().restore(backup.name()));

        var query = Query.all().where(Predicate.equal("/group", Value.of(0)));
        count("scan", query, 3);
        store.indexes().create(Index.of("group", "/group"));
        writeUntil("index", () -> store.explain(query).index().isPresent());
        count("index", query, 1_000);
    }

    /// Documents come in groups of 100.
    private Put document(int number) {
        return Put.of(
                "doc/" + number,
                Value.json(
                        "{\"group\":%d,\"name\":\"document number %d\"}"
                                .formatted(number % (keys / 100), number)));
    }

    private void expire() throws InterruptedException {
        long others = (long) keys + WRITERS;
        int due = keys / 10;
        var ttl = Duration.ofSeconds(3);
        Window.pipeline(due, i -> store.async().put(Put.of("due/" + i, Value.of(i)).ttl(ttl)));
        Await.until("the first expiry", () -> concord.status().keys() < others + due);
        writeUntil("expiry", () -> concord.status().keys() <= others);
    }

    private void count(String plan, Query query, int times) {
        var durations = new Histogram();
        for (int i = 0; i < times; i++) {
            long start = System.nanoTime();
            long found = store.count(query);
            durations.record(System.nanoTime() - start);
            if (found < 100) {
                throw new IllegalStateException("the query found only " + found + " documents");
            }
        }
        System.out.printf(
                Locale.ROOT, "plan=%s p50_ms=%.4f%n", plan, durations.percentile(0.5) / 1e6);
    }

    private <T> T writeDuring(String work, Supplier<T> task) throws InterruptedException {
        var done = CompletableFuture.supplyAsync(task);
        writeUntil(work, done::isDone);
        return done.join();
    }

    private void writeUntil(String work, BooleanSupplier done) throws InterruptedException {
        long start = System.nanoTime();
        var writers = new TimedWriters(store, WRITERS);
        writers.until(done);
        System.out.printf(
                "work=%s took_ms=%d %s%n",
                work, (System.nanoTime() - start) / 1_000_000, writers.line());
    }

    private static BooleanSupplier after(double seconds) {
        long start = System.nanoTime();
        return () -> (System.nanoTime() - start) / 1e9 > seconds;
    }
}
