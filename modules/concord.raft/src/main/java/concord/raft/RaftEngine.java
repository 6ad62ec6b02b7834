package concord.raft;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.Cluster;
import concord.core.ClusterSettings;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Quorum;
import concord.core.Settings;
import concord.core.engine.Engine;
import concord.core.engine.Engine.EngineStatus;
import concord.core.engine.Machine;
import concord.core.engine.MemoryBounds;
import concord.core.engine.Proposal;
import concord.core.engine.Surviving;
import concord.core.request.Seat;
import concord.core.request.Seating;
import concord.core.spi.Observer;
import concord.core.spi.Surroundings;
import concord.raft.config.NetworkSettings;
import concord.raft.disk.directory.ClockGapFile;
import concord.raft.disk.directory.DataDirectory;
import concord.raft.disk.log.LogEnd;
import concord.raft.disk.verdict.Verdict;
import concord.raft.identity.FileKeeper;
import concord.raft.life.FailStop;
import concord.raft.life.Late;
import concord.raft.life.Lifecycle;
import concord.raft.membership.leader.Seats;
import concord.raft.message.Capabilities;
import concord.raft.replication.Consensus;
import concord.raft.replication.Replica;
import concord.raft.replication.apply.LogClock;
import concord.raft.replication.server.RaftMember;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The engine of a durable member. It owns the parts that every member has, the [Replica] and the
/// [FileKeeper], and a [RaftMode] with the rest.
///
/// An entry that cannot be applied or written stops the member: see [FailStop].
final class RaftEngine implements Engine, Seating, Surviving {

    private final Settings settings;
    private final Surroundings surroundings;
    private final Observer observer;
    private final DataDirectory directory;
    private final FailStop failStop;
    private final Maintenance maintenance;
    private final Replica replica;
    private final FileKeeper files;
    private final Late<RaftMode> mode = new Late<>();

    /// Only the thread that opens the member writes it.
    private volatile boolean started;

    private final ReentrantLock closing = new ReentrantLock();

    @GuardedBy("closing")
    private boolean closed;

    /// The parts that a [FailStop] stops.
    private record Stoppable(Replica replica, FileKeeper files, Supplier<RaftMode> mode)
            implements FailStop.Member {

        @Override
        public void halt(String why) {
            replica.halt(why);
        }

        @Override
        public Optional<String> vanishedFiles() {
            return files.vanished();
        }

        @Override
        public void closeRaft() {
            mode.get().close();
        }

        @Override
        public boolean awaitOthers(BooleanSupplier goesOn) {
            return mode.get().awaitOthers(goesOn);
        }
    }

    /// Nothing is served before [#start].
    ///
    /// @param settings adjusted by [DataDirectory#withStoredLimits]
    RaftEngine(
            Settings settings,
            Capabilities own,
            Machine machine,
            Observer observer,
            Surroundings surroundings,
            DataDirectory directory,
            Lifecycle life)
            throws IOException {
        this.settings = settings;
        this.surroundings = surroundings;
        this.observer = observer;
        this.directory = directory;
        var stoppable = new Late<FailStop.Member>();
        failStop = new FailStop(settings.get(Settings.NODE_ID), observer, stoppable);
        maintenance = new Maintenance(failStop);
        var clockGap = new ClockGapFile(directory);
        var clock = new LogClock(surroundings, clockGap.millis());
        long now = surroundings.wallClock().millis();
        replica =
                new Replica(
                        settings,
                        own,
                        machine,
                        observer,
                        clock,
                        now,
                        directory.root(),
                        failStop,
                        maintenance::wake);
        files =
                new FileKeeper(
                        directory,
                        replica::consensus,
                        clockGap,
                        clock::gapMillis,
                        failStop,
                        maintenance::wake);
        stoppable.set(new Stoppable(replica, files, mode));
        enter(
                ClusterSettings.isStandalone(settings)
                        ? new SoloMode(settings, observer, directory, replica, files, life)
                        : clusterMode(settings, life));
    }

    private ClusterMode clusterMode(Settings networked, Lifecycle life) throws IOException {
        return new ClusterMode(
                networked,
                surroundings,
                observer,
                directory,
                replica,
                files,
                life,
                failStop,
                maintenance::wake);
    }

    private void enter(RaftMode next) {
        replica.attach(next.consensus());
        mode.set(next);
    }

    void start(Verdict.Open found) throws IOException {
        replica.start();
        files.start();
        mode.get().start(found);
        maintenance.start(this::tick, now -> watchProgress());
        mode.get().awaitReady();
        if (failStop.isRunning() && replica.consensus().noLeaderReason().isPresent()) {
            replica.replayCommitted();
        }
        ConcordException.OpenFailed refused = failStop.endStart();
        if (refused != null) {
            throw refused;
        }
        replica.endStart();
        failStop.requireStarting();
        started = true;
    }

    /// @return whether the member is at rest
    private boolean tick(long now) throws IOException {
        replica.expireWrites(now);
        if (!failStop.isRunning()) {
            return true;
        }
        RaftMode current = mode.get();
        current.tick(now);
        current.failure()
                .ifPresent(cause -> failStop.fail(String.valueOf(cause.getMessage()), cause));
        // The files come first, because the replica's tick fails once they are deleted.
        files.tick(now);
        return replica.tick(now) && files.isAtRest() && current.isAtRest();
    }

    /// @return whether no write is in progress
    private boolean watchProgress() {
        if (!failStop.isRunning()) {
            return true;
        }
        replica.watchProgress();
        mode.get().watchProgress();
        return !replica.watchdog().isWaiting();
    }

