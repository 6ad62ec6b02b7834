package concord.raft.replication.apply;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.ConcordException;
import concord.core.engine.Machine;
import concord.core.engine.Origin;
import concord.core.engine.Position;
import concord.core.engine.Proposal;
import concord.core.file.Sync;
import concord.core.log.QueuedLogger;
import concord.raft.disk.RepairAdvice;
import concord.raft.disk.log.ConfigurationCodec;
import concord.raft.disk.log.LogEntry;
import concord.raft.disk.log.LogProgress;
import concord.raft.disk.snapshot.ReceivedSnapshots;
import concord.raft.disk.snapshot.Snapshots;
import concord.raft.peer.RefusedEntry;
import concord.raft.replication.commit.Batch;
import concord.raft.replication.commit.TraceSteps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.DirectLog;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachine;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/// Adapts core's state machine to Ratis. Entries are applied in order and synchronously.
///
/// Any thread may read its volatile fields. Those that tell how far it has applied change under
/// `applyLock`, and those of the group's files on the thread that opens the group or installs a
/// snapshot.
public final class LogMachine extends BaseStateMachine
        implements StateMachine.EventApi,
                StateMachine.LeaderEventApi,
                StateMachine.FollowerEventApi,
                DirectLog.Machine {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");

    /// Room for Ratis' own fields. Without it, Ratis could write an entry too large to read back.
    private static final int FRAMING_BYTES = 128;

    private final AtomicInteger pendingDrops = new AtomicInteger();
    private final Machine machine;
    private final Snapshots snapshots;
    private final LogListener listener;
    private final LogClock clock;
    private final TraceSteps steps;
    private final SkippedEntries skipped;
    private final ApplyStack stack = new ApplyStack();

    /// Held by the thread that applies, captures or restores.
    private final Object applyLock = new Object();

    private volatile boolean isPartial;
    private volatile boolean ended;
    private volatile boolean hasSkipped;

    /// The last entry actually applied, if later ones were skipped.
    private volatile @Nullable TermIndex last;

    /// The last index that this member applied before Ratis started, while it was standalone or in
    /// a [LogReplay]. Ratis reads from the snapshot on.
    private volatile long appliedAlone = -1;

    private volatile boolean isLoading;
    private volatile @Nullable LogProgress progress;
    private volatile ReceivedSnapshots received = new ReceivedSnapshots(Path.of(""));
    private volatile List<Path> transfers = List.of();

    public LogMachine(
            Machine machine,
            Snapshots snapshots,
            LogListener listener,
            LogClock clock,
            TraceSteps steps,
            SkippedEntries skipped) {
        this.machine = machine;
        this.snapshots = snapshots;
        this.listener = listener;
        this.clock = clock;
        this.steps = steps;
        this.skipped = skipped;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId groupId, RaftStorage storage)
            throws IOException {
        super.initialize(server, groupId, storage);
        appliedAlone = getLastAppliedTermIndex().getIndex();
        if (appliedAlone < 0) {
            open(storage);
        }
        progress = new LogProgress(server, groupId, received.group());
        getLifeCycle().startAndTransition(() -> {});
    }

    /// Loads the latest snapshot and purges the log that it covers.
    public void open(RaftStorage storage) throws IOException {
        received = new ReceivedSnapshots(storage.getStorageDir().getRoot().toPath());
        received.deleteAll();
        snapshots.init(storage);
        load();
        snapshots.purgeLog();
    }

    /// Whether the proposing thread may apply a proposal as the next entry.
    public boolean mayApplyOnCaller(Proposal proposal) {
        return machine.mayApplyOnCaller(proposal);
    }

    /// The origin of the last entry applied from a member.
    public Optional<Origin> lastOrigin(String node) {
        return machine.last(node);
    }

    private @Nullable TermIndex load() {
        Snapshots.@Nullable Loaded loaded;
        synchronized (applyLock) {
            loaded = stack.call(snapshots::load);
        }
        if (loaded == null) {
            return null;
        }
        setLastAppliedTermIndex(loaded.at());
        // No later entry may exist to provide the time.
        clock.applied(loaded.at().getTerm(), loaded.logTimeMillis());
        listener.onAdvanced(loaded.at().getIndex());
        return loaded.at();
    }

    /// Called by Ratis before it installs another member's snapshot. Throws while the previous
    /// snapshot is still loading, and the leader then sends it again.
    @Override
    public void pause() {
        try {
            snapshots.abandon();
            transfers = received.force();
            // Order matters: the previous snapshot may be installed and loaded at any moment.
            if (!snapshots.hasUnloadedSnapshot()
                    && !isLoading
                    && getLifeCycleState() == LifeCycle.State.PAUSED) {
                received.settle(); // the previous snapshot was not installed
            } else {
                getLifeCycle().transition(LifeCycle.State.PAUSING);
                getLifeCycle().transition(LifeCycle.State.PAUSED);
            }
            received.moveAside();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Called by Ratis when the received snapshot is installed.
    @Override
    public void reinitialize() throws IOException {
        isLoading = true;
        try {
            Sync.force(received.group());
            @Nullable TermIndex at = replaceState();
            if (at == null) {
                throw new IOException("the snapshot file is missing");
            }
            LogProgress known = progress;
            if (known != null) {
                known.recordSnapshot(at.getIndex());
            }
            listener.onReplaced(at.getIndex());
            deleteReceived();

            getLifeCycle().startAndTransition(() -> {});
            isLoading = false;
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            boolean lacksHeap =
                    e instanceof OutOfMemoryError || e.getCause() instanceof OutOfMemoryError;
            listener.onFailed(
                    "the leader's snapshot could not be loaded ("
                            + e.getMessage()
                            + "). "
                            + (lacksHeap
                                    ? "Keep data.dir, and give this member as much heap as the others"
                                    : RepairAdvice.REBUILD),
                    e);
            throw e;
        }
    }

    /// The store may take half of the heap, so the old state goes before the new one is read.
    private @Nullable TermIndex replaceState() {
        synchronized (applyLock) {
            isPartial = true;
            machine.release();
            @Nullable TermIndex at = load();
            isPartial = at == null;
            return at;
        }
    }

    /// Deletes the previous snapshots and the remains of incomplete transfers. On failure they stay
    /// until the next start.
    private void deleteReceived() {
        try {
            received.delete(transfers);
            received.settle();
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "cannot delete old or partially received snapshots",
                    e);
        }
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return snapshots.storage();
    }

    @Override
    public EventApi event() {
        return this;
    }

    @Override
    public LeaderEventApi leaderEvent() {
        return this;
    }

    @Override
    public FollowerEventApi followerEvent() {
        return this;
    }

    /// Called by Ratis before this member stands for election; see `RatisConfiguration`.
    @Override
    public void notifyExtendedNoLeader(RoleInfoProto role) {
        LogProgress known = progress;
        if (known != null) {
            known.restoreCommitIndex();
        }
    }

    /// Empty unless Ratis keeps the log.
    public Optional<LogProgress> progress() {
        return Optional.ofNullable(progress);
    }

    /// Records how far the log is committed.
    public void recordCommit() {
        TermIndex at = lastFullyApplied();
        if (at != null) {
            progress().ifPresent(it -> it.recordCommit(at));
        }
    }

    /// Reads the machine while no entry is being applied.
    ///
    /// @param isWanted whether to do so even after [#end], unless an entry is half applied
    public <T> T betweenEntries(Supplier<T> read, boolean isWanted) {
        synchronized (applyLock) {
            if (ended && (isPartial || !isWanted)) {
                throw new ConcordException.Unavailable("this member has stopped; see its log");
            }
            return read.get();
        }
    }

    /// Called by Ratis before it queues a truncation of the log.
    @Override
    public CompletableFuture<Void> truncate(long index) {
        progress().orElseThrow().beforeTruncation(index);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public long replacedFrom() {
        LogProgress known = progress;
        return known == null ? Long.MAX_VALUE : known.replacedFrom();
    }

    @Override
    public void truncating() throws IOException {
        progress().orElseThrow().requireLowered();
    }

    @Override
    public void truncated() {
        progress().orElseThrow().afterTruncation();
    }

    @Override
    public AtomicInteger pendingDrops() {
        return pendingDrops;
    }

    /// Called by Ratis before it syncs the log.
    @Override
    public CompletableFuture<Void> flush(long index) {
        return progress().orElseThrow().afterSync(index);
    }

    @Override
    public void close() throws IOException {
        super.close();
        recordCommit();
    }

    /// On the leader: stamps an entry with log time, in place.
    ///
    /// @throws RefusedEntry if it is too large for any member
    public void prepare(byte[] entry) {
        long most = listener.entryMaxBytes() - FRAMING_BYTES;
        if (entry.length > most) {
            throw new RefusedEntry(
                    LogEntry.read(ByteBuffer.wrap(entry)).origin(),
                    "the request has "
                            + entry.length
                            + " bytes, but the cluster accepts at most "
                            + most
                            + ": the smallest limits.value-max-bytes of all members applies");
        }
        LogEntry.stamp(entry, clock.stamp());
    }

    @Override
    public void applyCommitted(LogEntryProto entry) {
        if (entry.getIndex() > appliedAlone) {
            apply(entry);
        }
    }

    /// Applies the next committed entry. A failure stops the member through the listener.
    public void apply(LogEntryProto entry) {
        synchronized (applyLock) {
            if (ended) {
                skip(entry);
            } else if (entry.hasStateMachineLogEntry()) {
                applyLocked(entry);
            } else {
                notifyTermIndexUpdated(entry.getTerm(), entry.getIndex());
            }
        }
    }

    /// Skips an entry but reports it as applied. Ratis reads all committed entries before it
    /// closes, and would keep unapplied ones in memory.
    @GuardedBy("applyLock")
    private void skip(LogEntryProto entry) {
        if (!hasSkipped) {
            hasSkipped = true;
            last = getLastAppliedTermIndex();
        }
        updateLastAppliedTermIndex(TermIndex.valueOf(entry));
    }

    @GuardedBy("applyLock")
    private void applyLocked(LogEntryProto proto) {
        TermIndex at = TermIndex.valueOf(proto);
        @Nullable LogEntry entry = null;
        try {
            assert !isPartial : "nothing is applied after an entry that has failed";
            ByteString data = proto.getStateMachineLogEntry().getLogData();
            entry = LogEntry.read(data.asReadOnlyByteBuffer());
            long start = System.nanoTime();
            int commands = apply(at, entry, start);
            listener.onTimed(at.getIndex(), commands, System.nanoTime() - start);
            updateLastAppliedTermIndex(at);
            clock.applied(at.getTerm(), entry.logTimeMillis());
            snapshots.applied(at, data.size());
            if (entry.isCheck()) {
                listener.onCheck(at.getIndex());
            }
            listener.onAdvanced(at.getIndex());
        } catch (Throwable e) {
            // Not rethrown: the listener stops the member, and gives a better reason than Ratis.
            isPartial = true;
            end();
            if (e instanceof ConcordException.OpenFailed refused) {
                machine.release(); // Ratis still reads the rest of the log, which needs heap
                listener.onFailed(String.valueOf(refused.getMessage()), refused);
                return;
            }
            if (e instanceof ConcordException.Damaged.NewerFormat) {
                listener.onFailed(e.getMessage() + ". Nothing was changed", e);
                return;
            }
            listener.onFailed(
                    "entry "
                            + at
                            + " could not be applied ("
                            + (e instanceof ConcordException ? e.getMessage() : e)
                            + "). No further entries are applied, to protect the data. "
                            + (entry == null ? "" : skipped.advice(at.getIndex(), entry) + ". ")
                            + "Please report this with the log",
                    e);
        }
    }

    /// Stops applying entries. Ratis closes only after all committed entries are applied, which
    /// could be a long replay; skipped entries remain in the log.
    public void end() {
        ended = true;
    }

    /// Takes a snapshot of the applied state.
    public void makeSnapshot() {
        synchronized (applyLock) {
            TermIndex at = lastFullyApplied();
            // A purge must not take entries that Ratis has yet to read.
            if (at != null && at.getIndex() > Math.max(appliedAlone, snapshots.durableIndex())) {
                snapshots.make(at);
            }
        }
    }

    /// The log position of the state; null if an entry or a snapshot may be partially applied.
    public @Nullable TermIndex lastFullyApplied() {
        if (isPartial) {
            return null;
        }
        return hasSkipped ? last : getLastAppliedTermIndex();
    }

    /// Whether it is loading a snapshot from the leader, which may take minutes.
    public boolean isLoading() {
        return isLoading;
    }

    /// @return how many commands took effect
    private int apply(TermIndex at, LogEntry entry, long startNanos) {
        Position position = new Position(at.getTerm(), at.getIndex(), entry.logTimeMillis());
        Origin origin = entry.origin();
        @Nullable Batch batch = listener.find(origin);
        if (!machine.admit(origin)) {
            stack.run(() -> machine.apply(position, List.of()));
            listener.onNotAdmitted(origin, machine.last(origin.node()));
            return 0;
        }
        @Nullable List<Proposal> own = batch == null ? null : batch.proposalsIn(entry);
        if (batch == null || own == null) {
            ByteBuffer encoded = skipped.commands(at.getIndex(), entry);
            int commands =
                    stack.call(() -> machine.apply(position, entry.commandFormat(), encoded));
            if (batch != null) {
                listener.onApplied(batch);
            }
            steps.applied(origin, at.getIndex(), startNanos);
            return commands;
        }
        stack.run(() -> machine.apply(position, entry.commandFormat(), own));
        listener.onApplied(batch);
        steps.applied(batch, at.getIndex(), startNanos);
        return own.size();
    }

    /// Called by Ratis when this member is removed. Only reports the last durable snapshot:
    /// [Snapshots] schedules snapshots and log compaction.
    @Override
    public long takeSnapshot() {
        return snapshots.durableIndex();
    }

    /// Called for a configuration, which is the only kind of entry without commands.
    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        synchronized (applyLock) {
            if (ended || index <= appliedAlone) {
                return; // after the end, earlier entries may have been skipped
            }
            updateLastAppliedTermIndex(term, index);
            snapshots.appliedConfiguration(TermIndex.valueOf(term, index));
        }
        listener.onAdvanced(index);
    }

    @Override
    public void notifyConfigurationChanged(
            long term, long index, RaftConfigurationProto configuration) {
        listener.onMembersChanged(
                ConfigurationCodec.decode(
                        LogEntryProto.newBuilder()
                                .setTerm(term)
                                .setIndex(index)
                                .setConfigurationEntry(configuration)
                                .build()));
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        listener.onFailed(
                "the log could not be written ("
                        + cause.getMessage()
                        + "). Nothing that was acknowledged is lost. "
                        + (cause instanceof OutOfMemoryError
                                ? "Give the JVM more memory"
                                : "Check the disk of data.dir and its free space")
                        + ", then start again",
                cause);
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        listener.onLeaderChanged(leader == null ? "" : leader.toString());
    }

    @Override
    public void notifyLeaderReady() {
        listener.onLeaderReady();
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        listener.onNotLeader();
    }
}
