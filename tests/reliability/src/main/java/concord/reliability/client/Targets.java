package concord.reliability.client;

import concord.reliability.world.Machine;
import java.util.List;
import java.util.random.RandomGenerator;

/// The members that clients may call.
public final class Targets {

    private final List<Machine> machines;
    private final boolean comeAndGo;

    /// @param machines a thread-safe list that is never empty
    /// @param comeAndGo whether that list changes
    public Targets(List<Machine> machines, boolean comeAndGo) {
        this.machines = machines;
        this.comeAndGo = comeAndGo;
    }

    /// Returns the current members.
    public List<Machine> all() {
        return List.copyOf(machines);
    }

    Machine any(RandomGenerator random) {
        List<Machine> all = all();
        return all.get(random.nextInt(all.size()));
    }

    boolean comeAndGo() {
        return comeAndGo;
    }
}
