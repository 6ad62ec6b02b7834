package concord.raft;

import concord.core.ConcordException;
import concord.raft.form.Introduction;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.apache.ratis.server.RaftConfiguration;

/// Looks for evidence that this member was removed: in its newest applied configuration, or by
/// asking the others, which no longer contact it.
final class RemovalEvidence {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    private final PeerNetwork network;
    private final Removal removal;
    private final AppliedIndex applied;
    private final Links links;
    private final Duration patience;

    /// @param patience the timeout for a member's reply
    RemovalEvidence(
            PeerNetwork network,
            Removal removal,
            AppliedIndex applied,
            Links links,
            Duration patience) {
        this.network = network;
        this.removal = removal;
        this.applied = applied;
        this.links = links;
        this.patience = patience;
    }

    /// Whether the member was removed. May block while asking the others.
    boolean isThere() {
        Optional<RaftConfiguration> now = network.raft().configuration();
        return now.isPresent()
                && (removal.isToldBy(now.get(), applied.get())
                        || network.others().stream().anyMatch(other -> isToldBy(other, now.get())));
    }

    private boolean isToldBy(Peer other, RaftConfiguration now) {
        try {
            Introduction told =
                    Introduction.read(
                            links.ask(other.address(), PeerCall.HELLO, new byte[0], patience)
                                    .join());
            String cluster = network.id().map(ClusterId::toString).orElse("");
            return removal.isToldBy(told, cluster, now);
        } catch (CompletionException | ConcordException e) {
            LOG.log(System.Logger.Level.DEBUG, "no answer from " + other, e);
            return false;
        }
    }
}
