package concord.raft;

import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Settings;
import concord.core.spi.Engine.EngineStatus;
import concord.core.spi.Observer;
import concord.core.spi.Surroundings;
import concord.raft.apply.LogClock;
import concord.raft.apply.LogMachine;
import concord.raft.apply.StateCheck;
import concord.raft.commit.GroupCommitter;
import concord.raft.commit.Router;
import concord.raft.commit.TraceSteps;
import concord.raft.config.NetworkSettings;
import concord.raft.disk.DataDirectory;
import concord.raft.form.CommonCapabilities;
import concord.raft.read.AppliedIndex;
import concord.raft.read.ReadBarrier;
import concord.raft.server.RaftMember;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/// The way Raft runs: standalone, or as a member of a networked cluster.
abstract class RaftMode implements ReadBarrier.Raft, AutoCloseable {

    /// The engine components that a mode uses.
    ///
    /// @param common the shared capabilities, which the mode keeps up to date
    /// @param readCompleter completes waiting reads
    /// @param stop stops the member, with the reason
    record Components(
            GroupCommitter committer,
            LogMachine logMachine,
            AppliedIndex applied,
            StateCheck check,
            TraceSteps steps,
            LogClock clock,
            Executor readCompleter,
            Observer observer,
            CommonCapabilities common,
            Consumer<String> stop) {}

    private static final System.Logger LOG = System.getLogger("concord.raft");
    private static final long TELL_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LogClock clock;
    private final CompletableFuture<Void> led = new CompletableFuture<>();
    private volatile boolean leading;
    private volatile long lastReplayed = Long.MAX_VALUE;
    private boolean isClosed;

    /// @param clock log time, which the leader drives
    RaftMode(LogClock clock) {
        this.clock = clock;
    }

    /// Creates the mode that the settings select.
    static RaftMode open(
            Settings settings,
            Surroundings surroundings,
            DataDirectory directory,
            Components member)
            throws IOException {
        return NetworkSettings.isAlone(settings)
                ? new SoloMode(settings, directory, member)
                : new ClusterMode(settings, surroundings, directory, member);
    }

    abstract RaftMember raft();

    abstract Router router();

    /// The log directory, if this member already belongs to a cluster.
    abstract Optional<Path> segments();

    /// Starts Raft. Blocks until a cluster is formed or joined.
    abstract void start() throws IOException;

    /// Waits until the member is ready to serve, or until startup should continue without a leader.
    ///
    /// @param stopped supplies the reason the member stopped, or null while it runs
    abstract void awaitReady(Supplier<@Nullable String> stopped);

    /// Runs periodic maintenance. Called by one thread.
    abstract void watch();

    abstract CompletableFuture<Void> barrier(Consistency level);

    abstract Cluster cluster();

    /// The failure, if Raft has stopped on its own.
    abstract Optional<Throwable> failure();

    @Override
    public final boolean isLeading() {
        return leading;
    }

    @Override
    public OptionalLong leads() {
        return leading ? raft().leads() : OptionalLong.empty();
    }

    @Override
    public final long committedIndex() {
        return raft().committedIndex();
    }

    /// Called when this member is elected and ready. It acts as leader once it knows the log time.
    final void elected() {
        if (raft().leads().isPresent()) {
            var _ = learnTime().thenRun(() -> leading(true));
        }
    }

    /// Called when this member loses leadership.
    final void deposed() {
        leading(false);
    }

    /// Completes, within a short timeout, when this member can provide the log time.
    abstract CompletableFuture<Void> learnTime();

    private void leading(boolean begins) {
        synchronized (led) {
            leading = begins;
            if (begins && raft().leads().isEmpty()) {
                leading = false; // leadership was lost before this notification
            }
            if (leading) {
                clock.lead();
                led.complete(null);
            }
        }
        router().update();
    }

    /// Called when Raft has started. The member may have been elected before [#raft] knew its
    /// group, and that notification is not repeated.
    final void started() {
        lastReplayed = raft().lastLogIndex();
        elected();
    }

    /// Whether an entry was in the log when this member started.
    final boolean isReplayed(long index) {
        return index <= lastReplayed;
    }

    /// Waits until this member leads or has stopped, logging replay progress.
    ///
    /// @return false on timeout
    final boolean awaitLeading(Supplier<@Nullable String> stopped, long limitNanos) {
        long start = System.nanoTime();
        long told = start;
        while (stopped.get() == null && !led.isDone()) {
            long now = System.nanoTime();
            if (now - start > limitNanos) {
                return false;
            }
            if (now - told > TELL_EVERY_NANOS) {
                told = now;
                LOG.log(
                        System.Logger.Level.INFO,
                        "Replaying the log: at index {0,number,#} of {1,number,#}.",
                        raft().status(Optional.empty()).appliedIndex(),
                        raft().lastLogIndex());
            }
            try {
                led.get(50, TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ConcordException.OpenFailed("interrupted while opening", e);
            } catch (ExecutionException | TimeoutException e) {
                LOG.log(System.Logger.Level.TRACE, "not leading yet");
            }
        }
        return true;
    }

    /// Called when the leader changes.
    final void changed() {
        router().update();
    }

    /// A configuration was applied.
    void membersChanged(RaftConfiguration configuration) {
        changed();
    }

    final void beginSession(long known) {
        router().beginSession(known);
    }

    final long term() {
        return raft().term();
    }

    final void purgeLog(long index) {
        raft().purgeLog(index);
    }

    /// Raft's status.
    ///
    /// @param problem any other reason why the member cannot serve
    final EngineStatus status(Optional<String> problem) {
        return raft().status(noLeaderReason().or(() -> problem));
    }

    /// Transfers leadership, if held, before the member closes.
    void leave() {}

    abstract void end();

    /// Stops Raft. A second call waits for the first, because only then are the files released.
    @Override
    public final synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            end();
        }
    }
}
