package concord.reliability.fault;

import com.fasterxml.jackson.databind.JsonNode;
import concord.reliability.client.Connection;
import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// Changes the members, each change amid another fault. Every scenario ends with the members that
/// it began with, and all of them must then be healthy.
final class MemberChanges {

    private static final List<FaultKind> MEANWHILE =
            List.of(
                    FaultKind.KILL,
                    FaultKind.PAUSE,
                    FaultKind.PARTITION,
                    FaultKind.ONEWAY,
                    FaultKind.DISK,
                    FaultKind.ALL_KILL,
                    FaultKind.TRANSFER);

    /// The most by which a change and its fault begin apart; about as long as a change takes.
    private static final int APART_MILLIS = 400;

    private static final int LENGTH_TO_MILLIS = 4_000;
    private static final int MOST_MEMBERS = 7;

    private final Scene scene;
    private final Machine target;
    private final Machine spare;
    private final Roster roster;

    MemberChanges(Scene scene, Machine target) {
        this.scene = scene;
        this.target = target;
        this.spare = scene.world().spare();
        this.roster = scene.rosterFor(target);
    }

    /// Adds the spare machine and removes it again.
    Optional<Runnable> grow() {
        if (size() == MOST_MEMBERS) {
            return Optional.empty();
        }
        roster.startEmpty(spare);
        amidFault(() -> roster.add(spare));
        amidFault(() -> roster.remove(spare));
        return finish("after a member was added and removed");
    }

    /// Removes a live or dead member, empties its disk, and adds it again.
    Optional<Runnable> rebuild(int variant) {
        maybeLose(variant);
        if (amidFault(() -> roster.remove(target))) {
            roster.startEmpty(target);
            amidFault(() -> roster.add(target));
        }
        return finish("after " + target.name() + " was rebuilt");
    }

    /// Replaces a live or dead member with the spare machine, and the reverse.
    Optional<Runnable> replace(int variant) {
        roster.startEmpty(spare);
        maybeLose(variant);
        if (amidFault(() -> roster.replace(target, spare))) {
            roster.startEmpty(target);
            amidFault(() -> roster.replace(spare, target));
        }
        return finish("after " + target.name() + " was replaced");
    }

    /// Kills as many members as the cluster tolerates, and asks to remove a live one. That would
    /// cost the majority, so it must be refused, and the others must go on serving.
    Optional<Runnable> removeLive() {
        if (size() % 2 == 0) {
            return Optional.empty(); // a majority of the remaining members would be left
        }
        List<Machine> live = new ArrayList<>(scene.world().machines());
        live.removeAll(List.of(target, roster.through()));
        List<Machine> dead = List.copyOf(live.subList(0, size() / 2));
        live.removeAll(dead);
        live.addAll(List.of(target, roster.through()));
        dead.forEach(Machine::kill);
        requireService(live, "with a minority down");

        JsonNode answer = scene.probe().remove(roster.through(), target);
        String what = "the removal of %s with %d down".formatted(target.name(), dead.size());
        if (Connection.isOk(answer)) {
            scene.journal().anomaly(what + " was accepted");
        } else {
            scene.journal().event(what + ": " + answer.path("message").asText("no answer"));
        }
        boolean serving = requireService(live, "after " + what);
        dead.forEach(Machine::start);
        if (!serving) {
            return Optional.of(() -> roster.rebuild(target));
        }
        scene.journal().memberChange("refused");
        return finish("after " + what);
    }

    private boolean requireService(List<Machine> machines, String when) {
        for (Machine machine : machines) {
            if (!Waiting.until(() -> scene.probe().serves(machine), scene.patience())) {
                scene.journal().anomaly(machine.name() + " does not serve " + when);
                return false;
            }
        }
        return true;
    }

    private int size() {
        return scene.world().machines().size();
    }

    private void maybeLose(int variant) {
        if (variant % 2 == 0 && size() > 2) {
            target.kill();
            scene.journal().event(target.name() + " is lost");
        }
    }

    /// Makes a change while a random fault begins, just before or during it, and is healed.
    private boolean amidFault(BooleanSupplier change) {
        RandomGenerator random = scene.random();
        int lead = random.nextInt(-APART_MILLIS, APART_MILLIS);
        Fault fault =
                new Fault(
                        MEANWHILE.get(random.nextInt(MEANWHILE.size())),
                        random.nextBoolean()
                                ? OptionalInt.empty()
                                : OptionalInt.of(1 + random.nextInt(size())),
                        random.nextInt(1 << 16),
                        Duration.ofMillis(random.nextInt(APART_MILLIS, LENGTH_TO_MILLIS)),
                        Duration.ZERO,
                        true);
        var done =
                CompletableFuture.supplyAsync(
                        () -> {
                            Waiting.pass(Duration.ofMillis(-lead));
                            return change.getAsBoolean();
                        },
                        Thread::startVirtualThread);
        Waiting.pass(Duration.ofMillis(lead));
        new Injector(scene)
                .begin(fault)
                .ifPresent(heal -> {
                    scene.journal().fault(fault.kind());
                    Waiting.pass(fault.length());
                    heal.run();
                });
        return done.join();
    }

    private Optional<Runnable> finish(String when) {
        spare.kill();
        scene.requireAllHealthy(when);
        return Optional.of(() -> {});
    }
}
