package concord.reliability.fault;

import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.Optional;

/// Transfers leadership to a dead member. The leader may refuse or try, but writes must continue.
final class DeadSuccessor {

    private static final int MAJORITY_WITHOUT_ONE = 3;

    /// A leader accepts no writes during a transfer, so it must give up quickly.
    private static final Duration LONGEST_TRY = Duration.ofSeconds(6);

    private final Scene scene;

    DeadSuccessor(Scene scene) {
        this.scene = scene;
    }

    Optional<Runnable> run(Machine target) {
        // A member that is still restarting would leave the leader without a majority.
        if (!scene.requireAllHealthy("before a transfer to a dead member")) {
            return Optional.empty();
        }
        Optional<Machine> leader = scene.probe().leader();
        if (leader.isEmpty() || scene.world().machines().size() < MAJORITY_WITHOUT_ONE) {
            return Optional.empty();
        }
        Machine successor = target.equals(leader.get()) ? scene.next(target) : target;
        successor.kill();
        long start = System.nanoTime();
        Thread handing =
                Thread.startVirtualThread(() -> scene.probe().handOver(leader.get(), successor));
        int written = 0;
        // Early writes could arrive before the transfer starts.
        Waiting.pass(Duration.ofSeconds(1));
        while (handing.isAlive()) {
            boolean done = scene.probe().put(leader.get(), "faults/meanwhile", "1").isPresent();
            written += done && handing.isAlive() ? 1 : 0;
        }
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        String what =
                "%s was told to hand over to %s, which is dead, and tried for %d ms"
                        .formatted(leader.get().name(), successor.name(), took.toMillis());
        if (written == 0 && took.compareTo(LONGEST_TRY) > 0) {
            scene.journal().anomaly(what + ": nothing was written meanwhile");
        } else {
            scene.journal().event(what);
        }
        return Optional.of(successor::start);
    }
}
