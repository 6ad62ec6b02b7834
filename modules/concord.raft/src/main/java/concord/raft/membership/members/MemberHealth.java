package concord.raft.membership.members;

import concord.core.ConcordException;
import concord.core.spi.PeerReport;
import concord.raft.cluster.Peer;
import concord.raft.health.HealthReport;
import concord.raft.identity.StaleCopyDetector;
import concord.raft.life.Interval;
import concord.raft.message.CommonCapabilities;
import concord.raft.message.Handshake;
import concord.raft.peer.PeerFailure;
import concord.raft.peer.PeerService;
import concord.raft.replication.ClusterContext;
import concord.raft.replication.net.Followers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The one view of the other members' health: what they answer to probes and, on the leader, how
/// far they are behind.
///
/// The thread that ticks sends the probes, and their answers fill concurrent maps that any thread
/// may read.
public final class MemberHealth {

    public static final String SILENT = "does not answer";

    private static final String IMPOSTOR = "a different member or a copy answers at that address";

    /// The most entries that writes may have to wait for a follower to catch up on.
    private static final long MAX_LAG = 100;

    private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);

    /// The interval for a member that answers on an unbroken stream, and so has no news.
    private static final long CALM_PROBE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// The interval at which followers probe learners. Only the leader needs to notice a loss soon.
    private static final Duration LEARNER_PROBE_INTERVAL = Duration.ofSeconds(3);

    private static final Duration INQUIRY_INTERVAL = Duration.ofSeconds(2);

    /// Longer than a probe's timeout, because the other member may be starting too.
    private static final Duration GREETING_TIMEOUT = Duration.ofSeconds(2);

    /// This many consecutive missed probes indicate a partition rather than a pause.
    private static final int PARTITION_MISSES = 3;

    /// An unresponsive member.
    ///
    /// @param count the number of consecutive missed probes
    /// @param why the failure of the first one
    private record Misses(int count, String why) {
        Misses longer() {
            return new Misses(count + 1, why);
        }

        boolean isPartition() {
            return count >= PARTITION_MISSES;
        }
    }

    /// A probe that was answered.
    ///
    /// @param session see [concord.raft.peer.PeerQuestions#session]
    /// @param nanos when it was sent
    private record Answer(long session, long nanos) {}

    private final ClusterContext context;
    private final Followers followers;
    private final StaleCopyDetector staleCopies;
    private final CommonCapabilities common;
    private final Runnable wakeMaintenance;
    private final Set<String> asked = ConcurrentHashMap.newKeySet();
    private final Set<String> forks = ConcurrentHashMap.newKeySet();
    private final Map<String, Misses> silent = new ConcurrentHashMap<>();
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Map<String, PeerReport> reports = new ConcurrentHashMap<>();
    private final Map<String, Handshake> handshakes = new ConcurrentHashMap<>();

    // Confined to the thread that ticks.
    private final Interval probes = new Interval(PROBE_INTERVAL);
    private final Interval learnerProbes = new Interval(LEARNER_PROBE_INTERVAL);
    private final Interval inquiries = new Interval(INQUIRY_INTERVAL);
    private long tickNanos;
    private long hadLeader;
    private boolean everHadLeader;

    /// @param wakeMaintenance asks for the next [#tick] soon
    public MemberHealth(
            ClusterContext context,
            Followers followers,
            StaleCopyDetector staleCopies,
            CommonCapabilities common,
            Runnable wakeMaintenance) {
        this.wakeMaintenance = wakeMaintenance;
        this.staleCopies = staleCopies;
        this.context = context;
        this.followers = followers;
        this.common = common;
    }

    /// Sends the probes that are due. Called periodically by one thread.
    public void tick(long now) {
        tickNanos = now;
        if (context.isLeading() || context.heardLeader().isPresent()) {
            hadLeader = now;
            everHadLeader = true;
        }
        noteMembers();
        probeMembers(now);
    }

    private void noteMembers() {
        if (context.isMember()) {
            common.members(context.members().names());
        }
    }

    /// The leader, if it is known, reachable and not this member.
    public Optional<Peer> otherLeader() {
        return context.heardLeader().filter(leader -> unreachable(leader.id()).isEmpty());
    }

    /// Whether this member leads, or reaches its leader.
    boolean hasLeader() {
        return context.isLeading() || otherLeader().isPresent();
    }

    /// Whether there is a leader, and all other members can serve. A leader also requires that they
    /// keep up.
    public boolean isAtRest() {
        return hasLeader()
                && silent.isEmpty()
                && context.others().stream()
                        .map(Peer::id)
                        .allMatch(id -> canServe(id) && (!context.isLeading() || isReady(id)));
    }

    /// Has a member probed soon, since another call to it has failed.
    void suspect(String id) {
        answers.remove(id);
        wakeMaintenance.run();
    }

    /// Whether this member once had a leader and has now been without one long enough to
    /// investigate.
    public boolean isWithoutLeader() {
        return everHadLeader && tickNanos - hadLeader > 2 * context.timeout().toNanos();
    }

    /// Rate-limits the investigation: returns true once per interval while there is no leader.
    public boolean shouldAskWhyNoLeader() {
        return isWithoutLeader() && inquiries.isDue(tickNanos);
    }

    /// Probes every member for its handshake, which shows that it is alive and reports its
    /// capabilities.
    private void probeMembers(long now) {
        if (!probes.isDue(now)) {
            return;
        }

        List<Peer> others = context.others();
        forgetAllBut(others);
        boolean asksLearners =
                context.isLeading() || (!isWithoutLeader() && learnerProbes.isDue(now));
        for (Peer peer : asksLearners ? others : context.otherVoters()) {
            if (isDue(peer, now) && asked.add(peer.id())) {
                answers.remove(peer.id());
                var _ =
                        hello(peer, context.timeout())
                                .whenComplete((isMember, failure) -> {
                                    asked.remove(peer.id());
                                    if (failure != null) {
                                        silent(peer, PeerService.reason(failure));
                                    } else if (!isMember) {
                                        silent(peer, IMPOSTOR);
                                    } else {
                                        heard(peer, now);
                                    }
                                });
            }
        }
    }

    private void forgetAllBut(List<Peer> others) {
        List<String> names = others.stream().map(Peer::id).toList();
        Stream.of(silent, answers, reports, handshakes)
                .forEach(known -> known.keySet().retainAll(names));
        forks.retainAll(names);
    }

    private boolean isDue(Peer peer, long now) {
        Answer last = answers.get(peer.id());
        return last == null
                || !canServe(peer.id())
                || last.session == 0
                || last.session != context.peers().session(peer.address())
                || now - last.nanos > CALM_PROBE_INTERVAL_NANOS
                || isWithoutLeader()
                || hasAdvanced(peer.id());
    }

    /// Whether another voter last reported an index below the commit index. Voters track each
    /// other's progress, so that they also recognise a copy taken since the last start.
    private boolean hasAdvanced(String id) {
        Handshake last = handshakes.get(id);
        return last != null
                && last.introduction().sender().sighting().index() < context.committedIndex()
                && context.members().votes()
                && context.isVoter(id);
    }

    /// Waits for the missing reports, so that the first write can already use the newest format.
    ///
    /// @throws ConcordException.OpenFailed if a member is too old, since that write would stop it
    public void learnCapabilities() {
        noteMembers();
        List<CompletableFuture<Boolean>> replies =
                context.others().stream()
                        .filter(it -> common.awaits(it.id()))
                        .map(peer -> hello(peer, GREETING_TIMEOUT))
                        .toList();
        for (CompletableFuture<Boolean> reply : replies) {
            try {
                reply.join();
            } catch (CompletionException e) {
                if (PeerFailure.of(e).kind() == PeerFailure.Kind.TOO_OLD) {
                    throw new ConcordException.OpenFailed(PeerService.reason(e));
                }
            }
        }
    }

    /// Asks a member afresh, and fails unless the expected member answers. It asks twice, since the
    /// first question may meet a connection that has just broken.
    public CompletableFuture<HealthReport> ask(Peer peer, Duration limit) {
        return hello(peer, limit)
                .exceptionallyCompose(failure -> hello(peer, limit))
                .thenApply(isMember -> {
                    if (!isMember) {
                        throw new IllegalStateException(IMPOSTOR);
                    }
                    return report(peer.id());
                });
    }

    /// Completes with whether the expected member replied.
    private CompletableFuture<Boolean> hello(Peer peer, Duration timeout) {
        Instant sent = Instant.ofEpochMilli(System.currentTimeMillis());
        return staleCopies
                .handshake(peer, timeout)
                .thenApply(told -> {
                    if (staleCopies.rejects(told)) {
                        forks.add(peer.id());
                        return false;
                    }
                    forks.remove(peer.id());
                    boolean isMember = context.isFrom(peer.id(), told);
                    // A majority can elect a leader before the last founder has entered the
                    // cluster.
                    if (isMember
                            || (told.node().equals(peer.id())
                                    && told.agreed().equals(context.id()))) {
                        common.heard(told);
                    }
                    if (isMember) {
                        staleCopies.met(told);
                        handshakes.put(peer.id(), told);
                        reports.put(peer.id(), told.report(sent, Instant.now()));
                    }
                    return isMember;
                });
    }

    public List<PeerReport> peerReports() {
        return context.others().stream()
                .map(Peer::id)
                .sorted()
                .flatMap(id -> Stream.ofNullable(reports.get(id)))
                .toList();
    }

    private void silent(Peer peer, String why) {
        silent.merge(peer.id(), new Misses(1, why), (known, first) -> known.longer());
        wakeMaintenance.run();
    }

    private void heard(Peer peer, long askedNanos) {
        answers.put(peer.id(), new Answer(context.peers().session(peer.address()), askedNanos));
        silent.remove(peer.id());
    }

    /// The reason a member is unreachable, if it has missed several probes.
    public Optional<String> unreachable(String id) {
        return Optional.ofNullable(silent.get(id)).filter(Misses::isPartition).map(Misses::why);
    }

    /// Whether the last answer from a member's address has shown another history of the cluster.
    public boolean isFork(String id) {
        return forks.contains(id);
    }

    /// Whether a member is unreachable or stalled.
    public boolean isMissing(String id) {
        return unreachable(id).isPresent() || report(id).isStalled();
    }

    /// What a member has last reported about itself.
    public HealthReport report(String id) {
        return Optional.ofNullable(handshakes.get(id))
                .map(Handshake::health)
                .orElse(HealthReport.UNREPORTED);
    }

    /// Whether a member has reported that it can serve.
    public boolean canServe(String id) {
        return handshakes.containsKey(id) && report(id).canServe();
    }

    /// The directory that a member has last shown, or empty.
    public String directory(String id) {
        return Optional.ofNullable(handshakes.get(id)).map(Handshake::directory).orElse("");
    }

    /// This member's own incarnation.
    public String ownIncarnation() {
        return staleCopies.incarnation();
    }

    /// Asks a member for its term, as a strong read does.
    public CompletableFuture<Long> term(Peer member, Duration limit) {
        return context.peers().term(member, it -> staleCopies.recognises(member.id(), it), limit);
    }

    /// The zone that a member has last reported, or empty.
    public String zone(String id) {
        return Optional.ofNullable(handshakes.get(id)).map(Handshake::zone).orElse("");
    }

    /// The members that last reported that they have no autopilot.
    public List<String> withoutAutopilot() {
        return handshakes.values().stream()
                .filter(it -> !it.autopilot())
                .map(Handshake::node)
                .sorted()
                .toList();
    }

    /// A follower's lag in committed entries; -1 if it is unresponsive or stalled.
    public long lag(String id) {
        return report(id).isStalled()
                ? -1
                : followers.lag(id, context.committedIndex(), context.timeout());
    }

    /// See [Followers#isUnserved].
    public boolean isUnserved(String id) {
        return followers.isUnserved(id, context.timeout());
    }

    /// The reason why writes would stall if they had to wait for a follower.
    public Optional<String> problem(String id) {
        if (report(id).isStalled()) {
            return Optional.of("is stalled");
        }
        long lag = lag(id);
        if (lag >= 0 && !followers.hasEntries(id)) { // a candidate ignores the vote of an empty log
            return Optional.of("has acknowledged no entry yet");
        }
        return lag >= 0 && lag <= MAX_LAG
                ? Optional.empty()
                : Optional.of(lag < 0 ? SILENT : "is " + lag + " entries behind");
    }

    /// Whether a member could vote and acknowledge a write now.
    public boolean isReady(String id) {
        return problem(id).isEmpty() && followers.canVote(id);
    }
}
