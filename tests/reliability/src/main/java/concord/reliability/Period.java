package concord.reliability;

import concord.reliability.check.Entry;
import concord.reliability.check.Histories;
import concord.reliability.check.IndeterminateWrites;
import concord.reliability.check.Legacy;
import concord.reliability.check.Lifetimes;
import concord.reliability.check.LostWrites;
import concord.reliability.check.Recorded;
import concord.reliability.check.Recording;
import concord.reliability.check.Recording.Mortal;
import concord.reliability.check.Revisions;
import concord.reliability.check.SecondOpinion;
import concord.reliability.check.Stream;
import concord.reliability.check.Streams;
import concord.reliability.check.Tenures;
import concord.reliability.client.Probe;
import concord.reliability.client.Waiting;
import concord.reliability.client.Workload;
import concord.reliability.fault.Fault;
import concord.reliability.fault.Injector;
import concord.reliability.world.Machine;
import concord.reliability.world.World;
import concord.testkit.Findings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator.SplittableGenerator;
import org.jspecify.annotations.Nullable;

/// One round of the test, with its own keys: run clients, inject faults, heal them, and check the
/// history.
final class Period {

    private static final int SHOWN = 3;
    private static final Duration CALM = Duration.ofSeconds(2);
    private static final Duration OPENING = Duration.ofMinutes(2);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final World world;
    private final Plan plan;
    private final Report report;
    private final Probe probe;
    private final String prefix;
    private final SplittableGenerator random;
    private final Recording recording = new Recording();
    private int markers;

    Period(
            World world,
            Plan plan,
            Report report,
            Probe probe,
            int number,
            SplittableGenerator random) {
        this.world = world;
        this.plan = plan;
        this.report = report;
        this.probe = probe;
        this.prefix = "p" + number + "/";
        this.random = random;
    }

    /// Runs the period.
    ///
    /// @return its final state, if that could be read
    Optional<Legacy> run(List<Fault> faults) {
        Optional<Long> from = marker("begin");
        if (from.isEmpty()) {
            report.anomaly("no member accepted a write before the period");
            return Optional.empty();
        }
        Workload workload =
                new Workload(
                        prefix,
                        from.get(),
                        plan.hasEtcd(),
                        world.machines(),
                        recording,
                        report.tally(),
                        random.split());
        Waiting.pass(CALM);
        if (!Waiting.until(workload::isUnderWay, OPENING)) {
            report.anomaly("a client could not write before the faults began");
        }
        inject(faults);
        awaitService();
        long serving = System.nanoTime();
        Waiting.pass(CALM);
        if (!Waiting.until(() -> workload.wereAllGrantedAfter(serving), PATIENCE)) {
            report.anomaly("a lock or an election has no new holder after the faults");
        }
        workload.stopAsking();
        return check(
                workload, from.get(), faults.stream().anyMatch(it -> it.kind().overrunsHistory()));
    }

