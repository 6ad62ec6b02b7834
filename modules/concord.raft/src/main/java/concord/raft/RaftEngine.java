package concord.raft;

import concord.core.Cluster;
import concord.core.ClusterSettings;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Quorum;
import concord.core.Settings;
import concord.core.request.Seat;
import concord.core.request.Seating;
import concord.core.request.Surviving;
import concord.core.spi.Engine;
import concord.core.spi.Engine.EngineStatus;
import concord.core.spi.Event;
import concord.core.spi.Machine;
import concord.core.spi.MemoryBounds;
import concord.core.spi.Observer;
import concord.core.spi.Origin;
import concord.core.spi.Proposal;
import concord.core.spi.Surroundings;
import concord.core.spi.VitalThreads;
import concord.raft.apply.LogClock;
import concord.raft.apply.LogListener;
import concord.raft.apply.LogMachine;
import concord.raft.apply.SkippedEntries;
import concord.raft.apply.StateCheck;
import concord.raft.apply.WholeLogCopy;
import concord.raft.bootstrap.CommonCapabilities;
import concord.raft.commit.Batch;
import concord.raft.commit.GroupCommitter;
import concord.raft.commit.HeapGuard;
import concord.raft.commit.InFlightBatches;
import concord.raft.commit.TraceSteps;
import concord.raft.config.NetworkSettings;
import concord.raft.config.RaftSettings;
import concord.raft.disk.DataDirectory;
import concord.raft.disk.DiskGuard;
import concord.raft.disk.DiskSpace;
import concord.raft.disk.LogProgress;
import concord.raft.disk.Snapshots;
import concord.raft.disk.TailRepair;
import concord.raft.health.Watchdog;
import concord.raft.heap.StartupHeapCheck;
import concord.raft.members.Reception;
import concord.raft.members.SoloCluster;
import concord.raft.message.Capabilities;
import concord.raft.peer.Leadership;
import concord.raft.read.AppliedIndex;
import concord.raft.server.RaftMember;
import concord.raft.server.RatisConfiguration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/// The engine of a durable member: group committer, Ratis and state machine.
///
/// A batch goes from the committer to Ratis' division on the leader, is fsynced to the logs, and is
/// applied by [LogMachine] on every member. Its futures complete on the proposing member, on a
/// dedicated thread. A standalone member takes a shorter path: [SoloMode].
///
/// Fail-stop: an entry that cannot be applied or written stops the member. It then serves nothing,
/// and reports the reason in [#status], in every error and to the observer.
final class RaftEngine implements Engine, Seating, Surviving, LogListener {

    private static final System.Logger LOG = System.getLogger("concord.raft");
    private static final Duration MAINTENANCE_INTERVAL = Duration.ofMillis(100);
    private static final int TICKS_PER_PURGE = 10;
    private static final Duration DRAIN_LIMIT = Duration.ofSeconds(2);
    private static final Duration LAST_SNAPSHOT_LIMIT = Duration.ofSeconds(2);

    /// A smaller log replays as fast as a snapshot loads, and shutdown is faster without one.
    private static final long LAST_SNAPSHOT_LOG_BYTES = 4 << 20;

    private final String node;
    private final MemoryBounds own;
    private final Observer observer;
    private final Machine machine;
    private final DataDirectory directory;
    private final GroupCommitter committer;
    private final Snapshots snapshots;
    private final LogMachine logMachine;
    private final LogClock clock;
    private final CommonCapabilities common;
    private final DiskGuard disk;
    private final HeapGuard heap;
    private final Watchdog watchdog;
    private final StartupHeapCheck startupHeap = new StartupHeapCheck();
    private final AppliedIndex applied;
    private final StateCheck check;
    private final Settings settings;
    private final Surroundings surroundings;
    private final RaftMode.Components components;
    private volatile RaftMode mode;
    private final AtomicReference<@Nullable String> stopped = new AtomicReference<>();
    private volatile ConcordException.@Nullable OpenFailed refusedStart;
    private final ExecutorService completer =
            Executors.newSingleThreadExecutor(daemon("concord-complete"));
    private final ExecutorService readCompleter =
            Executors.newSingleThreadExecutor(daemon("concord-read"));
    private final ScheduledExecutorService maintenance =
            Executors.newSingleThreadScheduledExecutor(daemon("concord-maintenance"));

