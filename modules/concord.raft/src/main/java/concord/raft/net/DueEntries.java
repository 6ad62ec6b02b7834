package concord.raft.net;

/// Decides when entries are due at a voter (ADR 25). Used by one thread.
///
/// A caller on a follower waits for that follower's own sync. If it and the leader are a majority,
/// a third voter cannot make the write faster. In a stream of such entries, that voter gets them in
/// batches, and no later than a [notice][CommitNotices] would have told it of their commit.
final class DueEntries {

    private long last = -1;
    private long releasedNanos;

    DueEntries(long now) {
        releasedNanos = now - CommitNotices.STREAM_NANOS;
    }

    /// The last entry that is due.
    long last() {
        return last;
    }

    /// Makes the entries up to an index due, unless they may wait.
    ///
    /// @param isNeeded whether a caller could be waiting for this voter
    /// @return how long they may wait, or 0 if they are due
    long offer(long index, boolean isNeeded, long now) {
        long left = CommitNotices.STREAM_NANOS - (now - releasedNanos);
        if (left > 0 && !isNeeded) {
            return left;
        }
        last = index;
        releasedNanos = now;
        return 0;
    }
}
