package concord.reliability;

import concord.reliability.fault.Fault;
import concord.reliability.fault.FaultKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;

/// Schedules the faults of a period, at random or to expose a specific bug.
final class Schedule {

    private static final int LENGTH_FROM_MILLIS = 500;
    private static final int LENGTH_TO_MILLIS = 7_000;
    private static final int REST_TO_MILLIS = 4_000;

    /// The approximate duration of a scenario, so that a period has one or two.
    private static final int SCENARIO_MILLIS = 20_000;

    private final Plan plan;
    private final List<FaultKind> kinds;

    /// The kinds that are still to come before any is repeated.
    private final List<FaultKind> undrawn = new ArrayList<>();

    Schedule(Plan plan) {
        this.plan = plan;
        this.kinds =
                plan.faults().stream()
                        .filter(kind -> plan.members() > 1 || !kind.needsOthers())
                        .filter(kind -> kind != FaultKind.FIRST_MEMBER) // precedes the periods
                        .toList();
    }

    /// Draws faults that take about this long in total.
    List<Fault> next(Duration length, RandomGenerator random) {
        List<Fault> faults = new ArrayList<>();
        long left = length.toMillis();
        while (left > 0 && !kinds.isEmpty()) {
            if (undrawn.isEmpty()) {
                undrawn.addAll(kinds);
            }
            FaultKind kind = undrawn.remove(random.nextInt(undrawn.size()));
            boolean joins =
                    !faults.isEmpty()
                            && mayOverlap(faults.getLast(), kind)
                            && random.nextInt(3) == 0;
            Fault fault =
                    new Fault(
                            kind,
                            target(random),
                            random.nextInt(1 << 16),
                            Duration.ofMillis(random.nextInt(LENGTH_FROM_MILLIS, LENGTH_TO_MILLIS)),
                            Duration.ofMillis(random.nextInt(REST_TO_MILLIS)),
                            joins);
            faults.add(fault);
            left -=
                    kind.isScenario()
                            ? SCENARIO_MILLIS
                            : fault.length().plus(fault.rest()).toMillis();
        }
        return faults;
    }

    /// Whether two faults may overlap. After a full restart only wall clocks can measure the
    /// downtime, so they must be correct then.
    private static boolean mayOverlap(Fault before, FaultKind kind) {
        return !before.joins()
                && !before.kind().isScenario()
                && !kind.isScenario()
                && (before.kind() != FaultKind.CLOCK || isHarmless(kind));
    }

    private static boolean isHarmless(FaultKind kind) {
        return switch (kind) {
            case PAUSE, PARTITION, ONEWAY, TRANSFER -> true;
            default -> false;
        };
    }

    private OptionalInt target(RandomGenerator random) {
        return random.nextBoolean()
                ? OptionalInt.empty()
                : OptionalInt.of(1 + random.nextInt(plan.members()));
    }

    /// Returns faults that expose the injected bug.
    static List<Fault> revealingStaleReads() {
        return Collections.nCopies(
                2,
                new Fault(
                        FaultKind.PARTITION,
                        OptionalInt.empty(),
                        0,
                        Duration.ofSeconds(5),
                        Duration.ofSeconds(3),
                        false));
    }
}
