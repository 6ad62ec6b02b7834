package concord.simulation;

import java.util.Locale;

/// The states that a long run must reach. If it misses one, the faults have become too tame.
public enum RareState {
    ELECTION_IN_JOINT_CONFIGURATION,
    LEADER_IN_JOINT_CONFIGURATION,
    LOG_TRUNCATED,
    CONFIGURATION_TRUNCATED,
    SNAPSHOT_INSTALLED,
    TORN_TAIL_REPAIRED,
    DROPPED_MEMBER_RETURNED,
    SHRUNK_TO_ONE_VOTER,
    SEVEN_MEMBERS,
    STOPPED_WHILE_OPENING,
    PARTIAL_LOG_DISCARDED,
    STALLED_LEADER_HANDED_OVER,
    STOPPED_BY_FULL_DISK,
    ADDRESS_CHANGED,
    SEAT_TAKEN,
    LOCK_LOST,
    SERVED_WITHOUT_A_MACHINE,
    PREDECESSOR_RETURNED,
    COPY_RETURNED,
    COPY_RETURNED_BESIDE_A_WITNESS,
    DAMAGE_REFUSED,
    STOPPED_WITHOUT_FILES,
    DIRECTORY_SET_ASIDE,
    RECOVERY_BESIDE_A_MEMBER,
    RECOVERED,
    RESTORED;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
