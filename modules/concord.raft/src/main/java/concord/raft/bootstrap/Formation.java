package concord.raft.bootstrap;

import concord.core.ConcordException;
import concord.raft.discovery.Discovery;
import concord.raft.message.Capabilities;
import concord.raft.message.ClusterProposal;
import concord.raft.message.Handshake;
import concord.raft.message.Json;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Forms exactly one cluster from members that start independently, at any time and in any order.
///
/// A member without data asks every discovered address for a handshake. Once the expected number of
/// members is present, the one with the lowest name proposes a cluster: a new id and a member list.
/// Each member stores the proposal and agrees; when all have, the proposer commits it. This is a
/// two-phase commit: no member votes in a cluster that not all have agreed to, and a member that
/// has agreed accepts no other proposal until the proposer withdraws. A proposer withdraws in
/// favour of one with a lower name, or when the others have formed a cluster without it.
///
/// All initial members store the cluster id before it is used, so a known member without data must
/// have lost it. Such a member is rejected: it must not vote without the entries that it
/// acknowledged.
///
/// With `cluster.autopilot`, any number of members may start beside a cluster that they cannot
/// reach. So every discovered address must answer and agree, also those that will join later. A
/// member that has vanished from discovery is waited for at most a minute.
public final class Formation {

    static final Duration CALL_LIMIT = Duration.ofSeconds(2);
    private static final long PAUSE_MILLIS = 200;

    /// Members usually start together, so the first polls follow each other quickly.
    private static final int QUICK_POLLS = 100;

    private static final long QUICK_PAUSE_MILLIS = 40;

    /// Longer than a cached DNS answer lasts, which may lack a proposer that is only slow.
    private static final long VANISHED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /// The expected number of members for a member that may only be added to a cluster.
    public static final int NEVER = Integer.MAX_VALUE;

    /// Storage for this member's agreement.
    public interface Disk {
        /// The stored agreement, if any.
        Optional<ClusterProposal> formation() throws IOException;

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

    /// The settings that govern formation.
    ///
    /// @param name `cluster.name`
    /// @param expected the number of members required to form a new cluster, or [#NEVER]
    /// @param isStatic whether the operator listed all members explicitly
    /// @param autopilot `cluster.autopilot`
    public record Rules(String name, int expected, boolean isStatic, boolean autopilot) {}

    private final Peer self;
    private final String name;
    private final Rules rules;
    private final Waiting waiting;
    private final Discovery discovery;
    private final Links links;
    private final Participant participant;
    private final Map<Peer, Capabilities> reported = new ConcurrentHashMap<>();

    /// Another member's proposal, and when that member last answered.
    private @Nullable ClusterProposal awaited;

    private long heardNanos;

