package concord.simulation.world;

import concord.simulation.disk.Disk;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What is wrong with a machine's disk. [Probes] checks that its member does not act on it.
sealed interface WrongDisk {

    /// It is that of a removed member, whose name another has taken.
    ///
    /// @param committed the cluster's commit index when it returned
    record Predecessor(long committed) implements WrongDisk {}

    /// It is a copy from the past.
    ///
    /// @param committed the cluster's commit index when it returned
    /// @param witnesses the disks of the members that have met the original since
    /// @param isBesideWitness whether one of them runs while it starts
    record Copy(long committed, Set<Disk> witnesses, boolean isBesideWitness)
            implements WrongDisk {}

    /// One of its files is damaged, which may be harmless.
    ///
    /// @param synced the last entry that it had synced
    /// @param intact the disk as it was, if the cluster cannot do without it
    record Damaged(long synced, @Nullable Disk intact) implements WrongDisk {}

    /// Its files were deleted while the member runs.
    ///
    /// @param at the time
    record Wiped(long at) implements WrongDisk {}
}
