package concord.reliability.autopilot;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;

import concord.reliability.client.Probe;
import concord.reliability.client.Targets;
import concord.reliability.client.Waiting;
import concord.reliability.fault.Journal;
import concord.reliability.world.Machine;
import concord.reliability.world.Setup;
import concord.reliability.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Starts and stops instances as Kubernetes does, and never tells the cluster about it. Each
/// instance has a new machine, which is usually removed when the process ends. Thread-safe.
public final class Fleet {

    /// Ends a run that cannot go on. The anomaly has been recorded.
    public static final class Stuck extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /// An instance that has ended after SIGTERM.
    ///
    /// @param hasLeft false if it gave up leaving the cluster
    public record Stop(String name, Duration took, boolean hasLeft) {}

    /// The default of `cluster.voters`.
    public static final int VOTERS = 3;

    private static final int STARTS_AT_ONCE = 2;
    private static final Duration GRACE = Duration.ofSeconds(30);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int KILLED = 128 + 9;

    private final World world;
    private final Journal journal;
    private final Probe probe = new Probe(List.of());

    /// All instances that have a machine, oldest first.
    private final List<Machine> existing = new CopyOnWriteArrayList<>();

    /// Those that have had no signal.
    private final List<Machine> staying = new CopyOnWriteArrayList<>();

    /// Those of them that have been ready.
    private final List<Machine> ready = new CopyOnWriteArrayList<>();

    /// Machines that outlive their process.
    private final List<Machine> kept = new CopyOnWriteArrayList<>();

    private final Map<Machine, Long> signalledNanos = new ConcurrentHashMap<>();
    private final List<Machine> successors = new ArrayList<>();
    private final List<Stop> stops = new ArrayList<>();

    /// The number of instances that a stop must leave.
    private int floor;

    private volatile boolean isStuck;

    public Fleet(World world, Journal journal) {
        this.world = world;
        this.journal = journal;
    }

    /// The instances that are ready and have had no signal, at any time.
    public Targets targets() {
        return new Targets(ready, true);
    }

    /// The number of instances that have had no signal.
    public synchronized int size() {
        return staying.size();
    }

    List<Machine> existing() {
        return List.copyOf(existing);
    }

    /// The number of SIGTERMs so far.
    int signals() {
        return signalledNanos.size();
    }

    /// Starts the first instances, which form the cluster.
    public void found() {
        launch(VOTERS);
        awaitRest();
    }

    /// Starts instances, a few at a time, and waits until all are ready.
    public void start(int count) {
        for (int left = count; left > 0; left -= STARTS_AT_ONCE) {
            launch(Math.min(left, STARTS_AT_ONCE));
            require(this::areAllReady, "an instance does not get ready");
        }
    }

    private synchronized boolean areAllReady() {
        return ready.size() == staying.size();
    }

    private synchronized void launch(int count) {
        for (int i = 0; i < count; i++) {
            launchOne();
        }
    }

    /// Starts an instance with further options, and does not wait.
    synchronized Machine launchOne(String... options) {
        Machine machine = world.add();
        Setup setup = machine.usual();
        for (String option : options) {
            setup = setup.with(option);
        }
        machine.restart(setup);
        enlist(machine, " starts", "instances started");
        return machine;
    }

    /// Sends SIGKILL or SIGTERM, and keeps the machine for [#restart].
    synchronized void endWithDisk(Machine machine, boolean kills) {
        kept.add(machine);
        if (kills) {
            staying.remove(machine);
            journal.event("kill of " + machine.name());
            kill(machine);
        } else {
            terminate(List.of(machine));
        }
    }

    synchronized void restart(Machine machine) {
        kept.remove(machine);
        signalledNanos.remove(machine);
        machine.start();
        enlist(machine, " returns with its disk", "instances returned");
    }

    private void enlist(Machine machine, String event, String change) {
        existing.add(machine);
        staying.add(machine);
        journal.event(machine.name() + event);
        journal.memberChange(change);
        Thread.ofPlatform().daemon().start(() -> attend(machine));
    }

    /// Follows an instance from its start to its end.
    private void attend(Machine machine) {
        Waiting.until(() -> !machine.isRunning() || isReady(machine), Duration.ofDays(1));
        synchronized (this) {
            if (staying.contains(machine) && machine.isRunning()) {
                ready.add(machine);
                journal.event(machine.name() + " is ready");
            }
        }
        int code = machine.exit().join();
        long end = System.nanoTime();
        if (machine.endedByItself()) {
            journal.anomaly(machine.name() + " exited unexpectedly\n" + machine.lastLines());
            isStuck = true;
            return;
        }
        Long signalled = signalledNanos.get(machine);
        if (signalled != null && code != KILLED) {
            stopped(machine, code, Duration.ofNanos(end - signalled));
        }
        if (!kept.contains(machine)) {
            world.remove(machine);
        }
        existing.remove(machine);
    }

    private boolean isReady(Machine machine) {
        return probe.status(machine).path("ready").asBoolean();
    }

