package concord.simulation.world;

import concord.core.facade.AccessFacade;
import concord.core.request.ProtocolRequest;
import concord.core.request.Seat;
import concord.core.request.Seating;
import concord.simulation.Dice;
import java.util.List;
import java.util.Optional;

/// Changes the cluster as people and orchestrators do, without waiting for calm.
final class Operator {

    private enum Action {
        ADD,
        REMOVE,
        REPLACE,
        REBUILD,
        RESTART,
        MOVE,
        TRANSFER
    }

    private final World world;
    private final Dice dice;

    Operator(World world) {
        this.world = world;
        this.dice = world.dice;
    }

    void run() {
        List<Action> actions = dice.mix(List.of(Action.values()));
        int gapMillis = dice.oneOf(1_500, 3_000, 8_000);
        for (World.sleep(dice.below(gapMillis));
                World.now() < World.FAULTS_END;
                World.sleep(dice.below(gapMillis))) {
            if ((world.hasFormed() || world.kind == World.Kind.SEATS) && !world.nemesis.rests()) {
                boolean isAlone = world.era.configurations.members().size() < 2;
                act(
                        isAlone && !dice.oneIn(4) ? Action.ADD : dice.oneOf(actions),
                        world.nemesis.victim());
            }
        }
    }

    private void act(Action action, Host host) {
        switch (action) {
            case ADD -> newcomer().ifPresent(this::add);
            case REMOVE -> remove(host);
            case REPLACE -> newcomer().ifPresent(next -> replace(host, next));
            case REBUILD -> rebuild(host);
            case RESTART ->
                    stop(
                            host,
                            () ->
                                    host.downUntil =
                                            World.now() + dice.oneOf(0, 500, 3_000) * World.MILLI);
            case MOVE ->
                    stop(
                            host,
                            () -> {
                                if (host.knowsItself) {
                                    host.move();
                                }
                            });
            case TRANSFER -> {
                String id = dice.oneOf(world.hosts).id;
                world.call("transfer to " + id, it -> it.cluster().transfer(id));
            }
        }
    }

    /// A machine that waits to be added, or else a new one.
    private Optional<Host> newcomer() {
        List<String> members = world.era.configurations.members();
        return dice.anyOf(
                        world.hosts.stream()
                                .filter(it ->
                                        world.kind != World.Kind.AUTOPILOT
                                                && !members.contains(it.id)
                                                && (world.hasFormed() || !it.isFounder)))
                .map(this::emptied)
                .or(() ->
                        world.hosts.size() < World.MOST_HOSTS
                                ? Optional.of(world.addHost())
                                : Optional.empty());
    }

    /// The manual asks for an empty directory before a removed member is added again.
    private Host emptied(Host host) {
        if ((host.isFounder || world.era.configurations.hasHad(host.id))
                && host.hasJoined()
                && world.canSpare(host)) {
            host.replaceDisk();
        }
        return host;
    }

    private void add(Host next) {
        switch (world.kind) {
            case BY_HAND ->
                    world.call("add " + next, it -> it.cluster().add(next.name, next.address()));
            case SEATS -> {
                Seat seat =
                        new Seat(1L + dice.below(1_000_000), "", next.address(), !dice.oneIn(4));
                world.call(
                        "reserve " + seat,
                        it -> {
                            AccessFacade access = (AccessFacade) it.access();
                            access.handler()
                                    .handle(
                                            new ProtocolRequest.ChangeSeat(
                                                    Seating.Change.RESERVE, seat),
                                            access.context());
                        });
            }
            case AUTOPILOT -> {}
        }
    }

    private void remove(Host host) {
        if (world.kind == World.Kind.AUTOPILOT && !dice.oneIn(6)) {
            stop(
                    host,
                    () -> {
                        if (world.canSpare(host)) {
                            host.retire();
                        }
                    });
        } else {
            String id = host.id;
            world.call("remove " + id, it -> it.cluster().remove(id));
        }
    }

    private void rebuild(Host host) {
        remove(host);
        World.sleep(dice.oneOf(300, 1_000));
        if (world.hosts.contains(host) && !host.isMember() && World.now() < World.FAULTS_END) {
            add(emptied(host));
            if (dice.oneIn(2)) {
                World.sleep(dice.oneOf(1_500, 3_000));
                world.wrongDisks.putBackPredecessor();
            }
        }
    }

    private void replace(Host host, Host next) {
        if (world.kind == World.Kind.BY_HAND) {
            world.call(
                    "replace " + host + " by " + next,
                    it -> it.cluster().replace(host.name, next.name, next.address()));
        } else {
            add(next);
            remove(host);
        }
    }

    private void stop(Host host, Runnable then) {
        host.running()
                .ifPresent(it -> {
                    world.timeline.note("SIGTERM to " + host);
                    world.nemesis.disturbs(World.now());
                    it.stop(then);
                });
    }
}
