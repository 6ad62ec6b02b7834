package concord.raft;

import concord.core.spi.Event;
import concord.core.spi.Origin;
import concord.raft.apply.LogListener;
import concord.raft.commit.Batch;
import concord.raft.heap.StartupHeapCheck;
import concord.raft.server.RatisConfiguration;
import java.util.Optional;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/// Passes what happens in the log on to the parts of the engine.
final class LogEvents implements LogListener {

    private final EngineParts parts;
    private final StartupHeapCheck startupHeap = new StartupHeapCheck();
    private volatile boolean started;

    LogEvents(EngineParts parts) {
        this.parts = parts;
    }

    /// Checks a last time that the data fits into the heap.
    void replayed() {
        startupHeap.require(1);
        started = true;
    }

    @Override
    public @Nullable Batch find(Origin origin) {
        return parts.committer.find(origin);
    }

    @Override
    public void onApplied(Batch batch) {
        parts.committer.completion().applied(batch);
        parts.observer.on(
                new Event.Committed(batch.proposals().size(), batch.waited(System.nanoTime())));
    }

    @Override
    public void onTimed(long index, int commands, long nanos) {
        if (!started) {
            long last = parts.mode().lastLogIndex();
            startupHeap.require(index < last ? (double) index / last : 1);
        }
        parts.observer.on(new Event.Applied(index, commands, nanos));
    }

    /// A local entry that was not admitted is either a duplicate or will be resent in order. There
    /// are two exceptions: a session below an earlier one, caused by a clock that went back, and
    /// one that was forgotten after its first entry, while a thousand other members came and went.
    @Override
    public void onNotAdmitted(Origin origin, Optional<Origin> last) {
        if (parts.committer.find(origin) == null) {
            return;
        }
        if (last.isPresent() && last.get().session() > origin.session()) {
            parts.mode().beginSession(last.get().session());
        } else if (last.isEmpty()
                && parts.committer.find(new Origin(parts.node, origin.session(), 1)) == null) {
            parts.mode().beginSession(origin.session());
        }
    }

    @Override
    public void onAdvanced(long index) {
        parts.applied.advance(index);
        parts.wakeMaintenance();
    }

    @Override
    public void onCheck(long index) {
        if (!parts.mode().isReplayed(index)) { // hashing each replayed check would slow the start
            parts.check.at(index);
        }
    }

    @Override
    public void onReplaced(long index) {
        parts.machine.last(parts.node).ifPresent(parts.committer.completion()::overtaken);
    }

    @Override
    public void onLeaderReady() {
        parts.mode().elected();
    }

    @Override
    public void onNotLeader() {
        parts.mode().deposed();
    }

    @Override
    public void onLeaderChanged(String leader) {
        parts.observer.on(new Event.LeaderChanged(parts.node, leader, parts.mode().term()));
        parts.mode().changed();
    }

    @Override
    public void onMembersChanged(RaftConfiguration configuration) {
        parts.mode().membersChanged(configuration);
    }

    @Override
    public void onFailed(String reason, Throwable cause) {
        parts.failStop.fail(reason, cause);
    }

    @Override
    public long entryMaxBytes() {
        return RatisConfiguration.entryMaxBytes(parts.common.now().valueMaxBytes());
    }
}
