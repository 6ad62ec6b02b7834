package concord.reliability.fault;

import concord.reliability.world.Machine;
import java.util.List;
import java.util.Optional;

/// Restarts a member at a new address, with `cluster.members` updated either on all members, which
/// restart too, or only on that one. All members must then serve.
final class NewAddress {

    private final Scene scene;

    NewAddress(Scene scene) {
        this.scene = scene;
    }

    Optional<Runnable> run(Machine target, int variant) {
        List<Machine> corrected = variant % 2 == 0 ? scene.world().machines() : List.of(target);
        move(target, corrected);
        scene.journal()
                .event(
                        "%s has moved to %s, and %s were started with it"
                                .formatted(
                                        target.name(),
                                        scene.world().network().raftAddress(target.number()),
                                        corrected.stream().map(Machine::name).toList()));
        boolean healthy = scene.requireAllHealthy("after " + target.name() + " has moved");
        return Optional.of(() -> {
            if (!healthy) {
                scene.world().machines().forEach(Machine::kill);
                scene.world().network().moveBack(target.number());
                scene.world().machines().forEach(Machine::start);
            }
        });
    }

    private void move(Machine target, List<Machine> corrected) {
        corrected.forEach(Machine::kill);
        scene.world().network().move(target.number());
        corrected.forEach(Machine::start);
    }
}
