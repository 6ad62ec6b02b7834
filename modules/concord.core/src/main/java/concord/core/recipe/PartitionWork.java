package concord.core.recipe;

/// The work of one [Partition]. It runs on a thread of its own, and should return once
/// [Partition#isHeld] is false. It is interrupted 250 ms later if the partition is to move, and at
/// once if it is lost. The interrupt is repeated until it has returned.
///
/// If it returns earlier, the instance keeps the partition. If it throws, that is logged, and it
/// runs again after a second. After three failures in a row, the instance gives the partition up.
///
/// @since 0.8.0
@FunctionalInterface
public interface PartitionWork {

    /// Does the work.
    ///
    /// @throws InterruptedException if it stops because it was interrupted
    void run(Partition partition) throws InterruptedException;
}
