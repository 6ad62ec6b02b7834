package concord.raft.form;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.ConcordException;
import concord.raft.discovery.Discovery;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Forms exactly one cluster from members that start independently, at any time and in any order.
///
/// A member without data asks every discovered address for an introduction. Once the expected
/// number of members is present, the one with the lowest name proposes a cluster: a new id and a
/// member list. Each member stores the proposal and agrees; when all have, the proposer commits it.
/// This is a two-phase commit: no member votes in a cluster that not all have agreed to, and a
/// member that has agreed accepts no other proposal until the proposer withdraws. A proposer
/// withdraws in favour of one with a lower name, or when the others have formed a cluster without
/// it.
///
/// All initial members store the cluster id before it is used, so a known member without data must
/// have lost it. Such a member is rejected: it must not vote without the entries that it
/// acknowledged.
public final class Formation {

    private static final System.Logger LOG = System.getLogger("concord.raft");
    private static final Duration CALL_LIMIT = Duration.ofSeconds(2);
    private static final long PAUSE_MILLIS = 200;
    private static final long SAY_AGAIN_NANOS = 10_000_000_000L;

    /// Members usually start together, so the first polls follow each other quickly.
    private static final int QUICK_POLLS = 100;

    private static final long QUICK_PAUSE_MILLIS = 40;

    /// The expected number of members for a member that may only be added to a cluster.
    public static final int NEVER = Integer.MAX_VALUE;

    /// Storage for this member's agreement.
    public interface Disk {
        /// The stored agreement, if any.
        Optional<Agreement> formation() throws IOException;

        /// Stores an agreement durably.
        void keepFormation(String text) throws IOException;

        /// Deletes the agreement durably.
        void dropFormation() throws IOException;
    }

    /// The cluster that a member joins.
    ///
    /// @param cluster the id
    /// @param members the initial members; empty for a member added to an existing cluster
    public record Outcome(String cluster, List<Peer> members) {}

    private final Peer self;
    private final String name;
    private final int expected;
    private final boolean isStatic;
    private final Discovery discovery;
    private final Links links;
    private final Disk disk;
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private final Map<Peer, Capabilities> reported = new ConcurrentHashMap<>();
    private @Nullable Agreement agreement;

    /// From a leader of an earlier release, which does not say [Agreement#joinedAt].
    private volatile @Nullable Agreement invitation;

    private String said = "";
    private long saidNanos;

    /// @param expected the number of members required to form a new cluster, or [#NEVER]
    /// @param isStatic whether the operator listed the addresses explicitly
    public Formation(
            Peer self,
            String name,
            int expected,
            boolean isStatic,
            Discovery discovery,
            Links links,
            Disk disk)
            throws IOException {
        this.self = self;
        this.name = name;
        this.expected = expected;
        this.isStatic = isStatic;
        this.discovery = discovery;
        this.links = links;
        this.disk = disk;
        this.agreement = disk.formation().orElse(null);
    }

    /// This member's introduction while it is not in a cluster.
    public synchronized Introduction introduction() {
        Agreement agreed = agreement;
        return new Introduction(
                self.id(),
                name,
                "",
                agreed == null ? "" : agreed.cluster(),
                agreed == null || agreed.isAdded() ? List.of(self) : agreed.members(),
                Introduction.NOWHERE);
    }

    /// The initial members of a cluster, if this member was one of them.
    public synchronized List<Peer> founders(String cluster) {
        Agreement agreed = agreement;
        return agreed != null && agreed.cluster().equals(cluster) ? agreed.members() : List.of();
    }

    /// Whether a configuration is from before this member was added.
    public synchronized boolean precedesJoin(long index) {
        Agreement agreed = agreement;
        return agreed != null && index < agreed.joinedAt();
    }

    /// The capabilities that another member last reported during formation.
    public Optional<Capabilities> reportedBy(Peer peer) {
        return Optional.ofNullable(reported.get(peer));
    }

