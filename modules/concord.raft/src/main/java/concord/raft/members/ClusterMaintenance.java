package concord.raft.members;

import concord.core.spi.PeerReport;
import concord.raft.apply.LogClock;
import concord.raft.health.HealthReport;
import concord.raft.message.Handshake;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import concord.raft.peer.PeerService;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Periodic maintenance of a cluster member. It synchronizes log time with the leader, so that it
/// can continue from there if elected, replaces connections after a network partition and, on the
/// leader, triggers the state comparison.
public final class ClusterMaintenance implements PeerReport.Source, AutoCloseable {

    private static final System.Logger LOG = System.getLogger("concord.raft");
    private static final long CLOCK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long PROBE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// For a member that answers on an unbroken stream, and so has nothing new to report.
    private static final long CALM_PROBE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// Only the leader needs to know soon that a learner is gone.
    private static final long LEARNER_PROBE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long INQUIRY_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// The minimum time a new leader waits for a slow member to report the log time. Without a
    /// reply it uses its wall clock, and a wrong wall clock expires leases early.
    private static final Duration MIN_CLOCK_TIMEOUT = Duration.ofMillis(1_500);

    /// Longer than a probe's timeout, because the other member may be starting too.
    private static final Duration GREETING_TIMEOUT = Duration.ofSeconds(2);

    /// This many consecutive missed probes indicate a partition rather than a pause.
    private static final int PARTITION_MISSES = 3;

    /// An unresponsive member.
    ///
    /// @param misses the number of consecutive missed probes
    /// @param why the failure of the first one
    private record Silence(int misses, String why) {
        Silence longer() {
            return new Silence(misses + 1, why);
        }

        boolean isPartition() {
            return misses >= PARTITION_MISSES;
        }
    }

    /// A probe that was answered.
    ///
    /// @param session see [Links#session]
    private record Answer(long session, long nanos) {}

    private final ClusterView view;
    private final Links links;
    private final LogClock clock;
    private final Duration silence;
    private final long checkEveryNanos;
    private final Runnable checkStates;
    private final AtomicBoolean checking = new AtomicBoolean();
    private final Set<String> asked = ConcurrentHashMap.newKeySet();
    private final Map<String, Silence> silent = new ConcurrentHashMap<>();
    private final Map<String, Answer> answers = new ConcurrentHashMap<>();
    private final Map<String, PeerReport> reports = new ConcurrentHashMap<>();
    private final Map<String, HealthReport> health = new ConcurrentHashMap<>();
    private final Set<String> manual = ConcurrentHashMap.newKeySet();
    private long lastProbe;
    private long askedLearners = System.nanoTime() - LEARNER_PROBE_INTERVAL_NANOS;
    private long askedClock;
    private long checked = System.nanoTime();
    private long hadLeader = System.nanoTime();
    private long lastInquiry;
    private boolean everHadLeader;
    private volatile boolean closed;

    public ClusterMaintenance(
            ClusterView view,
            Links links,
            LogClock clock,
            Duration silence,
            Duration checkInterval,
            Runnable checkStates) {
        this.view = view;
        this.links = links;
        this.clock = clock;
        this.silence = silence;
        this.checkEveryNanos = TimeUnit.NANOSECONDS.convert(checkInterval);
        this.checkStates = checkStates;
    }

    /// Runs the tasks that are due. Called periodically by one thread.
    public void tick() {
        long now = System.nanoTime();
        Optional<Peer> leader = view.heardLeader();
        if (view.isLeading() || leader.isPresent()) {
            hadLeader = now;
            everHadLeader = true;
        }
        if (leader.isPresent() && now - askedClock > CLOCK_EVERY_NANOS) {
            askedClock = now;
            var unused = askClock(leader.get());
        }
        probeMembers(now);
        if (view.isLeading() && checkEveryNanos > 0 && now - checked > checkEveryNanos) {
            checked = now;
            check();
        }
    }

    /// Whether this member once had a leader and has now been without one long enough to
    /// investigate.
    public boolean isWithoutLeader() {
        return everHadLeader && System.nanoTime() - hadLeader > 2 * silence.toNanos();
    }

    /// Rate-limits the investigation: returns true once per interval while there is no leader.
    public boolean shouldAskWhyNoLeader() {
        long now = System.nanoTime();
        boolean isLost = isWithoutLeader() && now - lastInquiry > INQUIRY_INTERVAL_NANOS;
        if (isLost) {
            lastInquiry = now;
        }
        return isLost;
    }

    /// Asks the leader for the log time.
    public CompletableFuture<Void> askClock(Peer leader) {
        return time(leader, view.raft().term(), silence)
                .exceptionally(e -> {
                    answers.remove(leader.id());
                    LOG.log(
                            System.Logger.Level.DEBUG,
                            "cannot get the log time from the leader",
                            e);
                    return null;
                });
    }

    /// Asks all other members for the log time, unless it is already known. Retries once if none
    /// replies, because the connections may be new.
    ///
    /// @return completes with the first reply, or when all requests have failed
    public CompletableFuture<Void> learnTime() {
        return askAll().thenCompose(ignored -> askAll());
    }

    private CompletableFuture<Void> askAll() {
        CompletableFuture<Void> learned = new CompletableFuture<>();
        if (clock.isKnown()) {
            learned.complete(null);
            return learned;
        }
        Duration timeout = silence.compareTo(MIN_CLOCK_TIMEOUT) > 0 ? silence : MIN_CLOCK_TIMEOUT;
        CompletableFuture<?>[] answers =
                view.others().stream()
                        .map(peer ->
                                time(peer, view.raft().term() - 1, timeout)
                                        .thenRun(() -> learned.complete(null)))
                        .toArray(CompletableFuture[]::new);
        var unused =
                CompletableFuture.allOf(answers)
                        .whenComplete((result, failure) -> learned.complete(null));
        return learned;
    }

