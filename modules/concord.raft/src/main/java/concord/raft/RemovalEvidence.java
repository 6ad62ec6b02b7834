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

/// Looks whether this member was removed: by the newest configuration that it has applied, or only
/// by the others, which talk to it no more.
final class RemovalEvidence {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    private final PeerNetwork network;
    private final Removal removal;
    private final AppliedIndex applied;
    private final Links links;
    private final Duration patience;

    /// @param patience how long to wait for the answer of a member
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

    /// Asks the others if need be, so it may block.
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
