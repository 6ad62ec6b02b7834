package concord.raft.bootstrap;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.ConcordException;
import concord.raft.bootstrap.Formation.Disk;
import concord.raft.bootstrap.Formation.Outcome;
import concord.raft.bootstrap.Formation.Rules;
import concord.raft.message.ClusterProposal;
import concord.raft.message.Handshake;
import concord.raft.message.Json;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// What this member has agreed to in a [Formation]: at most one cluster at a time, stored before it
/// says so. Both its own steps and the requests of other members change it.
public final class Participant {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    private final Peer self;
    private final String name;
    private final Rules rules;
    private final Links links;
    private final Disk disk;
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private @Nullable ClusterProposal agreement;

    /// From a leader of an earlier release, which does not say [ClusterProposal#joinedAt].
    private volatile @Nullable ClusterProposal invitation;

    /// The last agreement that this member gave up because its proposer had vanished.
    private volatile @Nullable ClusterProposal abandoned;

    /// Whether a cluster has answered, so that this member must never form another.
    private volatile boolean hasSeenCluster;

    /// Reads the stored agreement.
    public Participant(Peer self, Rules rules, Links links, Disk disk) throws IOException {
        this.self = self;
        this.name = rules.name();
        this.rules = rules;
        this.links = links;
        this.disk = disk;
        this.agreement = disk.formation().orElse(null);
    }

    CompletableFuture<Outcome> outcome() {
        return outcome;
    }

    @Nullable ClusterProposal invitation() {
        return invitation;
    }

    @Nullable ClusterProposal abandoned() {
        return abandoned;
    }

    boolean hasSeenCluster() {
        return hasSeenCluster;
    }

    void sawCluster() {
        hasSeenCluster = rules.autopilot();
    }

    /// Agrees to this member's own proposal, unless it has just agreed to another.
    synchronized boolean propose(ClusterProposal own) throws IOException {
        if (agreement != null || invitation != null) {
            return false;
        }
        disk.keepFormation(own.text());
        agreement = own;
        return true;
    }

    void abandon(ClusterProposal agreed) throws IOException {
        abandoned = agreed;
        forget(agreed.cluster());
    }

    /// This member's handshake while it is not in a cluster.
    public synchronized Handshake handshake() {
        ClusterProposal agreed = agreement;
        return new Handshake(
                self.id(),
                name,
                "",
                agreed == null ? "" : agreed.cluster(),
                agreed == null || agreed.isAdded() ? List.of(self) : agreed.members(),
                Handshake.NOWHERE);
    }

    /// The initial members of a cluster, if this member was one of them.
    public synchronized List<Peer> founders(String cluster) {
        ClusterProposal agreed = agreement;
        return agreed != null && agreed.cluster().equals(cluster) ? agreed.members() : List.of();
    }

    /// Whether a configuration is from before this member was added.
    public synchronized boolean precedesJoin(long index) {
        ClusterProposal agreed = agreement;
        return agreed != null && index < agreed.joinedAt();
    }

    /// Whether a configuration is known to be the one that this member was added to, or a later
    /// one.
    public synchronized boolean followsJoin(long index) {
        ClusterProposal agreed = agreement;
        return agreed != null
                && agreed.joinedAt() != ClusterProposal.UNKNOWN
                && index >= agreed.joinedAt();
    }

    synchronized @Nullable ClusterProposal agreed() {
        return agreement;
    }

    /// Takes up an agreement again whose proposer had only seemed gone, and has formed the cluster.
    synchronized boolean resume(ProbeResults others) throws IOException {
        ClusterProposal old = abandoned;
        if (old == null || agreement != null || !others.provesCluster(old)) {
            return false;
        }
        disk.keepFormation(old.text());
        agreement = old;
        abandoned = null;
        return true;
    }

    synchronized void finish(ClusterProposal agreed) {
        ClusterProposal now = agreement;
        if (now != null && now.cluster().equals(agreed.cluster())) {
            outcome.complete(new Outcome(agreed.cluster(), agreed.members()));
        }
    }

