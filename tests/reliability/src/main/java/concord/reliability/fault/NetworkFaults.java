package concord.reliability.fault;

import concord.reliability.world.Machine;
import java.util.ArrayList;
import java.util.List;

/// Network partitions.
final class NetworkFaults {

    private final Scene scene;

    NetworkFaults(Scene scene) {
        this.scene = scene;
    }

    Runnable partition(Machine target, int variant) {
        int members = scene.world().machines().size();
        List<Integer> minority = new ArrayList<>(List.of(target.number()));
        if (members >= 5 && variant % 2 == 0) {
            minority.add(scene.next(target).number());
        }
        scene.journal().event("partition of " + minority);
        List<Runnable> mends = new ArrayList<>();
        for (int inside : minority) {
            for (Machine machine : scene.world().machines()) {
                int outside = machine.number();
                if (!minority.contains(outside)) {
                    mends.add(cut(inside, outside));
                    mends.add(cut(outside, inside));
                }
            }
        }
        return () -> mends.forEach(Runnable::run);
    }

    Runnable oneWay(Machine target, int variant) {
        boolean mute = variant % 2 == 0;
        scene.journal().event(target.name() + (mute ? " cannot send" : " cannot receive"));
        List<Runnable> mends = new ArrayList<>();
        for (Machine machine : scene.world().machines()) {
            if (machine != target) {
                mends.add(
                        mute
                                ? cut(target.number(), machine.number())
                                : cut(machine.number(), target.number()));
            }
        }
        return () -> mends.forEach(Runnable::run);
    }

    private Runnable cut(int from, int to) {
        scene.world().network().cut(from, to);
        return () -> scene.world().network().mend(from, to);
    }
}
