package concord.reliability.autopilot;

import concord.reliability.client.Connection;
import concord.reliability.client.Probe;
import concord.reliability.client.Waiting;
import concord.reliability.fault.Journal;
import concord.reliability.world.Machine;
import concord.reliability.world.Network;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// The rounds that bring their own faults. Each ends with as many instances as it began with.
public final class Mishaps {

    private static final String SMALL_KEYS = "mishaps/small/";

    /// Leaves the former configurations in the log.
    private static final String RARE_SNAPSHOTS = "--snapshot-log-bytes=64MiB";

    private static final int VALUE_BYTES = 1 << 18;
    private static final int KILOBYTES_PER_SECOND = 2_000;
    private static final int QUEUE_MILLIS = 100;

    /// The bytes that arrive before each hold grow by about this much: more than one append.
    private static final int STRIDE_BYTES = 1_500_000;

    private static final int HOLDS = 5;

    /// Long enough for an election.
    private static final Duration HOLD = Duration.ofSeconds(7);

    /// Several times the age at which a sync is overdue.
    private static final Duration NOTICING = Duration.ofSeconds(30);

    private final Network network;
    private final Fleet fleet;
    private final Journal journal;
    private final RandomGenerator random;
    private final Probe probe = new Probe(List.of());

    /// A key that was written after the last instance was dropped.
    private String mark = "";

    public Mishaps(Network network, Fleet fleet, Journal journal, RandomGenerator random) {
        this.network = network;
        this.fleet = fleet;
        this.journal = journal;
        this.random = random;
    }

    void dropAndReturn() {
        fleet.start(1); // only a learner lets a dead voter be dropped
        boolean holdsFirst = random.nextBoolean();
        for (boolean holds : List.of(holdsFirst, !holdsFirst)) {
            fleet.awaitRest();
            write(random.nextInt(2, 8));
            List<String> roles = List.of(Members.LEADER, Members.FOLLOWER, Members.LEARNER);
            Machine victim = having(roles.get(random.nextInt(roles.size())));
            drop(victim, random.nextBoolean());
            write(random.nextInt(6));
            if (holds) {
                returnOverHeldLink(victim);
            } else {
                returnOverSlowLinks(victim);
            }
        }
        fleet.awaitRest();
        fleet.stop(1);
    }

    void shrinkAndReturn() {
        int size = fleet.size();
        Machine sole = fleet.launchOne(RARE_SNAPSHOTS);
        fleet.stop(size);
        fleet.awaitRest();
        write(random.nextInt(5, 8));
        for (int i = 0; i < size; i++) {
            fleet.launchOne(RARE_SNAPSHOTS);
            fleet.awaitRest();
        }
        drop(sole, true); // a clean stop would write a snapshot
        returnOverHeldLink(sole);
        fleet.awaitRest();
        fleet.stop(1);
    }

    private void drop(Machine victim, boolean kills) {
        fleet.endWithDisk(victim, kills);
        fleet.awaitRest();
        mark = "mishaps/mark" + random.nextLong();
        fleet.require(() -> probe.put(any(), mark, "set").isPresent(), "no write succeeds");
    }

    private void returnOverSlowLinks(Machine machine) {
        List<Machine> others = fleet.existing();
        others.forEach(it -> network.slow(it.number(), KILOBYTES_PER_SECOND, QUEUE_MILLIS));
        fleet.restart(machine);
        fleet.require(() -> reads(machine), machine.name() + " does not catch up over slow links");
        others.forEach(it -> network.unthrottle(it.number()));
        journal.note("returns over slow links");
    }

    /// Interrupts the catch-up at several points, and gives the instance time to act on each.
    private void returnOverHeldLink(Machine machine) {
        int number = machine.number();
        int stride = random.nextInt(STRIDE_BYTES, 2 * STRIDE_BYTES);
        network.holdAfter(number, stride);
        fleet.restart(machine);
        for (int hold = 1; hold <= HOLDS; hold++) {
            fleet.require(
                    () -> network.isHeld(number) || reads(machine),
                    machine.name() + " does not catch up");
            if (!network.isHeld(number)) {
                break;
            }
            journal.event("the link to " + machine.name() + " is held");
            journal.note("holds during a return");
            Waiting.until(() -> reads(machine), HOLD);
            network.holdAfter(number, stride * (hold + 1));
        }
        network.release(number);
        journal.note("returns over a link with a quota");
    }

