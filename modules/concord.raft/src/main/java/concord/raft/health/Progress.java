package concord.raft.health;

/// A reading of one kind of work.
///
/// @param done a number that changes whenever a piece of the work is finished
/// @param isPending whether another piece is waiting or in progress
public record Progress(long done, boolean isPending) {

    /// The reading of work that follows the log, and has yet to reach the index `due`.
    public static Progress towards(long due, long done) {
        return new Progress(done, done < due);
    }
}