    /// Blocks until this member has formed or joined a cluster.
    ///
    /// @throws ConcordException.OpenFailed if that is impossible, with advice
    public Outcome await() {
        try {
            for (long polls = 0; ; polls++) {
                if (!outcome.isDone()) {
                    step();
                }
                try {
                    long pause = polls < QUICK_POLLS ? QUICK_PAUSE_MILLIS : PAUSE_MILLIS;
                    return outcome.get(pause, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    LOG.log(System.Logger.Level.DEBUG, "no cluster yet");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConcordException.OpenFailed("interrupted while forming a cluster", e);
        } catch (IOException e) {
            throw new ConcordException.OpenFailed(
                    "cannot write to the data directory while forming a cluster: " + e.getMessage(),
                    e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ConcordException failure) {
                throw failure;
            }
            throw new ConcordException.OpenFailed("a cluster could not be formed", e.getCause());
        }
    }

    private void step() throws IOException {
        Agreement invited = invitation; // first: the answers must be newer
        Map<Endpoint, Introduction> others = ask();
        Agreement agreed;
        synchronized (this) {
            agreed = agreement;
        }
        if (agreed == null && invitation != null) {
            if (invited != null) {
                askWhere(invited, others.values());
            }
        } else if (agreed == null) {
            look(others);
        } else if (others.values().stream().anyMatch(it -> it.cluster().equals(agreed.cluster()))) {
            finish(agreed); // another member already knows that all have agreed
        } else if (agreed.coordinator().equals(self.id())) {
            if (others.values().stream().anyMatch(this::isOfAnother)) {
                withdraw(agreed); // the others formed a cluster without this member
                forget(agreed.cluster());
            } else {
                drive(agreed);
            }
        } else if (others.values().stream().anyMatch(it -> hasWithdrawn(it, agreed))) {
            forget(agreed.cluster());
        } else {
            logProgress(
                    "Waiting for member "
                            + agreed.coordinator()
                            + " to form the cluster that this member has agreed to.");
        }
    }

    /// Whether the other member is in a cluster of this name. This member's proposal is not
    /// committed yet, so that must be a different cluster.
    private boolean isOfAnother(Introduction other) {
        return other.name().equals(name) && other.isMember();
    }

    /// Whether the proposer has since switched to another cluster.
    private static boolean hasWithdrawn(Introduction other, Agreement agreed) {
        return other.node().equals(agreed.coordinator())
                && (other.isMember()
                        || (!other.agreed().isEmpty() && !other.agreed().equals(agreed.cluster())));
    }

    private Map<Endpoint, Introduction> ask() {
        Map<Endpoint, CompletableFuture<byte[]>> calls = new LinkedHashMap<>();
        for (Endpoint endpoint : discovery.endpoints()) {
            if (!endpoint.equals(self.address())) {
                calls.put(endpoint, links.ask(endpoint, PeerCall.HELLO, new byte[0], CALL_LIMIT));
            }
        }
        Map<Endpoint, Introduction> answers = new LinkedHashMap<>();
        calls.forEach((endpoint, call) -> {
            try {
                Introduction other = Introduction.read(call.join());
                if (!other.node().equals(self.id())) {
                    answers.put(endpoint, other);
                    reported.put(other.self(endpoint), other.capabilities());
                } else if (isStatic) {
                    fail(
                            "another member named "
                                    + self.id()
                                    + " runs at "
                                    + endpoint
                                    + "; give each its own node.id");
                }
            } catch (CompletionException | ConcordException e) {
                LOG.log(System.Logger.Level.DEBUG, "no member at " + endpoint, e);
            }
        });
        return answers;
    }

    private void look(Map<Endpoint, Introduction> others) throws IOException {
        Map<String, Peer> fresh = new TreeMap<>();
        fresh.put(self.id(), self);
        for (Map.Entry<Endpoint, Introduction> entry : others.entrySet()) {
            Introduction other = entry.getValue();
            if (!other.name().equals(name)) {
                foreign(entry.getKey(), other);
            } else if (other.isMember()) {
                found(other);
                return;
            } else {
                fresh.put(other.node(), other.self(entry.getKey()));
            }
        }
        if (outcome.isDone()) {
            return;
        }
        if (expected == NEVER) {
            logProgress(
                    "No member of cluster "
                            + name
                            + " answers. This member may only join it (cluster.join-only), so it"
                            + " waits. If it should have data, check data.dir.");
            return;
        }
        if (fresh.size() < expected) {
            logProgress(
                    "Waiting for members to form cluster "
                            + name
                            + ": "
                            + expected
                            + " expected, "
                            + fresh.size()
                            + " found: "
                            + String.join(", ", fresh.keySet()));
            return;
        }
        List<Peer> members = fresh.values().stream().limit(expected).toList();
        if (members.getFirst().equals(self)) {
            propose(members);
        }
    }

    private void foreign(Endpoint endpoint, Introduction other) {
        String what =
                endpoint
                        + " answers as member "
                        + other.node()
                        + " of cluster '"
                        + other.name()
                        + "', but this member's cluster.name is '"
                        + name
                        + "'";
        if (isStatic) {
            fail(what + ": correct cluster.members or cluster.name");
        } else {
            logProgress(what + ": ignoring it.");
        }
    }

    private void found(Introduction other) {
        if (other.knows(self.id())) {
            fail(
                    "cluster '"
                            + name
                            + "' ("
                            + other.cluster()
                            + ") has a member "
                            + self.id()
                            + " according to "
                            + other.node()
                            + ", but this member's data directory is empty. A member that has"
                            + " lost its data must not vote. Check that data.dir is correct and"
                            + " its disk is mounted. If the data is lost, remove "
                            + self.id()
                            + " from the cluster and add it again as a new member");
        } else {
            logProgress(
                    "Cluster "
                            + name
                            + " exists, but this member has not joined it yet. Waiting to be"
                            + " added as "
                            + self
                            + ".");
        }
    }

    private void propose(List<Peer> members) throws IOException {
        Agreement proposed = new Agreement(UUID.randomUUID().toString(), self.id(), members);
        synchronized (this) {
            if (agreement != null || invitation != null) {
                return;
            }
            disk.keepFormation(proposed.text());
            agreement = proposed;
        }
        drive(proposed);
    }

    /// Asks all members to agree, and commits the cluster when they have.
    private void drive(Agreement proposed) throws IOException {
        List<CompletableFuture<byte[]>> calls = new ArrayList<>();
        List<Peer> others =
                proposed.members().stream().filter(peer -> !peer.id().equals(self.id())).toList();
        for (Peer peer : others) {
            calls.add(
                    links.ask(
                            peer.address(),
                            PeerCall.FORM,
                            Json.bytes(proposed.json().put("do", "agree")),
                            CALL_LIMIT));
        }
        Set<String> missing = new TreeSet<>();
        for (int i = 0; i < calls.size(); i++) {
            try {
                calls.get(i).join();
            } catch (CompletionException e) {
                Throwable cause = e.getCause() == null ? e : e.getCause();
                missing.add(others.get(i).id() + " (" + cause.getMessage() + ")");
            }
        }
        if (missing.isEmpty()) {
            finish(proposed);
        } else {
            logProgress(
                    "Waiting for members to agree to cluster "
                            + name
                            + ": "
                            + String.join(", ", missing));
        }
    }

    private synchronized void finish(Agreement agreed) {
        Agreement now = agreement;
        if (now != null && now.cluster().equals(agreed.cluster())) {
            outcome.complete(new Outcome(agreed.cluster(), agreed.members()));
        }
    }

    /// Handles a formation request from another member.
    ///
    /// @throws ConcordException.ConditionFailed if this member does not agree, with the reason
    public synchronized byte[] answer(String from, JsonNode step) throws IOException {
        switch (step.path("do").asText()) {
            case "agree" -> agree(Agreement.read(step));
            case "forget" -> forget(step.path("cluster").asText());
            case "join" -> join(from, step);
            default -> throw new ConcordException.InvalidRequest("unknown cluster formation step");
        }
        return new byte[0];
    }

    private void agree(Agreement proposed) throws IOException {
        Agreement now = agreement;
        if (outcome.isDone() && (now == null || !now.cluster().equals(proposed.cluster()))) {
            throw new ConcordException.ConditionFailed(self.id() + " is in another cluster");
        }
        if (expected == NEVER && now == null) {
            throw new ConcordException.ConditionFailed(
                    self.id() + " may only join an existing cluster (cluster.join-only)");
        }
        if (proposed.member(self.id()).filter(self::equals).isEmpty()) {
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
    private void withdraw(Agreement mine) {
        for (Peer peer : mine.members()) {
            if (!peer.id().equals(self.id())) {
                var unused =
                        links.ask(
                                peer.address(),
                                PeerCall.FORM,
                                Json.bytes(mine.json().put("do", "forget")),
                                CALL_LIMIT);
            }
        }
    }

    private synchronized void forget(String cluster) throws IOException {
        Agreement now = agreement;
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
        Agreement now = agreement;
        if (now != null && !now.isAddedTo(cluster)) {
            throw new ConcordException.ConditionFailed(
                    self.id() + " has agreed to form another cluster");
        }
        Agreement added =
                new Agreement(
                        cluster, from, List.of(), step.path("joinedAt").asLong(Agreement.UNKNOWN));
        if (now == null && added.joinedAt() == Agreement.UNKNOWN) {
            invitation = added;
        } else {
            accept(added);
        }
    }

    /// Takes the index that an invitation lacks from the members' introductions.
    private void askWhere(Agreement invited, Collection<Introduction> others) throws IOException {
        long at =
                others.stream()
                        .filter(it ->
                                it.cluster().equals(invited.cluster()) && !it.knows(self.id()))
                        .mapToLong(Introduction::membersAt)
                        .max()
                        .orElse(Introduction.NOWHERE);
        if (at >= 0) {
            accept(new Agreement(invited.cluster(), invited.coordinator(), List.of(), at));
        } else {
            logProgress(
                    "Waiting for an answer from "
                            + invited.coordinator()
                            + ", which adds this member: check cluster.members.");
        }
    }

    private synchronized void accept(Agreement added) throws IOException {
        Agreement now = agreement;
        if (now == null) {
            // Without this record the data directory would look like a standalone member's.
            disk.keepFormation(added.text());
            agreement = added;
        } else if (!now.isAddedTo(added.cluster())) {
            return;
        }
        LOG.log(
                System.Logger.Level.INFO,
                "Added to cluster {0} by {1}.",
                name,
                added.coordinator());
        outcome.complete(new Outcome(added.cluster(), List.of()));
    }

    private void fail(String why) {
        outcome.completeExceptionally(new ConcordException.OpenFailed(why));
    }

    /// Aborts [#await] because the member is closing.
    public void close() {
        fail("member " + self.id() + " was closed before it joined a cluster");
    }

    private void logProgress(String what) {
        long now = System.nanoTime();
        if (!what.equals(said) || now - saidNanos > SAY_AGAIN_NANOS) {
            said = what;
            saidNanos = now;
            LOG.log(System.Logger.Level.INFO, what);
        }
    }
}
