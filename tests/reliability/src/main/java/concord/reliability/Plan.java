package concord.reliability;

import concord.reliability.client.Probe;
import concord.reliability.fault.FaultKind;
import concord.reliability.fault.Journal;
import concord.reliability.fault.Scene;
import concord.reliability.world.World;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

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
record Plan(
        long seed,
        long seconds,
        int members,
        Set<FaultKind> faults,
        Path image,
        Optional<Path> otherImage,
        Path directory,
        Sabotage sabotage,
        int serveWithinSeconds) {

    static final String USAGE =
            """
            tests/reliability/run [OPTION]...
              --seed N              random seed; printed at the start
              --minutes M           duration, or --seconds S (default: 5 minutes)
              --members N           cluster size, 1 to 7 (default: 3)
              --only LIST           faults to draw from, such as slow,flip (default: all)
              --image DIR           image to run (default: jlink/target/image)
              --other-image DIR     a second build, for the fault 'build'
              --sabotage WHAT       a bug that must make the run fail:
                                    %s
              --directory DIR       data root, emptied first (default: tests/reliability/target/world)
              --serve-within S      time for all members to serve once all are open (default: 20)
              --help                show this help
            Faults:
            %s
            Exit codes: 0 no anomalies, 1 anomalies found, 2 usage or environment error.\
            """
                    .formatted(names(Sabotage.values()), meanings());

    private static String names(Enum<?>[] constants) {
        return Arrays.stream(constants).map(Plan::name).collect(Collectors.joining(","));
    }

    private static String meanings() {
        return Arrays.stream(FaultKind.values())
                .map(kind -> "  %-21s %s".formatted(kind, kind.meaning()))
                .collect(Collectors.joining("\n"));
    }

    private static String name(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Parses the command line.
    ///
    /// @throws IllegalArgumentException if it is invalid
    static Plan parse(Path root, List<String> arguments) {
        long seed = System.nanoTime() & 0xff_ffffL;
        long seconds = 300;
        int members = 3;
        Set<FaultKind> faults = EnumSet.allOf(FaultKind.class);
        Path image = root.resolve("jlink/target/image");
        Optional<Path> otherImage = Optional.empty();
        Path directory = root.resolve("tests/reliability/target/world");
        Sabotage sabotage = Sabotage.NONE;
        int within = 20;
        Deque<String> left = new ArrayDeque<>(arguments);
        while (!left.isEmpty()) {
            String option = left.pop();
            if (left.isEmpty()) {
                throw new IllegalArgumentException(option + " is unknown or has no value");
            }
            String value = left.pop();
            switch (option) {
                case "--seed" -> seed = Long.parseLong(value);
                case "--minutes" -> seconds = 60 * Long.parseLong(value);
                case "--seconds" -> seconds = Long.parseLong(value);
                case "--members" -> members = Integer.parseInt(value);
                case "--only" -> faults = faults(value);
                case "--image" -> image = Path.of(value).toAbsolutePath();
                case "--other-image" -> otherImage = Optional.of(Path.of(value).toAbsolutePath());
                case "--directory" -> directory = Path.of(value).toAbsolutePath();
                case "--sabotage" -> sabotage = constant(Sabotage.class, value);
                case "--serve-within" -> within = Integer.parseInt(value);
                default -> throw new IllegalArgumentException("unknown option " + option);
            }
        }
        if (otherImage.isEmpty()) {
            faults.remove(FaultKind.BUILD);
        }
        return new Plan(
                seed, seconds, members, faults, image, otherImage, directory, sabotage, within);
    }

    private static Set<FaultKind> faults(String list) {
        Set<FaultKind> faults = EnumSet.noneOf(FaultKind.class);
        for (String name : list.split(",", -1)) {
            if (!name.isBlank()) {
                faults.add(constant(FaultKind.class, name.strip()));
            }
        }
        return faults;
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String name) {
        return Enum.valueOf(type, name.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /// Returns the context for faults.
    Scene scene(World world, Probe probe, Journal journal, RandomGenerator random) {
        return new Scene(
                world, probe, journal, random, Duration.ofSeconds(serveWithinSeconds), otherImage);
    }

    /// Whether the run begins with the fault `first-member`.
    boolean rebuildsFirstMember() {
        return members > 1
                && (sabotage == Sabotage.EARLY_VOTE
                        || (sabotage == Sabotage.NONE && faults.contains(FaultKind.FIRST_MEMBER)));
    }

    /// Whether every build in the run can open an etcd port.
    boolean hasEtcd() {
        return hasEtcd(image) && otherImage.map(other -> hasEtcd(other)).orElse(true);
    }

    private static boolean hasEtcd(Path image) {
        return Files.exists(image.resolve("etcd/bin/etcd"));
    }
}
