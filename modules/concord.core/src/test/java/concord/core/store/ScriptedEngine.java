package concord.core.store;

import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Role;
import concord.core.engine.Engine;
import concord.core.engine.Proposal;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingDeque;
import org.jspecify.annotations.Nullable;

/// An engine that a test controls: it answers nothing by itself.
final class ScriptedEngine implements Engine {

    /// The accepted proposals.
    final LinkedBlockingDeque<Proposal> proposals = new LinkedBlockingDeque<>();

    /// How long the last caller would have waited for room.
    volatile long patienceNanos = -1;

    /// The consistency of the last read.
    volatile @Nullable Consistency level;

    /// The future that every read barrier returns.
    volatile CompletableFuture<Void> barrier = CompletableFuture.completedFuture(null);

    /// The barriers that readers have got.
    final Queue<CompletableFuture<Void>> handedOut = new ConcurrentLinkedQueue<>();

    /// Thrown by every proposal, if set.
    volatile @Nullable ConcordException refusal;

    boolean takesBack;
    Optional<String> problem = Optional.empty();

    @Override
    public void propose(Proposal proposal, long patience) {
        patienceNanos = patience;
        ConcordException why = refusal;
        if (why != null) {
            throw why;
        }
        proposals.add(proposal);
    }

    @Override
    public boolean withdraw(Proposal proposal) {
        return takesBack;
    }

    @Override
    public CompletableFuture<Void> barrier(Consistency asked) {
        level = asked;
        CompletableFuture<Void> own = barrier.isDone() ? barrier : barrier.copy();
        handedOut.add(own);
        return own;
    }

    @Override
    public long timeMillis() {
        return 0;
    }

    @Override
    public EngineStatus status() {
        return new EngineStatus(Role.LEADER, Optional.empty(), 1, 0, 0, problem);
    }

    @Override
    public Cluster cluster() {
        throw new AssertionError("the store asks for no members");
    }

    @Override
    public void close() {}
}
