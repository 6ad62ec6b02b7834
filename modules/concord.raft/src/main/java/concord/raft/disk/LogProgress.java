package concord.raft.disk;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/// Log state that Ratis loses on restart: whether any entries were committed, and how far the log
/// is synced.
public final class LogProgress implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    private final RaftServer server;
    private final RaftGroupId id;
    private final boolean hadCommits;
    private final SyncedIndex synced;

    /// @param group the directory of the group, before it starts
    public LogProgress(RaftServer server, RaftGroupId id, Path group) throws IOException {
        this.server = server;
        this.id = id;
        this.hadCommits = StoredMembership.hasApplied(group);
        this.synced = new SyncedIndex(group);
    }

    private RaftLog log() throws IOException {
        return server.getDivision(id).getRaftLog();
    }

    /// Restores Ratis' knowledge of commits before this member stands for election.
    ///
    /// A candidate with committed entries ignores votes from members with an empty log, since they
    /// may have lost those entries. After a restart Ratis knows of commits only if there is a
    /// snapshot. An applied configuration proves that the first entry is committed.
    public void restoreCommitIndex() {
        if (!hadCommits) {
            return;
        }
        // This is the follower's thread, which has just been interrupted.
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

    /// Records how far the log is synced. Called periodically by one thread.
    public void recordSyncedIndex() {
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