    private synchronized void stopped(Machine machine, int code, Duration took) {
        boolean hasLeft =
                machine.output().stream().noneMatch(it -> it.contains("without having left"));
        stops.add(new Stop(machine.name(), took, hasLeft));
        journal.memberChange(hasLeft ? "instances stopped" : "stopped without leaving");
        journal.event(
                "%s has stopped after %d ms%s"
                        .formatted(
                                machine.name(),
                                took.toMillis(),
                                hasLeft ? "" : ", without leaving"));
        if (code != 0) {
            journal.anomaly(
                    "%s stopped with code %d%n%s"
                            .formatted(machine.name(), code, machine.lastLines()));
        }
    }

    /// Returns and clears the stops that have ended.
    public synchronized List<Stop> takeStops() {
        List<Stop> all = List.copyOf(stops);
        stops.clear();
        return all;
    }

    /// Sends SIGTERM to the oldest instances at once, as soon as a fault allows it.
    public void stop(int count) {
        require(
                () -> count == 0 || tryToStop(count),
                "a fault does not end, or a successor does not get ready");
    }

    private synchronized boolean tryToStop(int count) {
        // The successor of a killed instance may still be starting.
        if (!areAllReady() || staying.size() - count < floor) {
            return false;
        }
        terminate(List.copyOf(staying).subList(0, count));
        return true;
    }

    synchronized void terminate(List<Machine> machines) {
        staying.removeAll(machines);
        ready.removeAll(machines);
        journal.event("SIGTERM to " + names(machines));
        for (Machine machine : machines) {
            signalledNanos.put(machine, System.nanoTime());
            machine.terminate();
            var _ =
                    machine.exit()
                            .orTimeout(GRACE.toSeconds(), TimeUnit.SECONDS)
                            .exceptionally(_ -> overdue(machine));
        }
    }

    private int overdue(Machine machine) {
        journal.anomaly(
                "%s has not stopped after %d s%n%s"
                        .formatted(machine.name(), GRACE.toSeconds(), machine.lastLines()));
        machine.kill();
        return KILLED;
    }

    /// Waits until all instances that had a signal have ended.
    void awaitExits() {
        require(this::haveAllExited, "an instance does not end");
    }

    private synchronized boolean haveAllExited() {
        return existing.size() == staying.size();
    }

    /// Sends SIGKILL. An instance that was meant to stay gets a successor.
    synchronized void kill(Machine machine) {
        ready.remove(machine);
        machine.kill();
        if (staying.remove(machine)) {
            launch(1);
            successors.add(staying.getLast());
        }
    }

    /// Whether the successors of all killed instances are ready, or have had a signal themselves.
    synchronized boolean areSuccessorsReady() {
        successors.removeIf(it -> ready.contains(it) || !staying.contains(it));
        return successors.isEmpty();
    }

    /// Keeps enough instances for all votes until [#release], if that many are ready.
    synchronized boolean reserve() {
        floor = ready.size() >= VOTERS ? VOTERS : 0;
        return floor > 0;
    }

    /// Keeps all instances until [#release], unless one is already stopping.
    synchronized boolean reserveAll() {
        if (haveAllExited()) {
            floor = Integer.MAX_VALUE;
        }
        return floor == Integer.MAX_VALUE;
    }

    synchronized void release() {
        floor = 0;
    }

    /// The leader's view of the members, if there is a leader.
    Optional<Members> members() {
        return ready.stream().reduce((_, newer) -> newer).flatMap(this::members);
    }

    Optional<Members> members(Machine through) {
        return probe.roles(through)
                .map(roles ->
                        new Members(
                                roles.entrySet().stream()
                                        .collect(
                                                toMap(
                                                        it -> it.getKey().split("\\.", -1)[0],
                                                        Map.Entry::getValue))));
    }

    /// Waits until exactly the live instances are members, enough of them vote, and all serve.
    public void awaitRest() {
        require(
                () ->
                        areAllReady()
                                && haveAllExited()
                                && members().filter(it -> it.areExactly(staying)).isPresent()
                                && ready.stream().allMatch(it -> probe.serves(it) && isReady(it)),
                "the cluster does not come to rest");
    }

    /// Waits for a condition.
    ///
    /// @throws Stuck if it does not come true, or another wait has failed
    void require(BooleanSupplier condition, String otherwise) {
        if (!Waiting.until(() -> isStuck || condition.getAsBoolean(), PATIENCE) && !isStuck) {
            throw fail(otherwise);
        }
        if (isStuck) {
            throw new Stuck();
        }
    }

    /// Records an anomaly with the status of every instance, and ends all waits.
    Stuck fail(String what) {
        isStuck = true;
        journal.anomaly(
                existing.stream()
                        .map(this::describe)
                        .collect(joining("\n", what + ": " + members() + "\n", "")));
        return new Stuck();
    }

    private String describe(Machine machine) {
        return "    "
                + machine.name()
                + " "
                + (probe.isOpen(machine) ? probe.status(machine) : machine.lastLines());
    }

    static String names(List<Machine> machines) {
        return machines.stream().map(Machine::name).collect(joining(", "));
    }
}
