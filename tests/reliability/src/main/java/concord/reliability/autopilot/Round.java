package concord.reliability.autopilot;

import concord.reliability.client.Waiting;
import java.time.Duration;
import java.util.Locale;

/// The ways in which a platform changes the instances.
public enum Round {
    /// Replaces all, by stopping one and then starting one.
    ROLLING,
    /// Replaces all, by starting one and then stopping one. It does not wait for the exit.
    SURGE,
    /// Starts as many as there are, and then stops all old ones at once.
    BLUE_GREEN,
    /// Starts more.
    GROW,
    /// Stops the oldest at once.
    SHRINK,
    /// Ends an instance, and starts it with its disk after it was dropped.
    RETURN,
    /// Goes down to one voter and back. That voter is then dropped, and returns with its disk.
    SOLE_VOTER,
    /// Stops new instances at several moments of their join.
    ABORTED_JOIN,
    /// Blocks the syncs of the leader, and those of a follower.
    HUNG_DISK;

    /// Lets the next fault get ready, so that it can begin together with a step.
    private static final Duration BREATH = Duration.ofMillis(600);

    /// Whether it is one of the [Mishaps], which no other fault accompanies.
    public boolean isMishap() {
        return compareTo(RETURN) >= 0;
    }

    /// Carries out the round.
    ///
    /// @param size the number of instances afterwards
    /// @param isCalm whether it has no faults
    public void run(Fleet fleet, Mishaps mishaps, int size, boolean isCalm) {
        Waiting.pass(BREATH);
        switch (this) {
            case ROLLING -> {
                for (int i = 0; i < size; i++) {
                    fleet.stop(1);
                    fleet.awaitExits();
                    fleet.start(1);
                    Waiting.pass(BREATH);
                }
            }
            case SURGE -> {
                for (int i = 0; i < size; i++) {
                    fleet.start(1);
                    fleet.stop(1);
                }
            }
            case BLUE_GREEN -> {
                fleet.start(size);
                fleet.stop(size);
            }
            case RETURN -> mishaps.dropAndReturn();
            case SOLE_VOTER -> mishaps.shrinkAndReturn();
            case ABORTED_JOIN -> mishaps.abortJoins();
            case HUNG_DISK -> mishaps.hangDisks();
            case GROW -> fleet.start(size - fleet.size());
            case SHRINK -> {
                if (!isCalm) { // a fault can accompany only this part
                    fleet.stop(fleet.size() - Math.max(size, Fleet.VOTERS));
                }
                fleet.stop(fleet.size() - size);
            }
        }
    }

    /// Returns the name used on the command line and in reports.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
