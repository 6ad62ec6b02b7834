package concord.raft;

import concord.raft.bootstrap.Participant;
import concord.raft.disk.DurableState;
import concord.raft.disk.LogEnd;
import concord.raft.server.RaftMember;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// How far a cluster member's log is synced and committed, which Ratis forgets at a restart.
final class ClusterLog {

    private final EngineParts parts;
    private final RaftMember raft;
    private final Participant participant;
    private final AtomicLong appliedConfiguration = new AtomicLong(-1);
    private volatile LogEnd endAtStart = LogEnd.NONE;

    ClusterLog(EngineParts parts, RaftMember raft, Participant participant) {
        this.parts = parts;
        this.raft = raft;
        this.participant = participant;
    }

    /// Records where the files ended before Ratis started.
    void startsAt(LogEnd end) {
        endAtStart = end;
    }

    void configurationApplied(long index) {
        appliedConfiguration.accumulateAndGet(index, Math::max);
    }

    /// The last synced index and the current term. The index is read first, because entries are
    /// replaced only after the term has risen.
    LogEnd end() {
        long synced = parts.logMachine.progress().map(it -> it.synced().index()).orElse(-1L);
        return new LogEnd(
                Math.max(synced, endAtStart.index()), Math.max(raft.term(), endAtStart.term()));
    }

    /// The last entry that is known to be committed.
    long committed() {
        return Math.max(
                raft.committedIndex(),
                Math.max(parts.identity.index(), appliedConfiguration.get()));
    }

    /// See [RaftMode#promises].
    Optional<DurableState> promises() throws IOException {
        return Optional.of(
                        parts.logMachine
                                .progress()
                                .orElseThrow()
                                .promises(appliedConfiguration.get()))
                .filter(it -> it.index() >= 0 && !participant.precedesJoin(it.index()));
    }
}
