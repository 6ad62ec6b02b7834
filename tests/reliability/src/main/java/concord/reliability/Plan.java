package concord.reliability;

import concord.reliability.application.Outage;
import concord.reliability.autopilot.Round;
import concord.reliability.autopilot.Trouble;
import concord.reliability.client.Probe;
import concord.reliability.fault.FaultKind;
import concord.reliability.fault.Journal;
import concord.reliability.fault.Scene;
import concord.reliability.world.World;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/// The options of a run.
///
/// @param seed the random seed
/// @param seconds the duration; the period in progress is completed
/// @param members the cluster size
/// @param faults the faults to draw from
/// @param image the image to run
/// @param otherImage an optional second build that one member sometimes runs
/// @param directory the parent of the members' data directories
/// @param sabotage the bug to inject
/// @param serveWithinSeconds the time for every member to serve once all are open
/// @param autopilot present if instances come and go
/// @param applications present if applications use the Java client, with the faults for them
record Plan(
        long seed,
        long seconds,
        int members,
        Set<FaultKind> faults,
        Path image,
        Optional<Path> otherImage,
        Path directory,
        Sabotage sabotage,
        int serveWithinSeconds,
        Optional<Autopilot> autopilot,
        Optional<List<Outage>> applications) {

    /// The options of a run in which instances come and go.
    ///
    /// @param largest the size to which the cluster grows
    /// @param rounds the kinds of round that take place
    /// @param calmPercent the share of rounds without faults
    /// @param electionTimeout the value of `raft.election-timeout`
    record Autopilot(int largest, Set<Round> rounds, int calmPercent, String electionTimeout) {}

    @Command(
            name = "tests/reliability/run",
            separator = " ",
            sortOptions = false,
            abbreviateSynopsis = true,
            usageHelpWidth = 100)
    private static final class Options {
        @Option(names = "--seed", description = "random seed; printed at the start")
        long seed = System.nanoTime() & 0xff_ffffL;

        @Option(names = "--minutes", description = "duration (default: 5)")
        long minutes = 5;

        @Option(names = "--seconds", description = "duration, in place of --minutes")
        Optional<Long> seconds = Optional.empty();

        @Option(names = "--members", description = "cluster size, 1 to 7 (default: 3)")
        int members = 3;

        @Option(names = "--only", split = ",", description = "faults to draw from (default: all)")
        List<String> fault = List.of();

        @Option(names = "--image", description = "image to run (default: jlink/target/image)")
        Optional<Path> image = Optional.empty();

        @Option(names = "--other-image", description = "a second build, for the fault 'build'")
        Optional<Path> otherImage = Optional.empty();

        @Option(names = "--sabotage", description = "a bug to plant: ${COMPLETION-CANDIDATES}")
        Sabotage bug = Sabotage.NONE;

        @Option(names = "--directory", description = "emptied first (default: " + WORLD + ")")
        Optional<Path> directory = Optional.empty();

        @Option(
                names = "--serve-within",
                description = "seconds from open to serving (default: 20)")
        int limit = 20;

        @Option(
                names = "--autopilot",
                description = "instances come and go, amid kill, pause and partition")
        boolean autopilot;

        @Option(
                names = "--largest",
                description = "with --autopilot: 4 to 50 instances (default: 20)")
        int largest = 20;

        @Option(
                names = "--rounds",
                split = ",",
                description = "with --autopilot: some of ${COMPLETION-CANDIDATES}")
        List<Round> round = List.of(Round.values());

        @Option(
                names = "--calm",
                description = "with --autopilot: percentage of rounds without faults (default: 40)")
        int percent = 40;

        @Option(names = "--election-timeout", description = "with --autopilot (default: 1s)")
        String time = "1s";

        @Option(
                names = "--applications",
                description = "applications with the Java client must progress during each fault")
        boolean applications;
    }

    private static final String WORLD = "tests/reliability/target/world";

    static String usage() {
        return new CommandLine(new Options()).getUsageMessage()
                + describe("Faults", FaultKind.values(), FaultKind::meaning)
                + describe("Faults with --applications", Outage.values(), Outage::meaning)
                + "Exit codes: 0 no anomalies, 1 anomalies found, 2 usage or environment error.\n";
    }

    private static <K> String describe(String title, K[] kinds, Function<K, String> meaning) {
        return Arrays.stream(kinds)
                .map(kind -> "  %-14s %s\n".formatted(kind, meaning.apply(kind)))
                .collect(Collectors.joining("", title + ":\n", ""));
    }

    /// Returns the faults with these names, or all if there is no name.
    private static <K> List<K> select(CommandLine line, List<String> names, K[] kinds) {
        List<String> known = Arrays.stream(kinds).map(String::valueOf).toList();
        if (!known.containsAll(names)) {
            throw new ParameterException(line, "--only takes some of " + known + ", not " + names);
        }
        return (names.isEmpty() ? known : names)
                .stream().map(it -> kinds[known.indexOf(it)]).toList();
    }

    /// Parses the command line.
    ///
    /// @throws ParameterException if it is invalid
    static Plan parse(Path root, String... arguments) {
        Options options = new Options();
        CommandLine line = new CommandLine(options).setOverwrittenOptionsAllowed(true);
        line.parseArgs(arguments);
        Set<FaultKind> faults = EnumSet.noneOf(FaultKind.class);
        Optional<List<Outage>> applications = Optional.empty();
        if (!options.applications) {
            faults.addAll(select(line, options.fault, FaultKind.values()));
        } else if (options.autopilot || options.members != 3 || options.bug != Sabotage.NONE) {
            throw new ParameterException(
                    line, "--applications takes no --autopilot, --members or --sabotage");
        } else {
            applications = Optional.of(select(line, options.fault, Outage.values()));
        }
        if (options.otherImage.isEmpty()) {
            faults.remove(FaultKind.BUILD);
        }
        Optional<Autopilot> autopilot = Optional.empty();
        if (options.autopilot) {
            if (options.largest < 4 || options.largest > 50) {
                throw new ParameterException(
                        line, "--largest must be 4 to 50, not " + options.largest);
            }
            faults.retainAll(Trouble.KINDS);
            autopilot =
                    Optional.of(
                            new Autopilot(
                                    options.largest,
                                    EnumSet.copyOf(options.round),
                                    options.percent,
                                    options.time));
        }
        return new Plan(
                options.seed,
                options.seconds.orElse(60 * options.minutes),
                options.members,
                faults,
                options.image.orElse(root.resolve("jlink/target/image")).toAbsolutePath(),
                options.otherImage.map(Path::toAbsolutePath),
                options.directory.orElse(root.resolve(WORLD)).toAbsolutePath(),
                options.bug,
                options.limit,
                autopilot,
                applications);
    }

    /// Returns the context for faults.
    Scene scene(World world, Probe probe, Journal journal, RandomGenerator random) {
        return new Scene(
                world, probe, journal, random, Duration.ofSeconds(serveWithinSeconds), otherImage);
    }

    /// Whether the run begins with the fault `first-member`.
    boolean rebuildsFirstMember() {
        return members > 1 && sabotage == Sabotage.NONE && faults.contains(FaultKind.FIRST_MEMBER);
    }

    /// Whether every build in the run can open an etcd port.
    boolean hasEtcd() {
        return hasEtcd(image) && otherImage.map(other -> hasEtcd(other)).orElse(true);
    }

    private static boolean hasEtcd(Path image) {
        return Files.exists(image.resolve("etcd/bin/etcd"));
    }
}
