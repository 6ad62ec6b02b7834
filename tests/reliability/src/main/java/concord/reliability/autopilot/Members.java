package concord.reliability.autopilot;

import concord.reliability.world.Machine;
import java.util.List;
import java.util.Map;

/// The leader's view of the members. During a change it has the voters of both halves.
///
/// @param roles the role of each member, by the name of its machine
record Members(Map<String, String> roles) {

    static final String LEADER = "leader";
    static final String FOLLOWER = "follower";
    static final String LEARNER = "learner";

    String role(Machine machine) {
        return roles.getOrDefault(machine.name(), "non-member");
    }

    long voters() {
        return roles.values().stream().filter(role -> !role.equals(LEARNER)).count();
    }

    boolean votes(Machine machine) {
        return has(machine) && !role(machine).equals(LEARNER);
    }

    boolean has(Machine machine) {
        return roles.containsKey(machine.name());
    }

    /// Whether these are all members, and the right number of them vote.
    boolean areExactly(List<Machine> machines) {
        return roles.size() == machines.size()
                && machines.stream().allMatch(this::has)
                && voters() == Math.min(Fleet.VOTERS, machines.size());
    }
}
