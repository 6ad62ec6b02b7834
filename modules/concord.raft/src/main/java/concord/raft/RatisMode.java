package concord.raft;

import concord.core.spi.Engine.EngineStatus;
import concord.raft.apply.LogClock;
import concord.raft.commit.Router;
import concord.raft.read.ReadBarrier;
import concord.raft.server.RaftMember;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.server.RaftConfiguration;

/// The part of [ClusterMode] that follows a Ratis server through its elections.
abstract class RatisMode implements RaftMode, ReadBarrier.Raft {

    private final LogClock clock;
    private final Object leadership = new Object();
    private volatile boolean leading;
    private volatile long lastReplayed = Long.MAX_VALUE;
    private final ReentrantLock closing = new ReentrantLock();
    private boolean isClosed;

    /// @param clock log time, which the leader drives
    RatisMode(LogClock clock) {
        this.clock = clock;
    }

    abstract RaftMember raft();

    abstract Router router();

    @Override
    public final boolean isLeading() {
        return leading;
    }

    @Override
    public OptionalLong leads() {
        return leading ? raft().leads() : OptionalLong.empty();
    }

    @Override
    public final long committedIndex() {
        return raft().committedIndex();
    }

    @Override
    public final OptionalLong termAt(long index) {
        return raft().termAt(index);
    }

    /// The member acts as leader once it knows the log time.
    @Override
    public final void elected() {
        if (raft().leads().isPresent()) {
            var unused = learnTime().thenRun(() -> leading(true));
        }
    }

    @Override
    public final void deposed() {
        leading(false);
    }

    /// Completes, within a short timeout, when this member can provide the log time.
    abstract CompletableFuture<Void> learnTime();

    private void leading(boolean begins) {
        synchronized (leadership) {
            // Leadership may have been lost before this notification.
            OptionalLong term = begins ? raft().leads() : OptionalLong.empty();
            term.ifPresent(clock::lead);
            leading = term.isPresent();
        }
        router().update();
    }

    /// The member may have been elected before [#raft] knew its group, and that notification is not
    /// repeated.
    @Override
    public final void started() {
        lastReplayed = raft().lastLogIndex();
        elected();
    }

    @Override
    public final boolean isReplayed(long index) {
        return index <= lastReplayed;
    }

    @Override
    public final long lastLogIndex() {
        return raft().lastLogIndex();
    }

    @Override
    public final void changed() {
        router().update();
    }

    @Override
    public void membersChanged(RaftConfiguration configuration) {
        changed();
    }

    @Override
    public final void beginSession(long known) {
        router().beginSession(known);
    }

    @Override
    public final long term() {
        return raft().term();
    }

    @Override
    public final void purgeLog(long index) {
        raft().purgeLog(index);
    }

    @Override
    public final EngineStatus status(Optional<String> problem) {
        return raft().status(noLeaderReason().or(() -> problem));
    }

    abstract void end();

    @Override
    public final void close() {
        closing.lock();
        try {
            if (!isClosed) {
                isClosed = true;
                end();
            }
        } finally {
            closing.unlock();
        }
    }
}
