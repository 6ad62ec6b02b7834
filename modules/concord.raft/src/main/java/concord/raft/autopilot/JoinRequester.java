package concord.raft.autopilot;

import concord.raft.autopilot.Verdict.Standing;
import concord.raft.bootstrap.ProbeResults;
import concord.raft.discovery.Discovery;
import concord.raft.members.ClusterView;
import concord.raft.message.Json;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A member's half of the autopilot: it asks the leader to let it join, or leave.
///
/// A member asks to join whenever no leader serves it. It may be new, or have been dropped while it
/// was away. With its disk it is the same Raft server, so it can safely be added again.
public final class JoinRequester {

    /// The value of `do` in its requests.
    public static final String REQUEST = "enrol";

    private static final System.Logger LOG = System.getLogger("concord.raft");
    private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

    /// Leaves time for the rest of a stop: Kubernetes kills a process 30 s after SIGTERM.
    private static final Duration LEAVE_LIMIT = Duration.ofSeconds(20);

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /// The pause while no leader is known, since each attempt then asks several members.
    private static final long SEARCH_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int STRANGERS = 2;

    private final Peer self;
    private final String clusterName;
    private final ClusterView view;
    private final Autopilot autopilot;
    private final Links links;
    private final Discovery discovery;
    private final long patienceNanos;
    private volatile Verdict verdict = Verdict.of(Standing.ASK_LEADER);
    private volatile @Nullable Endpoint leader;
    private volatile boolean isAsking;
    private volatile boolean isLeaving;

    /// Confined to the thread that ticks.
    private long servedNanos = System.nanoTime();

    /// @param silence the longest election timeout
    public JoinRequester(
            Peer self,
            String clusterName,
            ClusterView view,
            Autopilot autopilot,
            Links links,
            Discovery discovery,
            Duration silence) {
        this.self = self;
        this.clusterName = clusterName;
        this.view = view;
        this.autopilot = autopilot;
        this.links = links;
        this.discovery = discovery;
        this.patienceNanos = silence.toNanos();
    }

    /// Asks to join if that may be needed. Called periodically by one thread.
    public void tick() {
        long now = System.nanoTime();
        boolean isIn = view.isMember();
        if (isIn && (view.isLeading() || view.otherLeader().isPresent())) {
            servedNanos = now;
            verdict = Verdict.of(Standing.IN);
        } else if (!isAsking && !isLeaving && (!isIn || now - servedNanos > patienceNanos)) {
            isAsking = true;
            Thread.startVirtualThread(() -> {
                try {
                    verdict = ask(false);
                    LockSupport.parkNanos(leader == null ? SEARCH_PAUSE_NANOS : PAUSE_NANOS);
                } finally {
                    isAsking = false;
                }
            });
        }
    }

    /// Whether an operator has removed this member.
    public boolean isRemoved() {
        return verdict.standing() == Standing.REMOVED;
    }

    /// The reason why the leader does not let this member join, if it does not.
    public Optional<String> refusal() {
        Verdict last = verdict;
        return last.standing() == Standing.REFUSED
                ? Optional.of("the leader does not admit " + self + ": " + last.detail())
                : Optional.empty();
    }

    /// Waits until the cluster has handed this member's leadership and vote to others.
    ///
    /// @param isHopeless whether waiting for a leader is of no use
    public void leave(BooleanSupplier isHopeless) {
        isLeaving = true;
        long end = System.nanoTime() + LEAVE_LIMIT.toNanos();
        Standing last;
        while ((last = ask(true).standing()) != Standing.OUT || (isLast() && hasSuccessor())) {
            if (last == Standing.REFUSED
                    || (last == Standing.ASK_LEADER && leader == null && isHopeless.getAsBoolean())
                    || System.nanoTime() > end
                    || Thread.currentThread().isInterrupted()) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Member {0} stops without having left, since no majority or no successor was ready."
                                + " Keep its data.dir until the cluster has replaced it.",
                        self.id());
                return;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        if (isLast()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Member {0} stops as the last of its cluster. Keep its data.dir or a backup.",
                    self.id());
        }
    }

    private boolean isLast() {
        return view.isMember() && view.others().isEmpty();
    }

    /// Whether an instance is about to ask to join.
    private boolean hasSuccessor() {
        String cluster = view.id().orElseThrow().toString();
        return ProbeResults.take(
                        discovery.endpoints(), List.of(), links, Duration.ofNanos(patienceNanos))
                .has(it ->
                        it.autopilot()
                                && it.health().isOpening()
                                && !it.node().equals(self.id())
                                && (it.isMember()
                                        ? it.cluster().equals(cluster)
                                        : it.name().equals(clusterName)));
    }

    private Verdict ask(boolean leaves) {
        if (view.leads().isPresent()) {
            return autopilot.answer(self, leaves);
        }
        byte[] request =
                Json.bytes(
                        Json.object()
                                .put("do", REQUEST)
                                .put("address", self.address().toString())
                                .put("leaving", leaves));
        Set<Endpoint> places = places();
        leader = null;
        CompletableFuture<Verdict> found = new CompletableFuture<>();
        CompletableFuture<?>[] calls =
                places.stream()
                        .map(place ->
                                links.ask(place, PeerCall.MANAGE, request, CALL_LIMIT)
                                        .thenAccept(it -> heard(place, Verdict.read(it), found)))
                        .toArray(CompletableFuture[]::new);
        var unused =
                CompletableFuture.allOf(calls)
                        .whenComplete(
                                (all, failure) -> found.complete(Verdict.of(Standing.ASK_LEADER)));
        return found.join();
    }

    /// The leader if one is known, and otherwise the voters and some others, which may know it.
    private Set<Endpoint> places() {
        Set<Endpoint> places = new HashSet<>();
        Optional.ofNullable(leader).ifPresent(places::add);
        view.otherLeader().map(Peer::address).ifPresent(places::add);
        if (places.isEmpty()) {
            view.otherVoters().forEach(it -> places.add(it.address()));
            List<Endpoint> rest = new ArrayList<>(discovery.endpoints());
            view.others().forEach(it -> rest.add(it.address()));
            rest.removeIf(it -> places.contains(it) || it.equals(self.address()));
            Collections.shuffle(rest);
            rest.stream().limit(STRANGERS).forEach(places::add);
        }
        places.remove(self.address());
        return places;
    }

    private void heard(Endpoint from, Verdict reply, CompletableFuture<Verdict> found) {
        if (reply.standing() != Standing.ASK_LEADER) {
            leader = from;
            found.complete(reply);
        } else if (!reply.detail().isEmpty() && leader == null) {
            leader = Endpoint.parse("the leader's address", reply.detail());
        }
    }
}