    /// Whether an instance answers a strong read.
    ///
    /// @throws Fleet.Stuck if the answer is stale
    private boolean reads(Machine machine) {
        Optional<String> value = probe.get(machine, mark);
        if (value.isPresent() && !value.get().equals("set")) {
            throw fleet.fail("two leaders: a strong read at " + machine.name() + " is stale");
        }
        return value.isPresent();
    }

    void abortJoins() {
        for (int i = 0; i < 100; i++) { // they take longer to apply than to store
            probe.fill(any(), SMALL_KEYS + i + "/", 500, 8);
        }
        abortJoin("knows the cluster", it -> Files.exists(it.data().resolve("cluster")));
        abortJoin("is a member", it -> fleet.members().filter(all -> all.has(it)).isPresent());
        abortJoin(
                "votes or is open",
                it -> probe.isOpen(it) || fleet.members().filter(all -> all.votes(it)).isPresent());
        fleet.require(() -> probe.clear(any(), SMALL_KEYS), "keys cannot be deleted");
    }

    private void abortJoin(String moment, Predicate<Machine> hasCome) {
        Machine newcomer = fleet.launchOne();
        fleet.require(() -> hasCome.test(newcomer), newcomer.name() + " does not join");
        journal.event(newcomer.name() + " " + moment);
        fleet.terminate(List.of(newcomer));
        journal.note("stops during a join");
        fleet.awaitRest();
    }

    void hangDisks() {
        boolean leaderFirst = random.nextBoolean();
        hangDisk(leaderFirst ? Members.LEADER : Members.FOLLOWER);
        fleet.start(1);
        fleet.awaitRest();
        hangDisk(leaderFirst ? Members.FOLLOWER : Members.LEADER);
        fleet.stop(1);
    }

    private void hangDisk(String role) {
        Machine victim = having(role);
        List<Machine> others = fleet.existing().stream().filter(it -> !it.equals(victim)).toList();
        String what = "the disk of %s (%s) hangs".formatted(victim.name(), role);
        journal.event(what);
        journal.note("hung disks at a " + role);
        victim.hangDisk(true);
        expect(
                () -> !probe.status(victim).path("ready").asBoolean(true),
                what + ", but it does not say that it is not ready");
        expect(
                () -> others.stream().allMatch(probe::serves),
                what + ", and the others do not serve");
        if (others.size() >= Fleet.VOTERS) {
            expect(
                    () ->
                            fleet.members(others.getFirst())
                                    .filter(it -> !it.votes(victim))
                                    .isPresent(),
                    what + ", but no learner takes its vote");
        }
        victim.hangDisk(false);
        journal.event("the disk works again");
        fleet.awaitRest();
    }

    private void expect(BooleanSupplier condition, String otherwise) {
        if (!Waiting.until(condition, NOTICING)) {
            journal.anomaly(otherwise);
        }
    }

    private Machine having(String role) {
        return Waiting.forValue(
                        () ->
                                fleet.members()
                                        .flatMap(all ->
                                                fleet.existing().stream()
                                                        .filter(it -> all.role(it).equals(role))
                                                        .findFirst()),
                        NOTICING)
                .orElseThrow(() -> fleet.fail("there is no " + role));
    }

    private void write(int megabytes) {
        for (int bytes = 0; bytes < megabytes << 20; bytes += VALUE_BYTES) {
            fleet.require(
                    () ->
                            Connection.isOk(
                                    probe.fill(any(), "mishaps/large", VALUE_BYTES, NOTICING)),
                    "a large value cannot be written");
        }
    }

    private Machine any() {
        return fleet.targets().all().getFirst();
    }
}
