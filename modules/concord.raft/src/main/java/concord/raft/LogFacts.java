package concord.raft;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/// What a member knows of its log and Ratis forgets when it ends: that entries were committed, and
/// how far the log is synced.
final class LogFacts implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    private final RaftServer server;
    private final RaftGroupId id;
    private final boolean hadCommits;
    private final SyncedIndex synced;

    /// @param group the directory of the group, before it starts
    LogFacts(RaftServer server, RaftGroupId id, Path group) throws IOException {
        this.server = server;
        this.id = id;
        this.hadCommits = Founders.hasApplied(group);
        this.synced = new SyncedIndex(group);
    }

    private RaftLog log() throws IOException {
        return server.getDivision(id).getRaftLog();
    }

    /// Tells Ratis of commits, before this member stands for election.
    ///
    /// A candidate that has committed entries counts no vote of a member with an empty log: that
    /// one may have lost them. Ratis does not know after a start that there were any, unless there
    /// is a snapshot. Where a configuration was applied, the first entry is committed.
    void tellCommits() {
        if (!hadCommits) {
            return;
        }
        // The thread is that of the follower, which has just been told to end.
        boolean wasInterrupted = Thread.interrupted();
        try {
            log().updateCommitIndex(RaftLog.LEAST_VALID_LOG_INDEX, 0, false);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the member is being closed", e);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Notes how far the log is synced. Called now and then by one thread.
    void noteSynced() {
        try {
            synced.note(log().getFlushIndex());
        } catch (IOException | IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "the member is starting or closing", e);
        }
    }

    @Override
    public void close() throws IOException {
        synced.close();
    }
}