    private void inject(List<Fault> faults) {
        Injector injector = new Injector(plan.scene(world, probe, report, random.split()));
        Deque<Runnable> ends = new ArrayDeque<>();
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            Optional<Runnable> end = injector.begin(fault);
            if (end.isPresent()) {
                report.fault(fault.kind());
                ends.push(end.get());
            } else {
                report.event("did not take hold: " + fault);
            }
            if (!fault.kind().isPlay()) {
                Waiting.pass(fault.length());
            }
            boolean nextJoins = i + 1 < faults.size() && faults.get(i + 1).joins();
            if (!nextJoins) {
                while (!ends.isEmpty()) {
                    ends.pop().run();
                }
                report.event("healed");
                Waiting.pass(fault.rest());
                raiseTheDead();
            }
        }
    }

    private Optional<Long> marker(String name) {
        List<Long> revisions = new ArrayList<>();
        Waiting.until(
                () -> {
                    for (Machine machine : world.machines()) {
                        String value = prefix + name + ++markers;
                        probe.put(machine, prefix + name, value).ifPresent(revisions::add);
                    }
                    return !revisions.isEmpty();
                },
                PATIENCE);
        return revisions.isEmpty() ? Optional.empty() : Optional.of(revisions.getLast());
    }

    /// Restarts dead members. A member may exit only if it was killed or its disk failed.
    private void raiseTheDead() {
        for (Machine machine : world.machines()) {
            if (machine.endedByItself()) {
                report.anomaly(machine.name() + " exited unexpectedly\n" + machine.lastLines());
            }
            machine.start();
        }
    }

    /// Waits for restarted JVMs to open, then requires all members to serve within seconds.
    private void awaitService() {
        long healed = System.nanoTime();
        raiseTheDead();
        for (Machine machine : world.machines()) {
            if (!probe.opens(machine, OPENING)) {
                report.anomaly(machine.name() + " does not open\n" + machine.lastLines());
            }
        }
        long open = System.nanoTime();
        Duration limit = Duration.ofSeconds(plan.serveWithinSeconds());
        for (Machine machine : world.machines()) {
            Duration left = limit.minusNanos(System.nanoTime() - open);
            if (!Waiting.until(() -> probe.serves(machine), left)) {
                report.anomaly(
                        "%s does not serve %s after all were open%n%s"
                                .formatted(machine.name(), limit, machine.lastLines()));
            }
        }
        Duration took = Duration.ofNanos(System.nanoTime() - open);
        report.recovered(took);
        report.event(
                "all were open after %d ms, and served %d ms later"
                        .formatted((open - healed) / 1_000_000, took.toMillis()));
    }

    private Optional<Legacy> check(Workload workload, long from, boolean mayCompact) {
        awaitDeaths();
        Optional<Long> upTo = marker("end");
        if (upTo.isEmpty()) {
            report.anomaly("no member accepted a write after the period");
        }
        long end = upTo.orElse(0L);
        boolean heard = Waiting.until(() -> workload.heard(end), PATIENCE);
        if (!heard) {
            report.anomaly("a watch did not reach revision " + end);
        }
        List<Stream> streams = workload.stopWatching();
        streams.stream()
                .filter(Stream::isCompacted)
                .map(it -> it.name() + " was told that its next revision is compacted")
                .forEach(mayCompact ? report::event : report::anomaly);
        List<Recorded> calls = recording.calls();
        Optional<Map<String, Entry>> last = readBack();
        int histories = 0;
        if (last.isPresent()) {
            LostWrites.check(calls, last.get()).forEach(report::anomaly);
            Histories.Found found =
                    Histories.check(IndeterminateWrites.known(calls, streams), last.get());
            found.faults().forEach(report::anomaly);
            histories = found.checked();
            List<Mortal> mortals = heard && end > 0 ? recording.mortals() : List.of();
            Streams.check(streams, calls, mortals, last.get(), end).forEach(report::anomaly);
        }
        Revisions.check(calls).forEach(report::anomaly);
        Lifetimes.check(recording, streams).forEach(report::anomaly);
        Tenures.check(recording.tenures()).forEach(report::anomaly);
        Findings second = SecondOpinion.check(calls, streams, from, prefix);
        second.violations().stream().limit(SHOWN).forEach(report::anomaly);
        report.undecided(second.undecided());
        report.tally().scandals().forEach(report::anomaly);
        compareStates();
        report.period(histories);
        report.event(
                "checked %,d calls in %,d histories, and %,d revisions heard"
                        .formatted(calls.size(), histories, streams.getFirst().steps().size()));
        return last.map(it -> new Legacy(prefix, it, recording));
    }

    /// Waits for expired keys to be removed, which must happen once there is a leader.
    private void awaitDeaths() {
        String mortals = prefix + "mortal/";
        Machine any = world.machines().getFirst();
        if (!Waiting.until(
                () -> probe.list(any, mortals).filter(Map::isEmpty).isPresent(), PATIENCE)) {
            report.anomaly(
                    "keys with a TTL of seconds have not expired: " + probe.list(any, mortals));
        }
    }

    /// Reads the final state and checks that all responding members agree.
    private Optional<Map<String, Entry>> readBack() {
        @Nullable Map<String, Entry> first = null;
        String shown = "";
        for (Machine machine : world.machines()) {
            Optional<Map<String, Entry>> entries = probe.list(machine, prefix);
            if (entries.isEmpty()) {
                report.anomaly(machine.name() + " does not answer after the period");
            } else if (first == null) {
                first = entries.get();
                shown = machine.name();
            } else if (!entries.get().equals(first)) {
                report.anomaly(machine.name() + " shows other entries than " + shown);
            }
        }
        if (first == null) {
            report.anomaly("no member answers");
        }
        return Optional.ofNullable(first);
    }

    private void compareStates() {
        int members = world.machines().size();
        if (members == 1) {
            return; // it has nobody to compare with
        }
        Machine any = world.machines().getFirst();
        Optional<Map<String, String>> hashes =
                Waiting.forSome(
                        () -> probe.hashes(any).filter(it -> it.size() == members), PATIENCE);
        if (hashes.isEmpty()) {
            report.anomaly("not all members reported their state hash: " + probe.hashes(any));
            return;
        }
        report.statesCompared();
        if (hashes.get().values().stream().distinct().count() != 1) {
            report.anomaly("states differ: " + hashes.get());
        }
    }
}