    /// Handles a formation request from another member.
    ///
    /// @throws ConcordException.ConditionFailed if this member does not agree, with the reason
    public synchronized byte[] answer(String from, JsonNode step) throws IOException {
        switch (step.path("do").asText()) {
            case "agree" -> agree(ClusterProposal.read(step));
            case "forget" -> forget(step.path("cluster").asText());
            case "join" -> join(from, step);
            default -> throw new ConcordException.InvalidRequest("unknown cluster formation step");
        }
        return new byte[0];
    }

    private void agree(ClusterProposal proposed) throws IOException {
        ClusterProposal now = agreement;
        if (outcome.isDone() && (now == null || !now.cluster().equals(proposed.cluster()))) {
            throw new ConcordException.ConditionFailed(self.id() + " is in another cluster");
        }
        if (rules.expected() == Formation.NEVER && now == null) {
            throw new ConcordException.ConditionFailed(
                    self.id() + " may only join an existing cluster (cluster.join-only)");
        }
        if (hasSeenCluster) {
            throw new ConcordException.ConditionFailed(self.id() + " has seen another cluster");
        }
        if (!proposed.member(self.id()).map(self::equals).orElse(rules.autopilot())) {
            throw new ConcordException.ConditionFailed(
                    self.id()
                            + " is reached at "
                            + self.address()
                            + ", not at the proposed address");
        }
        if (now != null && !now.coordinator().equals(proposed.coordinator())) {
            boolean mayYield =
                    now.coordinator().equals(self.id())
                            && proposed.coordinator().compareTo(self.id()) < 0;
            if (!mayYield) {
                throw new ConcordException.ConditionFailed(
                        self.id() + " has agreed to the cluster proposed by " + now.coordinator());
            }
            withdraw(now);
        }
        disk.keepFormation(proposed.text());
        agreement = proposed;
    }

    /// Withdraws this member's uncommitted proposal from all members that may have agreed to it.
    void withdraw(ClusterProposal mine) {
        for (Peer peer : mine.members()) {
            if (!peer.id().equals(self.id())) {
                var unused =
                        links.ask(
                                peer.address(),
                                PeerCall.FORM,
                                Json.bytes(mine.json().put("do", "forget")),
                                Formation.CALL_LIMIT);
            }
        }
    }

    synchronized void forget(String cluster) throws IOException {
        ClusterProposal now = agreement;
        if (now != null && now.cluster().equals(cluster) && !outcome.isDone()) {
            disk.dropFormation();
            agreement = null;
        }
    }

    private void join(String from, JsonNode step) throws IOException {
        String cluster = step.path("cluster").asText();
        if (!step.path("name").asText().equals(name)) {
            throw new ConcordException.ConditionFailed(
                    self.id()
                            + " is configured for cluster '"
                            + name
                            + "', not for '"
                            + step.path("name").asText()
                            + "'");
        }
        if (outcome.isDone() && !outcome.join().cluster().equals(cluster)) {
            throw new ConcordException.ConditionFailed(self.id() + " is in another cluster");
        }
        ClusterProposal now = agreement;
        if (now != null && !now.isAddedTo(cluster)) {
            throw new ConcordException.ConditionFailed(
                    self.id() + " has agreed to form another cluster");
        }
        ClusterProposal added =
                new ClusterProposal(
                        cluster,
                        from,
                        List.of(),
                        step.path("joinedAt").asLong(ClusterProposal.UNKNOWN),
                        step.path("term").asLong());
        if (now == null && added.joinedAt() == ClusterProposal.UNKNOWN) {
            invitation = added;
        } else {
            accept(added);
        }
    }

    synchronized void accept(ClusterProposal added) throws IOException {
        ClusterProposal now = agreement;
        if (now == null) {
            // Without this record the data directory would look like a standalone member's.
            disk.keepFormation(added.text());
            agreement = added;
        } else if (!now.isAddedTo(added.cluster())) {
            return;
        }
        LOG.log(
                System.Logger.Level.INFO,
                rules.autopilot()
                        ? "Found cluster {0} through {1}."
                        : "Added to cluster {0} by {1}.",
                name,
                added.coordinator());
        outcome.complete(new Outcome(added.cluster(), List.of()));
    }

    void fail(String why) {
        outcome.completeExceptionally(new ConcordException.OpenFailed(why));
    }

    /// Aborts [Formation#await] because the member is closing.
    public void close() {
        fail("member " + self.id() + " was closed before it joined a cluster");
    }
}
