package concord.simulation.world;

import concord.core.ConcordException;
import concord.core.Value;
import concord.core.WriteOutcome;
import concord.simulation.RareState;
import concord.simulation.disk.Disk;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Checks that one faulty host never stops the others, that leadership does not flap, and that a
/// member is ready only while it can serve. A sound cluster gets one lasting fault, while all its
/// voters write large values.
final class FaultyHost {
    /// What a lock with a TTL of 10 s outlasts.
    private static final int PAUSE_MILLIS = 6_000;

    /// Well below the election timeout. The time for packets and syncs is added.
    private static final int PAUSE_AFTER_KILL_MILLIS = 100;

    /// The watchdog's limit, and the probe that tells the others.
    private static final int READY_MILLIS = 12_000;

    private static final int FAULT_MILLIS = 13_000;
    private static final int STEP_MILLIS = 250;

    private final World world;
    private final List<Host> voters;

    /// When the last write of each voter was acknowledged.
    private final Map<Host, Long> written = new HashMap<>();

    /// The longest time between two of them.
    private final Map<Host, Long> pauses = new HashMap<>();

    FaultyHost(World world) {
        this.world = world;
        this.voters = world.fork.readyVoters();
    }

    void run() {
        if (voters.size() < 3 || voters.size() < world.era.configurations.members().size()) {
            return;
        }
        world.fork.begin(); // the other checks expect no fault now
        voters.forEach(it -> it.running().ifPresent(at -> at.spawn(() -> keepWriting(at))));
        World.sleep(3_000);
        List<Host> leaders = world.open().filter(Instance::leads).map(it -> it.host).toList();
        if (leaders.size() != 1 || written.size() < voters.size() || !areSettled()) {
            return;
        }
        pauses.clear();
        Host leader = leaders.getFirst();
        switch (world.dice.below(8)) {
            case 0, 1 -> kill(leader);
            case 2 -> strikeAll();
            case 3 -> strike(world.dice.oneOf(voters));
            default -> strike(leader);
        }
    }

    private boolean areSettled() {
        return world.fork.readyVoters().equals(voters)
                && World.now() - world.troubleEnd() > 2_000 * World.MILLI;
    }

    private void keepWriting(Instance at) {
        byte[] large = new byte[4096];
        world.dice.random().nextBytes(large);
        while (at.member().isPresent()) {
            try {
                at.member()
                        .orElseThrow()
                        .store()
                        .timeout(Duration.ofMillis(FAULT_MILLIS))
                        .put("large", Value.raw(large));
                wrote(at.host);
            } catch (ConcordException e) {
                world.timeline.note("no write: " + e.getMessage());
                if (isOvertaken(e)) {
                    wrote(at.host);
                }
            }
            World.sleep(STEP_MILLIS);
        }
    }

    /// Whether the write has come back within a snapshot, and so without its result. A seed may
    /// shrink the chunks of a snapshot until they pass a link that loses large frames.
    private static boolean isOvertaken(ConcordException failure) {
        return failure instanceof ConcordException.Unavailable
                && failure.outcome() == WriteOutcome.UNKNOWN;
    }

    private void wrote(Host host) {
        pauses.merge(host, waited(host), Math::max);
        written.put(host, World.now());
    }

    private long waited(Host host) {
        return (World.now() - written.getOrDefault(host, World.now())) / World.MILLI;
    }

    private void kill(Host leader) {
        long term = term();
        world.timeline.note("THE LEADER " + leader + " IS KILLED");
        leader.kill();
        World.sleep(2_000);
        requireOthersServed(leader, STEP_MILLIS + PAUSE_AFTER_KILL_MILLIS + workMillis());
        require(term() == term + 1, "the death of the leader has cost more than one term");
        world.timeline.reach(RareState.DEAD_LEADER_REPLACED_AT_ONCE);
    }

    /// What the packets and syncs of a succession may take. One slow sync counts twice: the
    /// successor waits for the last append of each voter, and asks at intervals that double.
    private long workMillis() {
        return world.writeTime
                .multipliedBy(10)
                .plusNanos(2 * Disk.SLOWEST_SYNC * world.syncNanos)
                .toMillis();
    }

    private void strike(Host faulty) {
        long term = term();
        boolean leads = faulty.running().filter(Instance::leads).isPresent();
        world.dice.oneOf(List.of(LinkFault.values())).inject(world, faulty, Long.MAX_VALUE);
        World.sleep(FAULT_MILLIS);
        requireOthersServed(faulty, PAUSE_MILLIS);
        requireHonest(faulty);
        require(term() <= term + (leads ? 2 : 0), "one faulty host makes leadership flap");
        if (leads) {
            world.timeline.reach(RareState.USELESS_LEADER_REPLACED);
        }
    }

    /// The fault would follow the leadership from member to member.
    private void strikeAll() {
        long term = term();
        LinkFault fault = world.dice.oneOf(List.of(LinkFault.values()));
        voters.forEach(it -> fault.inject(world, it, Long.MAX_VALUE));
        World.sleep(FAULT_MILLIS);
        voters.forEach(this::requireHonest);
        require(term() <= term + 1, "a fault of all hosts makes leadership flap");
    }

    private void requireOthersServed(Host faulty, long limitMillis) {
        for (Host host : voters) {
            long pause = Math.max(pauses.getOrDefault(host, 0L), waited(host));
            require(
                    host.equals(faulty) || pause <= limitMillis,
                    "the fault of %s has stopped the writes of %s for %d ms"
                            .formatted(faulty, host, pause));
        }
    }

    private void requireHonest(Host host) {
        boolean isReady =
                host.running()
                        .flatMap(Instance::member)
                        .filter(it -> it.status().ready())
                        .isPresent();
        require(!isReady || waited(host) < READY_MILLIS, host + " is ready, but cannot write");
    }

    private long term() {
        return voters.stream()
                .flatMap(it -> it.running().flatMap(Instance::server).stream())
                .mapToLong(it -> it.getInfo().getCurrentTerm())
                .max()
                .orElse(0);
    }

    private void require(boolean holds, String failure) {
        if (!holds) {
            world.timeline.failInAnyHistory(failure);
        }
    }
}
