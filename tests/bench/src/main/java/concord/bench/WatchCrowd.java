package concord.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.IntFunction;

/// Many watches on one server, to measure the memory of an idle one and the speed of fan-out.
interface WatchCrowd extends AutoCloseable {

    /// Opens watches and waits until the server has started each.
    void open(int count) throws Exception;

    /// Makes `count` puts, and returns the seconds until every watcher has received them all.
    double fanOut(int count) throws Exception;

    @Override
    void close() throws IOException;

    /// Measures and prints.
    ///
    /// @param arguments the server's port and process id, the numbers of idle and of busy watches,
    ///   and the number of events
    /// @param of creates a crowd for the server on a port
    static void measure(String[] arguments, IntFunction<WatchCrowd> of) throws Exception {
        int port = Integer.parseInt(arguments[0]);
        long pid = Long.parseLong(arguments[1]);
        int idle = Integer.parseInt(arguments[2]);
        int busy = Integer.parseInt(arguments[3]);
        int count = Integer.parseInt(arguments[4]);
        long before = residentBytes(pid);
        try (WatchCrowd watchers = of.apply(port)) {
            watchers.open(idle);
            long bytes = residentBytes(pid) - before;
            System.out.printf(Locale.ROOT, "idle=%d resident_bytes_each=%d%n", idle, bytes / idle);
        }
        for (int round = 0; round < 4; round++) { // the first one warms up
            try (WatchCrowd watchers = of.apply(port)) {
                watchers.open(busy);
                double seconds = watchers.fanOut(count);
                System.out.printf(
                        Locale.ROOT,
                        "round=%d watchers=%d events=%d deliveries_per_s=%.0f%n",
                        round,
                        busy,
                        count,
                        busy * (double) count / seconds);
            }
        }
        System.exit(0);
    }

    /// The resident memory of a process after a garbage collection.
    private static long residentBytes(long pid) throws IOException, InterruptedException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        new ProcessBuilder(jcmd, Long.toString(pid), "GC.run").start().waitFor();
        for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
            if (line.startsWith("VmRSS:")) {
                return Long.parseLong(line.replaceAll("\\D", "")) << 10;
            }
        }
        throw new IOException("no VmRSS");
    }
}