    /// Apart from the maintenance, which a hanging disk holds up.
    private final ScheduledExecutorService watching =
            Executors.newSingleThreadScheduledExecutor(daemon("concord-watchdog"));

    private int ticks;
    private volatile boolean started;
    private final ReentrantLock closing = new ReentrantLock();
    private boolean closed;

    /// Nothing is served before [#start].
    ///
    /// @param settings adjusted by [DataDirectory#withStoredLimits]
    RaftEngine(
            Settings settings,
            Capabilities own,
            Machine machine,
            Observer observer,
            Surroundings surroundings,
            DataDirectory directory)
            throws IOException {
        this.node = settings.get(Settings.NODE_ID);
        this.own = MemoryBounds.of(settings);
        this.observer = observer;
        this.machine = machine;
        this.directory = directory;
        this.clock = new LogClock(surroundings);
        this.common = new CommonCapabilities(node, own, machine::reachedFormat);
        this.committer =
                new GroupCommitter(
                        completer,
                        node,
                        InFlightBatches.newSession(surroundings.wallClock().millis()),
                        settings.get(Settings.PENDING_MAX_BYTES),
                        this::requireRoom);
        DiskSpace room = new DiskSpace(directory.root(), settings.get(RaftSettings.DISK_RESERVE));
        this.snapshots =
                new Snapshots(
                        machine,
                        observer,
                        settings.get(RaftSettings.SNAPSHOT_LOG_BYTES),
                        NetworkSettings.keptLogBytes(settings),
                        room,
                        this::purgeLog);
        TraceSteps steps = new TraceSteps(node, observer);
        this.logMachine =
                new LogMachine(
                        machine, snapshots, this, clock, steps, new SkippedEntries(settings));
        this.disk =
                new DiskGuard(
                        directory.root(),
                        room,
                        committer.budget(),
                        snapshots,
                        logMachine::makeSnapshot,
                        observer);
        this.applied = new AppliedIndex(readCompleter);
        this.check = new StateCheck(machine);
        this.watchdog = new Watchdog(node);
        this.settings = settings;
        this.surroundings = surroundings;
        this.components =
                new RaftMode.Components(
                        committer,
                        logMachine,
                        applied,
                        check,
                        steps,
                        clock,
                        readCompleter,
                        observer,
                        common,
                        watchdog,
                        disk,
                        () -> machine.heldBytes(bounds(this.own).historyBytes()),
                        this::stopBecause);
        this.mode =
                ClusterSettings.isStandalone(settings)
                        ? new SoloMode(settings, directory, components)
                        : new ClusterMode(settings, surroundings, directory, components);
        // Created last, because it stays registered with the JVM until it is closed.
        this.heap = new HeapGuard(committer.budget());
    }

