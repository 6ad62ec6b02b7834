package concord.reliability;

import concord.reliability.application.Laps;
import concord.reliability.check.FinalState;
import concord.reliability.client.Probe;
import concord.reliability.client.Targets;
import concord.reliability.client.Waiting;
import concord.reliability.fault.Fault;
import concord.reliability.fault.FirstMember;
import concord.reliability.fault.Scene;
import concord.reliability.world.Machine;
import concord.reliability.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import picocli.CommandLine.ParameterException;

/// Runs a cluster under faults and reports.
public final class Main {

    private static final Duration LONGEST_PERIOD = Duration.ofSeconds(30);
    private static final Duration FIRST_START = Duration.ofMinutes(3);

    private Main() {}

    /// Runs the test and exits.
    ///
    /// @param arguments see `--help`
    public static void main(String[] arguments) {
        Path root = Path.of(System.getProperty("reliability.root", ".")).toAbsolutePath();
        if (List.of(arguments).contains("--help")) {
            IO.print(Plan.usage());
            return;
        }
        Plan plan;
        try {
            plan = Plan.parse(root, arguments);
        } catch (ParameterException e) {
            IO.print(e.getMessage() + "\n" + Plan.usage());
            System.exit(2);
            return;
        }
        System.exit(run(root, plan) ? 0 : 1);
    }

    private static boolean run(Path root, Plan plan) {
        IO.println("seed " + plan.seed() + ": " + plan);
        Report report = new Report();
        try (World world = World.make(config(root, plan))) {
            if (plan.rebuildsFirstMember()) {
                rebuildFirstMember(world, plan, report);
            }
            if (plan.autopilot().isPresent()) {
                new Life(world, plan, plan.autopilot().get(), report).run();
            } else if (plan.applications().isPresent()) {
                if (open(world, report)) {
                    Probe probe = new Probe(world.machines());
                    Laps.run(
                            plan.scene(world, probe, report, new SplittableRandom(plan.seed())),
                            plan.applications().get(),
                            Duration.ofSeconds(plan.seconds()));
                }
            } else if (open(world, report)) {
                if (plan.members() == 1 && plan.sabotage() == Sabotage.NONE) {
                    VisibleIsDurable.check(world, report, new SplittableRandom(plan.seed()));
                }
                periods(world, plan, report);
            }
            world.failedAssertions().forEach(report::anomaly);
        }
        report.printSummary(plan);
        return report.isClean();
    }

    private static World.Config config(Path root, Plan plan) {
        Path here = root.resolve("tests/reliability");

        List<String> settings =
                new ArrayList<>(
                        plan.autopilot()
                                .map(Life::settings)
                                .or(() -> plan.applications().map(_ -> Laps.SETTINGS))
                                .orElse(
                                        List.of(
                                                "--limits-operation-timeout=2s",
                                                "--snapshot-log-bytes=1MiB")));
        settings.add("--agent-broken=" + plan.sabotage());
        return new World.Config(
                plan.members(),
                plan.autopilot().isPresent(),
                plan.image(),
                plan.hasEtcd(),
                here.resolve("target/agent/concord-reliability-agent.jar"),
                here.resolve("src/main/c/faults.c"),
                plan.directory(),
                List.copyOf(settings));
    }

    private static void rebuildFirstMember(World world, Plan plan, Report report) {
        Probe probe = new Probe(world.machines());
        Scene scene = plan.scene(world, probe, report, new SplittableRandom(plan.seed()));
        new FirstMember(scene).run();
    }

    private static boolean open(World world, Report report) {
        Probe probe = new Probe(world.machines());
        world.machines().forEach(Machine::start);
        for (Machine machine : world.machines()) {
            if (!Waiting.until(() -> probe.serves(machine), FIRST_START)) {
                report.anomaly(machine.name() + " did not start\n" + machine.lastLines());
                return false;
            }
            if (!machine.isUnderControl()) {
                report.anomaly(
                        "faults.c does not intercept the clock or the syncs of " + machine.name());
                return false;
            }
            if (!probe.asserts(machine)) {
                report.anomaly("assertions are off in " + machine.name());
                return false;
            }
        }
        report.event("all members serve");
        return true;
    }

    private static void periods(World world, Plan plan, Report report) {
        SplittableRandom random = new SplittableRandom(plan.seed());
        Probe probe = new Probe(world.machines());
        Targets targets = new Targets(world.machines(), false);
        Schedule schedule = new Schedule(plan);
        List<FinalState> states = new ArrayList<>();
        Duration all = Duration.ofSeconds(plan.seconds());
        Duration period = all.compareTo(LONGEST_PERIOD) < 0 ? all : LONGEST_PERIOD;
        long end = System.nanoTime() + all.toNanos();
        for (int number = 1; System.nanoTime() < end; number++) {
            List<Fault> faults =
                    plan.sabotage() == Sabotage.NONE
                            ? schedule.next(period, random.split())
                            : Schedule.revealingStaleReads();
            report.event("period " + number + ": " + faults);
            new Period(targets, plan, report, probe, number, random.split())
                    .run(
                            () ->
                                    new Faults(world, plan, report, probe)
                                            .run(faults, random.split()),
                            faults.stream().anyMatch(it -> it.kind().overrunsHistory()))
                    .ifPresent(states::add);
            world.failedAssertions().forEach(report::anomaly);
            if (plan.sabotage() != Sabotage.NONE && !report.isClean()) {
                return;
            }
        }
        Period.readAgain(states, targets, probe, report);
    }
}
