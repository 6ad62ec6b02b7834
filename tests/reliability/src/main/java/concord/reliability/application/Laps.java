package concord.reliability.application;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import concord.reliability.application.Progress.Stall;
import concord.reliability.client.Probe;
import concord.reliability.client.Waiting;
import concord.reliability.fault.Journal;
import concord.reliability.fault.Scene;
import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/// Takes applications through one fault after the other, and judges their [Progress]. Each *lap*
/// has new applications, one for each [Way], which start at the same member and meet every fault.
public final class Laps {

    /// The settings of the members. All timeouts have their defaults. Snapshots are frequent, so
    /// that a killed member does not replay the whole run beside the applications.
    public static final List<String> SETTINGS =
            List.of(
                    "--snapshot-log-bytes=16MiB",
                    "--http-host=0.0.0.0",
                    "--metrics-host=0.0.0.0",
                    "--metrics-port=" + Machine.METRICS_PORT);

    /// For cold JVMs, and for stalled work to recover once its fault has ended.
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final Duration BUSY_FEED = Duration.ofMillis(250);
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    private final Scene scene;
    private final Probe probe;
    private final Journal journal;
    private final RandomGenerator random;
    private final List<Machine> members;
    private final Service service;
    private final Outages outages;
    private final Stalls byWork = new Stalls();
    private final Stalls byFault = new Stalls();
    private final Stalls overall = new Stalls();

    /// The member through which the feeds write.
    private volatile Machine healthy;

    private Laps(Scene scene, Service service) {
        this.scene = scene;
        this.probe = scene.probe();
        this.journal = scene.journal();
        this.random = scene.random();
        this.members = scene.world().machines();
        this.service = service;
        this.outages = new Outages(scene.world(), journal);
        this.healthy = members.getFirst();
    }

    /// Runs one whole lap with the faults in their order, and shuffled ones until the time is up.
    public static void run(Scene scene, List<Outage> faults, Duration time) {
        long end = System.nanoTime() + time.toNanos();
        RandomGenerator choices = new SplittableRandom(scene.random().nextLong());
        try (Service service = new Service(scene.world().machines(), choices)) {
            new Laps(scene, service).run(new ArrayList<>(faults), end);
        }
    }

    private void run(List<Outage> faults, long end) {
        if (faults.contains(Outage.FORGET_IDLE)) {
            writeToIdleCluster();
        }
        for (int lap = 1; lap == 1 || System.nanoTime() < end; lap++) {
            lap(lap, faults, end);
            Collections.shuffle(faults, random);
        }
        IO.print(byWork.format("longest stall by work, ms"));
        IO.print(byFault.format("longest stall by fault, ms"));
        IO.print(overall.format("longest stall, ms"));
    }

    /// Applications keep most connections between members busy, so this comes before them.
    private void writeToIdleCluster() {
        Machine follower = other(probe.leader().orElse(healthy));
        Runnable heal = outages.start(Outage.FORGET_IDLE, follower);
        Waiting.pass(Times.IDLE);
        var answer = probe.fill(follower, "after-a-rest", 1, DEFAULT_TIMEOUT);
        heal.run();
        if (answer.has("revision")) {
            journal.note("writes to an idle cluster");
        } else {
            journal.anomaly("forget-idle, a write to an idle cluster has failed: " + answer);
        }
    }

    private void lap(int number, List<Outage> faults, long end) {
        List<Machine> order = new ArrayList<>(members);
        Collections.shuffle(order, random);
        journal.event("lap " + number + ": the applications start at " + order.getFirst().name());
        String prefix = "lap" + number + "/";
        try (Feed busy = new Feed(prefix + "busy/", BUSY_FEED, probe, () -> healthy);
                Feed quiet = new Feed(prefix + "quiet/", Times.IDLE, probe, () -> healthy)) {
            Shared shared = new Shared(prefix, busy, quiet, journal);
            List<Application> applications =
                    Arrays.stream(Way.values())
                            .map(way -> new Application(way, way.endpoints(order), shared))
                            .toList();
            // A cold client may time out and move on, and the first fault would then miss it.
            Runnable admitEverywhere = outages.admitOnlyAt(order.getFirst());
            service.select(List.of(order.getFirst()));
            applications.forEach(Application::start);
            awaitSteps(shared.progress, PATIENCE);
            var _ = shared.progress.take(); // Only stalls during faults are judged.
            admitEverywhere.run();
            service.select(members);
            for (Outage outage : faults) {
                if (number == 1 || System.nanoTime() < end) {
                    suffer(outage, shared);
                }
            }
            applications.forEach(Application::stop);
        }
    }

    private void suffer(Outage outage, Shared shared) {
        shared.begin(outage);
        Machine victim = outage.hasVictim() ? aim() : healthy;
        String role = probe.leader().equals(Optional.of(victim)) ? "leader" : "follower";
        journal.event(outage + (outage.hasVictim() ? " of the " + role + " " + victim.name() : ""));
        journal.note("fault " + outage + (outage.hasVictim() ? " of a " + role : ""));
        Runnable heal = outages.start(outage, victim);
        Waiting.pass(outage.length());
        // The end of the fault must not rescue a step that would have been late.
        awaitSteps(shared.progress, Progress.LIMIT);
        heal.run();
        journal.event(outage + " has ended");
        scene.requireAllHealthy("after " + outage);
        awaitSteps(shared.progress, PATIENCE);
        judge(outage, shared);
    }

    /// Returns the member that the applications use, after making it the leader or a follower.
    private Machine aim() {
        Machine victim = outages.busiest();
        healthy = other(victim);
        Machine leader = random.nextBoolean() ? victim : healthy;
        Waiting.until(() -> probe.transfer(leader), scene.patience());
        return victim;
    }

    private Machine other(Machine member) {
        return members.get((members.indexOf(member) + members.size() - 1) % members.size());
    }

    private static void awaitSteps(Progress progress, Duration patience) {
        long now = System.nanoTime();
        Waiting.until(() -> progress.isPast(now, patience), patience);
    }

    private void judge(Outage outage, Shared shared) {
        List<Stall> stalls = shared.progress.take();
        for (Stall stall : stalls) {
            byWork.add(stall.work(), stall);
            byFault.add(outage.toString(), stall);
            overall.add("all", stall);
        }
        for (Way way : Way.values()) {
            List<Stall> own =
                    stalls.stream()
                            .filter(it -> it.way() == way)
                            .sorted(comparing(Stall::longest).reversed())
                            .toList();
            journal.event("  longest stall by " + way + ", " + own.getFirst());
            report(
                    shared,
                    way + ": no progress within " + Progress.LIMIT.toSeconds() + " s",
                    own.stream().filter(Stall::isViolation).toList());
            if (!outage.hasVictim()) {
                report(
                        shared,
                        way + ": an acquire has thrown",
                        own.stream()
                                .filter(it ->
                                        it.failures() > 0 && Grants.ACQUIRING.contains(it.work()))
                                .toList());
            }
        }
    }

    private static void report(Shared shared, String what, List<Stall> stalls) {
        if (!stalls.isEmpty()) {
            shared.anomaly(what + stalls.stream().map(it -> "\n    " + it).collect(joining()));
        }
    }
}