    void start() throws IOException {
        Optional<Path> segments = mode.segments();
        if (segments.isPresent()) {
            TailRepair.repair(segments.get(), directory.repaired(), observer);
        }
        try {
            mode.start();
            mode.started();
        } catch (IOException | RuntimeException e) {
            Optional<ConcordException.OpenFailed> damage =
                    segments.isPresent() ? TailRepair.findDamage(segments.get()) : Optional.empty();
            if (damage.isPresent()) {
                throw damage.get();
            }
            throw e;
        }
        var unused =
                maintenance.scheduleWithFixedDelay(
                        this::maintain, 0, MAINTENANCE_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        long millis = Watchdog.INTERVAL.toMillis();
        unused =
                watching.scheduleWithFixedDelay(
                        this::watchProgress, millis, millis, TimeUnit.MILLISECONDS);
        mode.awaitReady(stopped::get);
        replayWithoutLeader();
        ConcordException.OpenFailed refused = refusedStart;
        if (refused != null) {
            throw refused;
        }
        startupHeap.require(1);
        String why = stopped.get();
        if (why != null) {
            throw new ConcordException.OpenFailed(why);
        }
        started = true;
    }

    /// Otherwise the survivor of a lost majority would show only its last snapshot.
    private void replayWithoutLeader() throws IOException {
        Optional<LogProgress> progress = logMachine.progress();
        if (progress.isEmpty() || stopped.get() != null || mode.noLeaderReason().isEmpty()) {
            return;
        }
        CompletableFuture<Void> reached = new CompletableFuture<>();
        applied.await(progress.get().recommit(), reached);
        try {
            reached.get();
        } catch (ExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "the member has stopped, and reports why", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConcordException.OpenFailed("interrupted while opening", e);
        }
    }

    @Override
    public <T> T betweenEntries(Supplier<T> read) {
        return logMachine.betweenEntries(read);
    }

    @Override
    public boolean copyWithWholeLog(Machine copy, long maxBytes) {
        return new WholeLogCopy(logMachine, machine, new SkippedEntries(settings))
                .into(copy, maxBytes);
    }

    private void requireRoom(long moreBytes) {
        MemoryBounds bounds = bounds(own);
        try {
            bounds.check(machine.heldBytes(bounds.historyBytes()), moreBytes);
        } catch (ConcordException.Overloaded full) {
            throw common.smallestMember()
                    .map(id ->
                            new ConcordException.Overloaded(
                                    full.getMessage() + ". Member " + id + " has the lowest limit"))
                    .orElse(full);
        }
    }

    @Override
    public MemoryBounds bounds(MemoryBounds own) {
        return own.within(common.now().storeMaxBytes());
    }

    @Override
    public void requireMemory() {
        heap.requireRoom();
    }

    @Override
    public void propose(Proposal proposal, long timeoutNanos) {
        common.requireRead(proposal.format());
        committer.propose(proposal, timeoutNanos);
    }

    @Override
    public boolean withdraw(Proposal proposal) {
        return committer.withdraw(proposal);
    }

    @Override
    public CompletableFuture<Void> barrier(Consistency level) {
        String why = stopped.get();
        return why == null
                ? mode.barrier(level)
                : CompletableFuture.failedFuture(new ConcordException.Unavailable(why));
    }

    @Override
    public CompletableFuture<Void> awaitedBarrier(Consistency level) {
        return stopped.get() == null ? mode.awaitedBarrier(level) : barrier(level);
    }

    @Override
    public @Nullable Batch find(Origin origin) {
        return committer.find(origin);
    }

    @Override
    public void onApplied(Batch batch) {
        committer.applied(batch);
        observer.on(new Event.Committed(batch.proposals().size(), batch.waited(System.nanoTime())));
    }

    @Override
    public void onTimed(long index, int commands, long nanos) {
        if (!started) {
            long last = mode.lastLogIndex();
            startupHeap.require(index < last ? (double) index / last : 1);
        }
        observer.on(new Event.Applied(index, commands, nanos));
    }

    /// A local entry that was not admitted is either a duplicate or will be resent in order. There
    /// are two exceptions: a session below an earlier one, caused by a clock that went back, and
    /// one that was forgotten after its first entry, while a thousand other members came and went.
    @Override
    public void onNotAdmitted(Origin origin, Optional<Origin> last) {
        if (committer.find(origin) == null) {
            return;
        }
        if (last.isPresent() && last.get().session() > origin.session()) {
            mode.beginSession(last.get().session());
        } else if (last.isEmpty()
                && committer.find(new Origin(node, origin.session(), 1)) == null) {
            mode.beginSession(origin.session());
        }
    }

    @Override
    public void onAdvanced(long index) {
        applied.advance(index);
    }

    @Override
    public void onCheck(long index) {
        if (mode.isReplayed(index)) {
            check.skip(index);
        } else {
            check.at(index);
        }
    }

    @Override
    public void onReplaced(long index) {
        machine.last(node).ifPresent(committer::overtaken);
    }

    @Override
    public void onLeaderReady() {
        mode.elected();
    }

    @Override
    public void onNotLeader() {
        mode.deposed();
    }

    @Override
    public void onLeaderChanged(String leader) {
        observer.on(new Event.LeaderChanged(node, leader, mode.term()));
        mode.changed();
    }

    @Override
    public void onMembersChanged(RaftConfiguration configuration) {
        mode.membersChanged(configuration);
    }

    @Override
    public void onFailed(String reason, Throwable cause) {
        if (cause instanceof ConcordException.OpenFailed refused) {
            refusedStart = refused;
        }
        if (stop(reason)) {
            observer.on(new Event.Failed(node, reason, cause));
            // Lets the others continue without this member. Not on Ratis' thread: closing joins it.
            Thread.startVirtualThread(mode::close);
        }
    }

    @Override
    public int commandFormat() {
        return common.now().commandFormat();
    }

    @Override
    public void stop(String reason, Throwable cause) {
        onFailed(reason, cause);
    }

    @Override
    public long valueMaxBytes() {
        return common.now().valueMaxBytes();
    }

    @Override
    public long entryMaxBytes() {
        return RatisConfiguration.entryMaxBytes(valueMaxBytes());
    }

    private void stopBecause(String reason) {
        onFailed(reason, new IllegalStateException(reason));
    }

    /// Stops serving. Only the first call has an effect, and its reason is kept.
    private boolean stop(String reason) {
        boolean first = stopped.compareAndSet(null, reason);
        if (first) {
            logMachine.end();
            committer.stop(reason);
            applied.fail(new ConcordException.Unavailable(reason));
        }
        return first;
    }

    private void maintain() {
        try {
            committer.expire(System.nanoTime(), mode.noLeaderReason().orElse(Leadership.NO_LEADER));
            if (stopped.get() == null) {
                mode.maintain();
                mode.failure()
                        .ifPresent(cause -> onFailed(String.valueOf(cause.getMessage()), cause));
                disk.check();
                maintainLog();
                heap.check();
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "periodic maintenance failed", e);
        } catch (Error e) { // the executor would end the schedule without a word
            new VitalThreads(this::stop).died(Thread.currentThread(), e);
        }
    }

    private void watchProgress() {
        try {
            if (stopped.get() == null) {
                mode.watchProgress();
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "the log is being opened or closed", e);
        } catch (Error e) {
            new VitalThreads(this::stop).died(Thread.currentThread(), e);
        }
    }

    /// Compacts the log up to the last snapshot.
    private void purgeLog() {
        try {
            long index = snapshots.cleanUp();
            assert index <= snapshots.durableIndex()
                    : "only a durable snapshot lets the log be purged (Raft paper, §7)";
            if (index >= 0 && stopped.get() == null) {
                mode.purgeLog(index);
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot delete old log segments and snapshots", e);
        }
    }

    /// Retries compaction periodically: a segment may have been closed, or free space may have
    /// shrunk.
    private void maintainLog() throws IOException {
        logMachine.recordCommit();
        if (ticks++ % TICKS_PER_PURGE == 0) {
            purgeLog();
            logMachine.recordSyncedIndex();
        }
    }

    @Override
    public long timeMillis() {
        return clock.now();
    }

    @Override
    public EngineStatus status() {
        String why = stopped.get();
        if (why != null) {
            return RaftMember.stopped(Optional.of(why));
        }
        return mode.status(watchdog.problem().or(disk::problem).or(mode::problem));
    }

    @Override
    public Optional<Quorum> quorum() {
        return mode.quorum();
    }

    @Override
    public Cluster cluster() {
        return mode.cluster();
    }

    @Override
    public List<Seat> seats() {
        return mode.seats();
    }

    @Override
    public void change(Change change, Seat seat) {
        Reception.newcomer(seat); // a wrong address opens no port
        networked().cluster().change(change, seat);
    }

    /// Makes a standalone member a cluster of one.
    private ClusterMode networked() {
        closing.lock();
        try {
            String why = stopped.get();
            if (why != null) {
                throw new ConcordException.Unavailable(why);
            }
            if (mode instanceof ClusterMode cluster) {
                return cluster;
            }
            if (!settings.get(ClusterSettings.INITIAL_ONLY)) {
                throw SoloCluster.alone();
            }
            // On that thread, no caller's interrupt can close a file, and no purge runs meanwhile.
            ClusterMode cluster = CompletableFuture.supplyAsync(this::openPort, maintenance).join();
            cluster.awaitReady(stopped::get);
            return cluster;
        } catch (CompletionException e) {
            throw new ConcordException.ConditionFailed(
                    "member "
                            + node
                            + " cannot open its Raft port: "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage());
        } finally {
            closing.unlock();
        }
    }

    /// Hands the log to Ratis, and keeps the state. Callers wait as they do for an election, and
    /// the batches in flight are resent. Wrong settings or a port in use change nothing.
    private ClusterMode openPort() {
        Settings networked = StoredCluster.networked(settings, Optional.empty());
        ClusterMode cluster;
        try {
            cluster = new ClusterMode(networked, surroundings, directory, components);
        } catch (IOException e) {
            throw new CompletionException(e);
        }
        committer.disconnect();
        mode.close();
        mode = cluster;
        try {
            snapshots.keep(NetworkSettings.keptLogBytes(networked));
            snapshots.abandon();
            StoredCluster.found(networked, directory);
            String why = stopped.get();
            if (why != null) { // after a failed sync, only a new start may read the log
                throw new IOException(why);
            }
            cluster.start();
            cluster.started();
            return cluster;
        } catch (IOException | RuntimeException | Error e) {
            onFailed(
                    "this member could not become a cluster ("
                            + e.getMessage()
                            + "). Nothing that was acknowledged is lost; start it again",
                    e);
            throw new CompletionException(e);
        }
    }

    @Override
    public void close() {
        closing.lock();
        try {
            if (!closed) {
                closed = true;
                leaveAndEnd();
            }
        } finally {
            closing.unlock();
        }
    }

    private void leaveAndEnd() {
        String why = "member " + node + " is closed";
        boolean wasServing = stopped.get() == null;
        // An interrupt that has ended the opening asks for an orderly stop.
        boolean wasInterrupted = !started && Thread.interrupted();
        committer.budget().end(why);
        if (wasServing && mode.status(Optional.empty()).problem().isEmpty()) {
            mode.handOver();
            committer.budget().drain(DRAIN_LIMIT.toNanos());
        }
        if (wasServing) {
            mode.leave();
        }
        // An interrupt may only end the wait above: writing from an interrupted thread closes the
        // channel, and a component left open would keep its files.
        wasInterrupted |= Thread.interrupted();
        try {
            end(why, wasServing);
        } finally {
            directory.close();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void end(String why, boolean wasServing) {
        maintenance.shutdownNow();
        watching.shutdownNow();
        heap.close();
        stop(why);
        mode.close();
        // Nothing is applied any more, so the state may be captured from here.
        snapshots.finish(
                wasServing ? logMachine.lastWhole() : null,
                LAST_SNAPSHOT_LOG_BYTES,
                LAST_SNAPSHOT_LIMIT);
        check.close();
        completer.close();
        readCompleter.close();
    }

    private static ThreadFactory daemon(String name) {
        return Thread.ofPlatform().daemon().name(name).factory();
    }
}
