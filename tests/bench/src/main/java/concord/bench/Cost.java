package concord.bench;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import concord.core.Concord;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Settings;
import concord.core.Store;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Measures the cost of metrics, tracing or the audit trail. Two durable members run in this JVM,
/// one with the feature and one without, and take turns of a fraction of a second, so that a change
/// in the machine's speed affects both.
///
/// The result is the ratio of the mean rates, with two standard errors. A median would mislead: a
/// turn of puts is either hit by a collection or a snapshot or not, and the median picks one kind.
final class Cost implements AutoCloseable {

    private static final int KEYS = 1 << 16;

    /// Turns off every feature, so that only the measured one is on.
    private static final Map<String, String> OFF =
            Map.of(
                    "metrics.enabled",
                    "false",
                    "tracing.enabled",
                    "false",
                    "audit.enabled",
                    "false");

    private final Concord concord;
    private final ConcordTarget target;

    private Cost(Path directory, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(OFF);
        all.putAll(settings);
        all.put("data.dir", directory.toString());
        // Both members load the same snapshot, so their entries lie alike in memory. Entries that
        // were put lie as the collections of that moment left them, which decides a get's speed.
        try (Concord filled = Concord.open(Settings.parse(all))) {
            Dataset.fill(new ConcordTarget(filled), new Dataset(KEYS, 1).writers());
        }
        System.gc();
        concord = Concord.open(Settings.parse(all));
        System.gc();
        target = new ConcordTarget(concord);
    }

    /// Runs the comparison and prints the result.
    ///
    /// @param arguments the feature (`metrics`, `tracing`, `audit`, or `nothing` to measure the
    ///   noise), the number of pairs of turns (as many again warm up), and the data directory
    public static void main(String[] arguments) throws Exception {
        HttpServer collector = collector();
        Map<String, String> on =
                switch (arguments[0]) {
                    case "metrics" -> Map.of("metrics.enabled", "true", "metrics.port", "0");
                    case "tracing" ->
                            Map.of(
                                    "tracing.enabled",
                                    "true",
                                    "tracing.sampling",
                                    "0.01",
                                    "tracing.endpoint",
                                    "http://127.0.0.1:"
                                            + collector.getAddress().getPort()
                                            + "/v1/traces");
                    case "audit" -> Map.of("audit.enabled", "true");
                    case "nothing" -> Map.of();
                    default ->
                            throw new IllegalArgumentException(
                                    "metrics, tracing, audit or nothing");
                };
        int pairs = Integer.parseInt(arguments[1]);
        Path directory = Path.of(arguments[2]);
        try (Cost without = new Cost(directory.resolve("off"), Map.of());
                Cost with = new Cost(directory.resolve("on"), on)) {
            compare("get", "thread:1", 50, pairs, without, with);
            compare("put", "async:1000", 200, pairs, without, with);
            compare("put", "vt:64", 200, pairs, without, with);
        }
        collector.stop(0);
        System.exit(0);
    }

    /// Accepts spans and discards them.
    private static HttpServer collector() throws IOException {
        HttpServer collector =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        collector.createContext("/", Cost::take);
        collector.start();
        return collector;
    }

    private static void take(HttpExchange exchange) throws IOException {
        exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
        exchange.sendResponseHeaders(200, -1);
        exchange.close();
    }

    private static void compare(
            String name, String load, int millis, int pairs, Cost without, Cost with)
            throws Exception {
        Turns off = new Turns(without, name, Load.parse(load), Duration.ofMillis(millis));
        Turns on = new Turns(with, name, Load.parse(load), Duration.ofMillis(millis));
        for (int i = 0; i < pairs; i++) {
            off.take();
            on.take();
        }
        double[] rateOff = new double[pairs];
        double[] rateOn = new double[pairs];
        for (int i = 0; i < pairs; i++) {
            if (i % 2 == 0) {
                rateOff[i] = off.take();
                rateOn[i] = on.take();
            } else {
                rateOn[i] = on.take();
                rateOff[i] = off.take();
            }
        }
        double meanOff = Arrays.stream(rateOff).sum() / pairs;
        double meanOn = Arrays.stream(rateOn).sum() / pairs;
        double ratio = meanOn / meanOff;
        double squares =
                IntStream.range(0, pairs)
                        .mapToDouble(i -> Math.pow(rateOn[i] - ratio * rateOff[i], 2))
                        .sum();
        double standardError = Math.sqrt(squares / pairs / (pairs - 1)) / meanOff;
        System.out.printf(
                Locale.ROOT,
                "load=%s/%s off=%.0f on=%.0f ratio=%.3f error=%.3f%n",
                name,
                load,
                meanOff,
                meanOn,
                ratio,
                2 * standardError);
    }

    /// Turns of one member.
    private static final class Turns {
        private final Load load;
        private final Duration length;
        private final Dataset data;
        private final Function<Dataset.Writer, CompletableFuture<?>> call;
        private final Store store;

        /// The keys to read, shuffled so that neither member gains from adjacent entries; empty for
        /// writes.
        private final Key[] keys;

        Turns(Cost of, String name, Load load, Duration length) {
            this.load = load;
            this.length = length;
            this.store = of.concord.store();
            this.data = new Dataset(KEYS, load.threads());
            var api = load.api(of.target);
            this.call = writer -> writer.put(api);
            this.keys =
                    name.startsWith("get")
                            ? new Random(1)
                                    .ints(KEYS, 0, KEYS)
                                    .mapToObj(i -> Key.of(data.writers().getFirst().key(i)))
                                    .toArray(Key[]::new)
                            : new Key[0];
        }

        /// @return calls per second
        double take() throws Exception {
            if (keys.length > 0) {
                return read(System.nanoTime() + length.toNanos());
            }
            Load.Interval done = load.run(data.writers(), call, length);
            return done.calls() * 1e9 / done.nanos();
        }

        /// Each key depends on the previous result, so that the CPU cannot overlap two reads.
        /// Otherwise this would measure the overlap and not the latency.
        private double read(long deadline) {
            long start = System.nanoTime();
            long calls = 0;
            int next = 0;
            for (; (calls & 1023) != 0 || System.nanoTime() < deadline; calls++) {
                Entry found = store.get(keys[next & KEYS - 1]).orElseThrow();
                next += 1 + (int) (found.modRevision() >>> 62);
            }
            return calls * 1e9 / (System.nanoTime() - start);
        }
    }

    @Override
    public void close() {
        concord.close();
    }
}
