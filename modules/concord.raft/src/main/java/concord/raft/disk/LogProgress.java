package concord.raft.disk;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageDirectory;

/// Log state that Ratis loses on restart: which entries were committed, and how far the log is
/// synced.
public final class LogProgress implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    private final RaftServer server;
    private final RaftGroupId id;
    private final boolean hadCommits;
    private final SyncedIndex synced;
    private final CommitNote committed;

    /// Ratis' synced index may stand for replaced entries until this index is committed.
    private long truncatedAt = RaftLog.INVALID_LOG_INDEX;

    /// @param group the directory of the group, before it starts
    public LogProgress(RaftServer server, RaftGroupId id, Path group) throws IOException {
        this.server = server;
        this.id = id;
        this.hadCommits = StoredMembership.hasApplied(group);
        this.committed = new CommitNote(group);
        this.synced = new SyncedIndex(group);
        if (Segments.in(group.resolve(RaftStorageDirectory.CURRENT_DIR_NAME)).all().isEmpty()) {
            synced.limit(RaftLog.INVALID_LOG_INDEX);
        }
    }

    public RaftLog log() throws IOException {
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

    /// Records an applied entry as committed.
    public void recordCommit(TermIndex applied) {
        try {
            committed.raise(applied);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot record the commit index", e);
        }
    }

    /// Has Ratis apply the entries that were recorded as committed, without a leader. An entry with
    /// the same term and index has the same ones before it (Raft paper, §5.3).
    ///
    /// @return the commit index afterwards
    public long recommit() throws IOException {
        TermIndex entry = committed.get();
        RaftLog log = log();
        if (entry.getIndex() > log.getLastCommittedIndex()
                && entry.equals(log.getTermIndex(entry.getIndex()))) {
            log.updateCommitIndex(entry.getIndex(), entry.getTerm(), false);
        }
        return log.getLastCommittedIndex();
    }

    /// The number of entries that are not known to be committed.
    public long unconfirmed() {
        try {
            return log().getNextIndex() - 1 - log().getLastCommittedIndex();
        } catch (IOException | IllegalStateException e) {
            return 0; // the member is starting or closing
        }
    }

    /// Records how far the log is synced. Called periodically by one thread.
    public synchronized void recordSyncedIndex() {
        try {
            if (log().getLastCommittedIndex() >= truncatedAt) {
                synced.note(log().getFlushIndex());
            }
        } catch (IOException | IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "the member is starting or closing", e);
        }
    }

    /// Records that the entries from an index on are about to be replaced by unsynced ones.
    public synchronized void recordTruncation(long index) {
        truncatedAt = index;
        try {
            synced.limit(index - 1);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot lower the synced index", e);
        }
    }

    @Override
    public void close() throws IOException {
        synced.close();
    }
}