    @Override
    public <T> T betweenEntries(Supplier<T> read) {
        return replica.betweenEntries(read, hasLostFiles());
    }

    @Override
    public boolean hasLostFiles() {
        return failStop.hasLostFiles();
    }

    @Override
    public boolean copyWithWholeLog(Machine copy, long maxBytes) {
        return !hasLostFiles() && replica.copyWithWholeLog(copy, maxBytes);
    }

    @Override
    public MemoryBounds bounds(MemoryBounds own) {
        return own.within(replica.common().now().storeMaxBytes());
    }

    @Override
    public long logMemoryBytes() {
        return replica.consensus().logMemoryBytes();
    }

    @Override
    public void requireMemory() {
        replica.requireMemory();
    }

    @Override
    public void propose(Proposal proposal, long timeoutNanos) {
        requireRunning();
        replica.common().requireRead(proposal.format());
        maintenance.wake();
        replica.propose(proposal, timeoutNanos);
    }

    /// The status shows a stop before the replica has halted.
    private void requireRunning() {
        String why = failStop.reason();
        if (why != null) {
            throw new ConcordException.Unavailable(why);
        }
    }

    @Override
    public boolean withdraw(Proposal proposal) {
        return replica.withdraw(proposal);
    }

    @Override
    public CompletableFuture<Void> barrier(Consistency level) {
        String why = failStop.reason();
        // Eventual reads go on after a loss of files: a liveness probe is one, and a restart would
        // lose the data in memory.
        return why == null || (level == Consistency.EVENTUAL && hasLostFiles())
                ? replica.consensus().barrier(level)
                : CompletableFuture.failedFuture(new ConcordException.Unavailable(why));
    }

    @Override
    public CompletableFuture<Void> awaitedBarrier(Consistency level) {
        return failStop.isRunning() ? replica.consensus().awaitedBarrier(level) : barrier(level);
    }

    @Override
    public int commandFormat() {
        return replica.common().now().commandFormat();
    }

    @Override
    public void stop(String reason, Throwable cause) {
        failStop.fail(reason, cause);
    }

    @Override
    public long valueMaxBytes() {
        return replica.common().now().valueMaxBytes();
    }

    @Override
    public long timeMillis() {
        return replica.clock().now();
    }

    @Override
    public EngineStatus status() {
        String why = failStop.reason();
        if (why != null) {
            return RaftMember.stopped(Optional.of(why));
        }
        Consensus consensus = replica.consensus();
        return consensus.status(
                consensus.noLeaderReason().or(replica::problem).or(mode.get()::problem));
    }

    @Override
    public boolean isDiskFull() {
        return failStop.reason() == null
                && replica.consensus().noLeaderReason().isEmpty()
                && replica.isDiskFull();
    }

    @Override
    public Optional<Quorum> quorum() {
        return mode.get().quorum();
    }

    @Override
    public List<String> alarms() {
        return mode.get().alarms();
    }

    @Override
    public Map<String, CompletableFuture<byte[]>> searchTrails(byte[] question) {
        return mode.get().searchTrails(question);
    }

    @Override
    public Cluster cluster() {
        return mode.get().cluster();
    }

    @Override
    public List<Seat> seats() {
        return mode.get().seats();
    }

    @Override
    public void change(Change change, Seat seat) {
        Seats.address(seat); // throws for a malformed address, before a port is opened
        networked().cluster().change(change, seat);
    }

    /// Makes a standalone member a cluster of one.
    private ClusterMode networked() {
        closing.lock();
        try {
            requireRunning();
            if (mode.get() instanceof ClusterMode cluster) {
                return cluster;
            }
            if (!settings.get(ClusterSettings.INITIAL_ONLY)) {
                throw new ConcordException.InvalidRequest(SoloMode.STANDALONE);
            }
            // On the maintenance thread, no caller's interrupt can close a file, and no purge runs
            // meanwhile.
            ClusterMode cluster = CompletableFuture.supplyAsync(this::openPort, maintenance).join();
            cluster.awaitReady();
            return cluster;
        } catch (CompletionException e) {
            throw new ConcordException.ConditionFailed(
                    "member "
                            + settings.get(Settings.NODE_ID)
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
            cluster = clusterMode(networked, new Lifecycle(observer));
        } catch (IOException e) {
            throw new CompletionException(e);
        }
        replica.disconnect();
        mode.get().close();
        var end = new LogEnd(replica.consensus().lastLogIndex(), replica.consensus().term());
        enter(cluster);
        try {
            replica.expectFollowers(NetworkSettings.keptLogBytes(networked));
            StoredCluster.found(networked, directory);
            String why = failStop.reason();
            if (why != null) { // after a failed sync, only a new start may read the log
                throw new IOException(why);
            }
            cluster.start(end, Optional.empty());
            return cluster;
        } catch (Throwable e) {
            failStop.fail(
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
        String why = "member " + settings.get(Settings.NODE_ID) + " is closed";
        boolean wasServing = failStop.isRunning();
        // An interrupt that has ended the opening asks for an orderly stop.
        boolean wasInterrupted = !started && Thread.interrupted();
        replica.refuseWrites(why);
        if (wasServing && replica.consensus().noLeaderReason().isEmpty()) {
            mode.get().handOver();
            replica.drain();
        }
        if (wasServing) {
            mode.get().leave();
        }
        // An interrupt may only end the wait above: writing from an interrupted thread closes the
        // channel, and a component left open would keep its files.
        wasInterrupted |= Thread.interrupted();
        try {
            maintenance.close();
            files.recordPromises();
            failStop.close(why);
            mode.get().close();
            files.close(wasServing);
            replica.close(wasServing);
        } finally {
            directory.close();
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
