package concord.raft.members;

import concord.core.ConcordException;
import concord.raft.message.ClusterId;
import concord.raft.message.Handshake;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import concord.raft.read.AppliedIndex;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.apache.ratis.server.RaftConfiguration;

/// Looks for evidence that this member was removed: in its newest applied configuration, or by
/// asking the others, which no longer contact it.
public final class RemovalEvidence {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    private final ClusterView view;
    private final Removal removal;
    private final AppliedIndex applied;
    private final Links links;
    private final Duration timeout;

    /// @param timeout the timeout for a member's reply
    public RemovalEvidence(
            ClusterView view,
            Removal removal,
            AppliedIndex applied,
            Links links,
            Duration timeout) {
        this.view = view;
        this.removal = removal;
        this.applied = applied;
        this.links = links;
        this.timeout = timeout;
    }

    /// Whether the member was removed. May block while asking the others.
    public boolean isRemoved() {
        Optional<RaftConfiguration> now = view.raft().configuration();
        return now.isPresent()
                && (removal.isDismissed()
                        || removal.isToldBy(now.get(), applied.get())
                        || view.others().stream().anyMatch(other -> isToldBy(other, now.get())));
    }

    private boolean isToldBy(Peer other, RaftConfiguration now) {
        try {
            Handshake told =
                    Handshake.read(
                            links.ask(other.address(), PeerCall.HELLO, new byte[0], timeout)
                                    .join());
            String cluster = view.id().map(ClusterId::toString).orElse("");
            return removal.isToldBy(told, cluster, now);
        } catch (CompletionException | ConcordException e) {
            LOG.log(System.Logger.Level.DEBUG, "no answer from " + other, e);
            return false;
        }
    }
}
