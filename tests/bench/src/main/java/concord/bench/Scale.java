package concord.bench;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Index;
import concord.core.Key;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// Measures the cost of an operation on one durable member while one dimension grows by factors of
/// ten: `Scale keys|clients|indexes|watches [--option value]...`.
final class Scale {
    private static final int BATCH = 1_000;
    private static final int FEW_KEYS = 10_000;

    private final Options options;
    private final Concord concord;
    private final Store store;
    private final SplittableRandom random = new SplittableRandom(1);

    /// Runs operations for some time and returns the cost of one in nanoseconds.
    private interface Sample {
        double take(Duration time) throws Exception;
    }

    private Scale(Options options, Concord concord) {
        this.options = options;
        this.concord = concord;
        store = concord.store().timeout(Duration.ofMinutes(5));
    }

    public static void main(String[] arguments) throws Exception {
        var options = Options.parse(List.of(arguments).subList(1, arguments.length));
        var directory = Scratch.directory(options, "scale");
        try (var concord = Concord.open(directory)) {
            var scale = new Scale(options, concord);
            switch (arguments[0]) {
                case "keys" -> scale.keys();
                case "clients" -> scale.clients();
                case "indexes" -> scale.indexes();
                case "watches" -> scale.watches();
                default ->
                        throw new IllegalArgumentException(
                                "choose keys, clients, indexes or watches");
            }
        } finally {
            Scratch.delete(directory);
        }
    }

    private void keys() throws Exception {
        for (int size : powers(FEW_KEYS, options.keys())) {
            int present = Math.toIntExact(concord.status().keys());
            put(size - present, i -> key(present + i));
            System.gc(); // promotes the new entries, which is a cost of filling
            measure(
                    "put",
                    size,
                    batches(Load::cpuNanos, () -> put(BATCH, _ -> key(random.nextInt(size)))));
            // A get runs on its caller alone. Processor time would include a snapshot of the puts.
            measure("get", size, batches(System::nanoTime, () -> get(size)));
        }
    }

    private void clients() throws Exception {
        var target = new ConcordTarget(concord);
        // Descending: many clients warm the shared code up sooner than one does.
        for (int size : powers(1, 10_000).reversed()) {
            var writers = new Dataset(FEW_KEYS, size).writers();
            measure(
                    "put",
                    size,
                    time -> {
                        var done = Load.parse("vt:" + size).run(target, writers, time);
                        return done.cpuNanos() / (double) done.calls();
                    });
            ReadBack.verify(target, writers);
        }
    }

    /// Every document has the field of the first index and none of the others.
    private void indexes() throws Exception {
        var async = store.async();
        Runnable batch =
                () ->
                        Window.pipeline(
                                BATCH,
                                i ->
                                        async.put(
                                                key(i),
                                                Value.json("{\"f0\":" + random.nextInt() + "}")));
        for (int size : powers(1, 1_000)) {
            for (int i = store.indexes().list().size(); i < size; i++) {
                store.indexes().create(Index.of("f" + i, "/f" + i));
            }
            measure(
                    "put",
                    size,
                    batches(
                            Load::cpuNanos,
                            () -> {
                                batch.run();
                                // Each step pays for removing its own versions from the indexes.
                                store.compact(concord.status().revision());
                            }));
        }
    }

    private void watches() throws Exception {
        for (int size : powers(1, 1_000)) {
            watch("one", size, i -> Watch.key(key(i)), 1);
            watch("all", size, _ -> Watch.key(key(0)), size);
        }
    }

    /// Puts to the first key. A batch ends when the matching watches have received all of it.
    private void watch(String series, int size, IntFunction<Watch> watch, int matching)
            throws Exception {
        var pending = new LongAdder();
        var watchers = new ArrayList<Watcher>();
        for (int i = 0; i < size; i++) {
            var watcher = store.watch(watch.apply(i));
            watchers.add(watcher);
            Thread.startVirtualThread(() -> receive(watcher, pending));
        }
        measure(
                series,
                size,
                batches(
                        Load::cpuNanos,
                        () -> {
                            pending.add((long) BATCH * matching);
                            put(BATCH, _ -> key(0));
                            while (pending.sum() > 0) {
                                LockSupport.parkNanos(500_000);
                            }
                        }));
        watchers.forEach(Watcher::close);
    }

    private static void receive(Watcher watcher, LongAdder pending) {
        try {
            while (true) {
                watcher.next();
                pending.decrement();
            }
        } catch (ConcordException.Unavailable expected) {
            // The watcher was closed.
        }
    }

    private void put(int count, IntFunction<Key> key) {
        var async = store.async();
        Window.pipeline(
                count, i -> async.put(key.apply(i), Value.raw(new byte[Dataset.VALUE_BYTES])));
    }

    private void get(int keys) {
        for (int i = 0; i < BATCH; i++) {
            if (store.get(key(random.nextInt(keys))).isEmpty()) {
                throw new IllegalStateException("an acknowledged key is missing");
            }
        }
    }

    private void measure(String series, int size, Sample sample) throws Exception {
        sample.take(options.warmup());
        for (int round = 0; round < options.rounds(); round++) {
            System.out.printf(
                    Locale.ROOT,
                    "series=%s size=%d cost_us=%.4f%n",
                    series,
                    size,
                    sample.take(options.measured()) / 1e3);
        }
    }

    private static Sample batches(LongSupplier clock, Runnable batch) {
        return time -> {
            long deadline = System.nanoTime() + time.toNanos();
            long start = clock.getAsLong();
            long calls = 0;
            do {
                batch.run();
                calls += BATCH;
            } while (System.nanoTime() < deadline);
            return (clock.getAsLong() - start) / (double) calls;
        };
    }

    private static List<Integer> powers(int from, int to) {
        return Stream.iterate(from, size -> size <= to, size -> size * 10).toList();
    }

    /// Formatting a string would cost more than a get does.
    private static Key key(int number) {
        var digits = new byte[Dataset.KEY_BYTES];
        for (int i = digits.length - 1, rest = number; i >= 0; i--, rest /= 10) {
            digits[i] = (byte) ('0' + rest % 10);
        }
        return Key.of(digits);
    }
}