    public Formation(
            Peer self,
            Rules rules,
            Waiting waiting,
            Discovery discovery,
            Links links,
            Participant participant) {
        this.self = self;
        this.name = rules.name;
        this.rules = rules;
        this.waiting = waiting;
        this.discovery = discovery;
        this.links = links;
        this.participant = participant;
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
                if (!participant.outcome().isDone()) {
                    step();
                }
                try {
                    long pause = polls < QUICK_POLLS ? QUICK_PAUSE_MILLIS : PAUSE_MILLIS;
                    return participant.outcome().get(pause, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    waiting.requireTime();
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
        ClusterProposal invited = participant.invitation(); // first: the answers must be newer
        ClusterProposal before = participant.agreed();
        ProbeResults others = ask(before == null ? participant.abandoned() : before);
        if (others.has(it -> isOfAnother(it) && it.isAdmitted())) {
            participant.sawCluster();
        }
        ClusterProposal agreed = participant.agreed();
        if (agreed == null && participant.invitation() != null) {
            if (invited != null) {
                askWhere(invited, others.answers().values());
            }
        } else if (agreed == null) {
            if (!participant.resume(others)) {
                look(others);
            }
        } else if (others.provesCluster(agreed)) {
            if (agreed.isAdded() || agreed.member(self.id()).isPresent()) {
                participant.finish(agreed); // another member already knows that all have agreed
            } else {
                participant.forget(agreed.cluster()); // and joins it like any later member
            }
        } else if (agreed.isAdded() && rules.autopilot) {
            if (agreed.equals(before) && !isBlocked(others)) {
                participant.abandon(agreed); // the cluster has gone before it admitted this member
            }
        } else if (agreed.coordinator().equals(self.id())) {
            if (others.has(this::isOfAnother) || lacksFounder(agreed, others)) {
                participant.withdraw(agreed);
                participant.forget(agreed.cluster());
            } else {
                drive(agreed, others);
            }
        } else if (others.has(it -> hasWithdrawn(it, agreed))) {
            participant.forget(agreed.cluster());
        } else if (agreed.equals(before) && isAbandoned(agreed, others)) {
            participant.abandon(agreed);
        } else {
            waiting.say(
                    "Waiting for member "
                            + agreed.coordinator()
                            + " to form the cluster that this member has agreed to.");
        }
    }

    /// Whether a proposed member has vanished or moved.
    private boolean lacksFounder(ClusterProposal proposed, ProbeResults others) {
        return rules.autopilot
                && others.silent().isEmpty()
                && !proposed.members().stream().allMatch(it -> it.equals(self) || others.finds(it));
    }

    /// Whether the proposer has vanished or given up.
    private boolean isAbandoned(ClusterProposal agreed, ProbeResults others) {
        boolean answers = others.has(it -> it.node().equals(agreed.coordinator()));
        if (answers || !agreed.equals(awaited)) {
            awaited = agreed;
            heardNanos = System.nanoTime();
        }
        return rules.autopilot
                && (answers || System.nanoTime() - heardNanos > VANISHED_NANOS)
                && others.rulesOut(it ->
                        it.node().equals(agreed.coordinator())
                                && it.agreed().equals(agreed.cluster()));
    }

    /// Whether the other member is in a cluster of this name. This member's proposal is not
    /// committed yet, so that must be a different cluster.
    private boolean isOfAnother(Handshake other) {
        return other.name().equals(name) && other.isMember();
    }

    /// Whether the proposer has since switched to another cluster.
    private static boolean hasWithdrawn(Handshake other, ClusterProposal agreed) {
        return other.node().equals(agreed.coordinator())
                && (other.isMember()
                        || (!other.agreed().isEmpty() && !other.agreed().equals(agreed.cluster())));
    }

    /// Also asks the parties to an agreement, which a cached discovery may not list yet.
    private ProbeResults ask(@Nullable ClusterProposal agreed) {
        List<Endpoint> parties =
                agreed == null || !rules.autopilot
                        ? List.of()
                        : agreed.members().stream().map(Peer::address).toList();
        boolean isSettled = discovery.isSettled(); // first: the addresses must be newer
        Set<Endpoint> found = discovery.endpoints();
        List<Endpoint> places = found.stream().filter(it -> !it.equals(self.address())).toList();
        ProbeResults results = ProbeResults.take(places, parties, links, CALL_LIMIT);
        if (!isSettled || found.isEmpty()) {
            results.silent().add("discovery has no complete list of addresses yet");
        }
        results.answers()
                .forEach((endpoint, other) -> {
                    if (!other.node().equals(self.id())) {
                        reported.put(other.self(endpoint), other.capabilities());
                    } else if (rules.isStatic) {
                        participant.fail(
                                "another member named "
                                        + self.id()
                                        + " runs at "
                                        + endpoint
                                        + "; give each its own node.id");
                    }
                });
        results.answers().values().removeIf(it -> it.node().equals(self.id()));
        return results;
    }

    private void look(ProbeResults others) throws IOException {
        Map<String, Peer> fresh = new TreeMap<>();
        fresh.put(self.id(), self);
        others.answers()
                .forEach((endpoint, other) -> {
                    if (other.name().equals(name)) {
                        fresh.put(other.node(), other.self(endpoint));
                    }
                });
        others.answers().entrySet().stream()
                .filter(it -> !it.getValue().name().equals(name))
                .findFirst() // a large cluster would crowd out the reason for waiting
                .ifPresent(it -> foreign(it.getKey(), it.getValue()));
        Optional<Handshake> member =
                others.answers().values().stream()
                        .filter(this::isOfAnother)
                        .min(Comparator.comparing(it -> !it.problem().isEmpty()));
        if (participant.outcome().isDone()) {
            return;
        }
        List<String> clusters = others.clusters(name);
        if (rules.autopilot && clusters.size() > 1 && member.filter(others::prevails).isEmpty()) {
            waiting.say(
                    "Waiting to join, since discovery finds "
                            + clusters.size()
                            + " different clusters named "
                            + name
                            + ": "
                            + String.join("; ", clusters)
                            + ". Stop the members that do not belong here, or correct the discovery.");
            return;
        }
        if (member.isPresent()) {
            found(member.get());
            return;
        }
        if (rules.expected == NEVER || participant.hasSeenCluster()) {
            waiting.say(
                    "No member of cluster "
                            + name
                            + " answers. "
                            + (participant.hasSeenCluster()
                                    ? "This member has seen it, so it waits and forms no other."
                                            + " If the cluster is gone for good, restart this member."
                                    : "This member may only join it (cluster.join-only), so it"
                                            + " waits. If it should have data, check data.dir."));
            return;
        }
        int expected = rules.expected;
        if (fresh.size() < expected) {
            waiting.say(
                    "Waiting for members to form cluster "
                            + name
                            + ": "
                            + expected
                            + " expected, "
                            + fresh.size()
                            + " found: "
                            + String.join(", ", fresh.keySet())
                            + (rules.autopilot && !others.silent().isEmpty()
                                    ? ". No answer from " + String.join("; ", others.silent())
                                    : ""));
            return;
        }
        List<Peer> members = fresh.values().stream().limit(expected).toList();
        if (!members.getFirst().equals(self)) {
            waiting.say(
                    "Waiting for member " + members.getFirst() + " to form cluster " + name + ".");
        } else if (!isBlocked(others)) {
            propose(members, others);
        }
    }

    private boolean isBlocked(ProbeResults others) {
        boolean isBlocked = rules.autopilot && !others.silent().isEmpty();
        if (isBlocked) {
            waiting.say(
                    "Waiting until every discovered address answers, since a member of cluster "
                            + name
                            + " may be there: "
                            + String.join("; ", others.silent()));
        }
        return isBlocked;
    }

    private void foreign(Endpoint endpoint, Handshake other) {
        String what =
                endpoint
                        + " answers as member "
                        + other.node()
                        + " of cluster '"
                        + other.name()
                        + "', but this member's cluster.name is '"
                        + name
                        + "'";
        if (rules.isStatic) {
            participant.fail(what + ": correct cluster.members or cluster.name");
        } else {
            waiting.say(what + ": ignoring it.");
        }
    }

    private void found(Handshake other) throws IOException {
        if (other.knows(self.id())) {
            participant.fail(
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
        } else if (rules.autopilot && other.autopilot()) {
            if (!other.problem().isEmpty()) {
                waiting.say(
                        "Waiting to join cluster "
                                + name
                                + ". Its member "
                                + other.node()
                                + " reports: "
                                + other.problem());
            } else if (other.membersAt() >= 0) {
                participant.accept(
                        new ClusterProposal(
                                other.cluster(), other.node(), List.of(), other.membersAt()));
            }
        } else {
            waiting.say(
                    "Cluster "
                            + name
                            + " exists, but this member has not joined it yet. Waiting to be"
                            + " added as "
                            + self
                            + ".");
        }
    }

    private void propose(List<Peer> members, ProbeResults others) throws IOException {
        ClusterProposal proposed =
                new ClusterProposal(UUID.randomUUID().toString(), self.id(), members);
        if (participant.propose(proposed)) {
            drive(proposed, others);
        }
    }

    /// Asks all members to agree, and commits the cluster when they have.
    private void drive(ClusterProposal proposed, ProbeResults results) throws IOException {
        if (isBlocked(results)) {
            return;
        }
        List<CompletableFuture<byte[]>> calls = new ArrayList<>();
        Stream<Peer> witnesses =
                results.answers().entrySet().stream()
                        .filter(it -> rules.autopilot && it.getValue().name().equals(name))
                        .map(it -> it.getValue().self(it.getKey()));
        List<Peer> others =
                Stream.concat(proposed.members().stream(), witnesses)
                        .filter(peer -> !peer.id().equals(self.id()))
                        .distinct()
                        .toList();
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
            participant.finish(proposed);
        } else {
            waiting.say(
                    "Waiting for members to agree to cluster "
                            + name
                            + ": "
                            + String.join(", ", missing));
        }
    }

    /// Takes the index that an invitation lacks from the members' handshakes.
    private void askWhere(ClusterProposal invited, Collection<Handshake> others)
            throws IOException {
        long at =
                others.stream()
                        .filter(it ->
                                it.cluster().equals(invited.cluster()) && !it.knows(self.id()))
                        .mapToLong(Handshake::membersAt)
                        .max()
                        .orElse(Handshake.NOWHERE);
        if (at >= 0) {
            participant.accept(
                    new ClusterProposal(invited.cluster(), invited.coordinator(), List.of(), at));
        } else {
            waiting.say(
                    "Waiting for an answer from "
                            + invited.coordinator()
                            + ", which adds this member: check cluster.members.");
        }
    }
}
