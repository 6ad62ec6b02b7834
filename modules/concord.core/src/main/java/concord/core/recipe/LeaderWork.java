package concord.core.recipe;

/// Work that only a leader may do. Its thread is interrupted at once if the leadership is lost, and
/// 250 ms after the leader has begun to resign. The interrupt is repeated until it has returned.
///
/// @since 0.2.0
@FunctionalInterface
public interface LeaderWork {

    /// Does the work.
    ///
    /// @param token the fencing token of the leadership
    /// @throws InterruptedException if it stops because it was interrupted
    void run(long token) throws InterruptedException;
}
