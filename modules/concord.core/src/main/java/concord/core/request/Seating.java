package concord.core.request;

import java.util.List;

/// Implemented by an engine that can expect members before they run.
public interface Seating {

    /// A change of one seat.
    enum Change {
        /// Adds a vacant seat.
        RESERVE,
        /// Removes a vacant seat.
        CANCEL,
        /// Expects its member at another address.
        MOVE,
        /// Gives a vote to a learner that has caught up.
        PROMOTE
    }

    /// All members and vacant seats, as far as this member knows them. Needs no leader.
    List<Seat> seats();

    /// Has the leader make a change, and waits until it is committed.
    void change(Change change, Seat seat);
}
