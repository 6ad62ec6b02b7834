package concord.simulation;

import concord.simulation.weave.Bug;
import concord.simulation.weave.JdkPatch;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// The command line of the simulator.
@Command(
        name = "tests/simulation/run",
        sortOptions = false,
        description =
                "Simulates clusters under faults. Prints a line for each seed, and exits with 0 if all are clean.")
public final class Main implements Callable<Integer> {

    /// A shorter run is over before the second compiler has paid for itself.
    private static final int WARM_SEEDS = 300;

    /// A range of seeds, which may count down.
    record Seeds(long first, long last) {
        static Seeds parse(String text) {
            if (!text.strip().matches("\\d{1,18}(\\.\\.\\d{1,18})?")) {
                throw new CommandLine.TypeConversionException(
                        "'" + text + "' is neither a seed nor a range like 1..200");
            }
            String[] ends = text.strip().split("\\.\\.", -1);
            return new Seeds(Long.parseLong(ends[0]), Long.parseLong(ends[ends.length - 1]));
        }

        long count() {
            return Math.abs(last - first) + 1;
        }

        long at(long position) {
            return first + Long.signum(last - first) * position;
        }
    }

    @Option(
            names = "--seeds",
            paramLabel = "FROM..TO",
            description = "The seeds, or one seed. 200..1 counts down. Default: 1..100.")
    private Seeds seeds = new Seeds(1, 100);

    @Option(names = "--minutes", description = "Begin no seed after this time.")
    private long minutes = Long.MAX_VALUE;

    @Option(names = "--fail-fast", description = "Begin no seed after a failure.")
    private boolean failsFast;

    @Option(names = "--bug", description = "Plant a bug: ${COMPLETION-CANDIDATES}.")
    private Bug bug = Bug.NONE;

    @Option(
            names = "--timeline",
            description =
                    "Print the timeline of each seed, and not only that of the first failure.")
    private boolean printsTimelines;

    @Option(
            names = "--debug",
            description = "Add the debug logs of Concord and Ratis to the timeline.")
    private boolean debugs;

    @Option(names = "--fresh", description = "Use a new JVM for each seed.")
    private boolean isFresh;

    @Option(
            names = "--workers",
            description =
                    "The number of JVMs, with 2 GiB each. Default: one for each processor, up to 4.")
    private int workers = Math.min(4, Runtime.getRuntime().availableProcessors());

    @Option(
            names = "--jvm",
            paramLabel = "OPTION",
            description = "Another option for those JVMs, as for a profiler.")
    private List<String> jvmOptions = new ArrayList<>();

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this help.")
    boolean needsHelp;

    private final PrintWriter out;
    private final PrintWriter err;
    private boolean hasPrintedFailure;

    private Main(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
    }

    static void main(String[] arguments) {
        System.exit(
                run(
                        new PrintWriter(System.out, true, System.out.charset()),
                        new PrintWriter(System.err, true, System.err.charset()),
                        arguments));
    }

    static int run(PrintWriter out, PrintWriter err, String... arguments) {
        return new CommandLine(new Main(out, err))
                .registerConverter(Seeds.class, Seeds::parse)
                .setOut(out)
                .setErr(err)
                .execute(arguments);
    }

    @Override
    public Integer call() throws IOException {
        if (workers < 1 || minutes < 1) {
            err.println("--workers and --minutes must be at least 1.");
            return CommandLine.ExitCode.USAGE;
        }
        Path patch = Files.createTempDirectory("concord-simulation");
        try {
            List<String> options = new ArrayList<>(JdkPatch.write(patch));
            options.add("-Dsimulation.debug=" + debugs);
            if (isFresh || seeds.count() < WARM_SEEDS) {
                options.addAll(
                        List.of("-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=240m"));
            }
            options.addAll(jvmOptions);
            Summary summary = new Summary(this::print);
            AtomicLong begun = new AtomicLong();
            Stream.generate(() ->
                            CompletableFuture.runAsync(
                                    () -> work(options, begun, summary),
                                    Thread.ofPlatform()::start))
                    .limit(workers)
                    .toList()
                    .forEach(CompletableFuture::join);
            return summary.finish(err) ? 0 : 1;
        } finally {
            try (Stream<Path> files = Files.walk(patch)) {
                for (Path file : files.toList().reversed()) {
                    Files.delete(file);
                }
            }
        }
    }

    private void work(List<String> options, AtomicLong begun, Summary summary) {
        try (WorkerProcess worker = new WorkerProcess(options, bug)) {
            while (summary.elapsed().toMinutes() < minutes
                    && !(failsFast && summary.hasFailures())) {
                long position = begun.getAndIncrement();
                if (position >= seeds.count()) {
                    return;
                }
                summary.add(position, worker.run(seeds.at(position)));
                if (isFresh) {
                    worker.close();
                }
            }
        }
    }

    private void print(Outcome outcome) {
        if (printsTimelines || (!outcome.isClean() && !hasPrintedFailure)) {
            outcome.timeline().forEach(err::println);
        }
        out.println(outcome.line());
        if (!outcome.isClean()) {
            hasPrintedFailure = true;
            err.println(
                    "Repeat it with: tests/simulation/run --seeds "
                            + outcome.seed()
                            + (bug == Bug.NONE ? "" : " --bug " + bug));
        }
    }
}