    private CompletableFuture<Void> time(Peer peer, long assumedTerm, Duration timeout) {
        long asked = System.nanoTime();
        return links.askQuickly(peer.address(), PeerCall.CLOCK, new byte[0], timeout)
                .thenAccept(answer ->
                        clock.heard(
                                LogClock.Reading.read(answer, assumedTerm),
                                Duration.ofNanos(System.nanoTime() - asked)));
    }

    /// Probes every member for its handshake, which shows that it is alive and reports its
    /// capabilities. A member that returns after a partition gets a new connection, because TCP
    /// retransmits on the old one at ever longer intervals.
    private void probeMembers(long now) {
        if (now - lastProbe < PROBE_INTERVAL_NANOS) {
            return;
        }
        lastProbe = now;
        List<Peer> others = view.others();
        forgetAllBut(others);
        boolean asksLearners =
                view.isLeading()
                        || (!isWithoutLeader()
                                && now - askedLearners > LEARNER_PROBE_INTERVAL_NANOS);
        if (asksLearners) {
            askedLearners = now;
        }
        for (Peer peer : asksLearners ? others : view.otherVoters()) {
            if (isDue(peer, now) && asked.add(peer.id())) {
                answers.remove(peer.id());
                var unused =
                        hello(peer, silence)
                                .whenComplete((isMember, failure) -> {
                                    asked.remove(peer.id());
                                    if (failure != null) {
                                        silent(peer, PeerService.reason(failure));
                                    } else if (!isMember) {
                                        silent(peer, "a different member answers at that address");
                                    } else {
                                        heard(peer);
                                    }
                                });
            }
        }
    }

    private void forgetAllBut(List<Peer> others) {
        List<String> names = others.stream().map(Peer::id).toList();
        Stream.of(silent.keySet(), answers.keySet(), reports.keySet(), health.keySet(), manual)
                .forEach(known -> known.retainAll(names));
    }

    private boolean isDue(Peer peer, long now) {
        Answer last = answers.get(peer.id());
        return last == null
                || !canServe(peer.id())
                || last.session == 0
                || last.session != links.session(peer.address())
                || now - last.nanos > CALM_PROBE_INTERVAL_NANOS
                || isWithoutLeader();
    }

    /// Asks members for their handshakes, and waits until each has replied or failed.
    public void greet(List<Peer> peers) {
        List<CompletableFuture<Boolean>> replies =
                peers.stream()
                        .map(peer -> hello(peer, GREETING_TIMEOUT).exceptionally(failure -> false))
                        .toList();
        replies.forEach(CompletableFuture::join);
    }

    /// Completes with whether the expected member replied.
    private CompletableFuture<Boolean> hello(Peer peer, Duration timeout) {
        Instant sent = Instant.ofEpochMilli(System.currentTimeMillis());
        return links.askQuickly(peer.address(), PeerCall.HELLO, new byte[0], timeout)
                .thenApply(Handshake::read)
                .thenApply(told -> {
                    boolean isMember = view.heard(peer, told);
                    if (isMember) {
                        health.put(peer.id(), told.health());
                        reports.put(peer.id(), told.report(sent, Instant.now()));
                        if (told.autopilot()) {
                            manual.remove(peer.id());
                        } else {
                            manual.add(peer.id());
                        }
                    }
                    return isMember;
                });
    }

    @Override
    public List<PeerReport> peerReports() {
        return view.others().stream()
                .map(Peer::id)
                .sorted()
                .flatMap(id -> Stream.ofNullable(reports.get(id)))
                .toList();
    }

    private void silent(Peer peer, String why) {
        silent.merge(peer.id(), new Silence(1, why), (known, silence) -> known.longer());
    }

    private void heard(Peer peer) {
        answers.put(peer.id(), new Answer(links.session(peer.address()), System.nanoTime()));
        @Nullable Silence ended = silent.remove(peer.id());
        if (ended != null && ended.isPartition() && !closed) {
            links.bulk(peer.address()).renew();
        }
    }

    /// The reason a member is unreachable, if it has missed several probes.
    public Optional<String> silence(String id) {
        return Optional.ofNullable(silent.get(id)).filter(Silence::isPartition).map(Silence::why);
    }

    /// Whether a member is unreachable or stalled.
    public boolean isMissing(String id) {
        return silence(id).isPresent() || health(id).isStalled();
    }

    /// What a member has last reported about itself.
    public HealthReport health(String id) {
        return health.getOrDefault(id, HealthReport.UNREPORTED);
    }

    /// Whether a member has reported that it can serve.
    public boolean canServe(String id) {
        return health.containsKey(id) && health(id).canServe();
    }

    /// The members that last reported that they have no autopilot.
    public List<String> withoutAutopilot() {
        return manual.stream().sorted().toList();
    }

    private void check() {
        if (checking.compareAndSet(false, true)) {
            Thread.startVirtualThread(() -> {
                try {
                    checkStates.run();
                } catch (RuntimeException e) {
                    if (!closed) {
                        LOG.log(
                                System.Logger.Level.WARNING,
                                "cannot compare the members' states",
                                e);
                    }
                } finally {
                    checking.set(false);
                }
            });
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
