package concord.simulation.weave;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.util.List;
import java.util.Set;

/// Everything in which the simulated program differs from the real one.
final class ProgramRules {

    static final String RATIS = "org/apache/ratis/";
    static final String SERVER = RATIS + "server/impl/";
    static final String RAFT = "concord/raft/";
    static final String CORE = "concord/core/";

    private final Weaver weaver;

    private ProgramRules(Weaver weaver) {
        this.weaver = weaver;
    }

    static void addTo(Weaver weaver) {
        ProgramRules rules = new ProgramRules(weaver);
        rules.timeAndThreads();
        rules.processes();
        rules.disk();
        rules.network();
        rules.sizes();
        rules.polls();
        rules.probes();
        rules.storeProbes();
        rules.preemption();
    }

    private void timeAndThreads() {
        weaver.redirect("java/lang/System", "kernel/JdkHooks", "nanoTime", "currentTimeMillis");
        weaver.redirect("java/lang/Thread", "kernel/JdkHooks", "currentThread", "threadId");
        weaver.redirect(
                "java/util/concurrent/CompletableFuture", "kernel/JdkHooks", "delayedExecutor");
        // Calls from all processes are compared on one clock.
        replaceCall("concord/testkit/History", "nanoTime", "kernel/JdkHooks.trueNanos");
    }

    private void processes() {
        String hooks = "world/ProcessHooks";
        weaver.redirect(
                "java/lang/management/ManagementFactory", hooks, "getGarbageCollectorMXBeans");
        weaver.redirect("java/lang/Runtime", hooks, "freeMemory", "addShutdownHook");
        weaver.redirectTo(RATIS + "util/TimeoutExecutor.getInstance", hooks + ".timeouts");

        weaver.returns("concord/core/recipe/Claim.thisProcess", code -> code.ldc("1@simulated"));
        weaver.returns("concord/core/recipe/Claim.host", code -> code.ldc("simulated"));
        weaver.skip("concord/core/spi/ProcessLock.claim");
        replaceCall("concord/core/spi/ProcessLock", "getProperties", hooks + ".properties");
        Hook own = Hook.of(hooks + ".own");
        Set<String> statics =
                Set.of(
                        RATIS + "rpc/CallId.CALL_ID_COUNTER",
                        RATIS + "util/BatchLogger.LOG_CACHE",
                        RATIS + "server/metrics/RaftServerMetricsImpl.METRICS",
                        "concord/core/log/LogQueue.SHARED",
                        "concord/core/recipe/Background.WORKERS",
                        "concord/core/recipe/Background.TIMER",
                        "concord/core/recipe/Counter.ADDITIONS",
                        "concord/core/recipe/Lane.BUSY",
                        "concord/core/recipe/RateLimiter.CALLS",
                        "concord/core/recipe/Waiters.ALL");
        weaver.in(
                ".*",
                (_, it) ->
                        it instanceof FieldInstruction field
                                        && field.opcode() == Opcode.GETSTATIC
                                        && statics.contains(name(field))
                                ? code -> {
                                    own.call(code.with(field).ldc(name(field)));
                                    code.checkcast(field.typeSymbol());
                                }
                                : null);
    }

    private static String name(FieldInstruction field) {
        return field.owner().asInternalName() + "." + field.name();
    }

    private void disk() {
        String hooks = "disk/FileHooks";
        weaver.redirect(
                "java/io/File",
                hooks,
                "exists",
                "isDirectory",
                "length",
                "listFiles",
                "lastModified",
                "deleteOnExit",
                "getUsableSpace",
                "getCanonicalPath");
        weaver.redirectTo("java/io/File.getFreeSpace", hooks + ".getUsableSpace");
        weaver.redirect("java/nio/channels/FileChannel", hooks, "open");
        weaver.redirect("java/nio/file/Files", hooks, "getOwner", "getFileStore");
        weaver.redirect("java/nio/file/FileStore", hooks, "supportsFileAttributeView");
        weaver.redirectTo("java/nio/file/FileStore.getUsableSpace", hooks + ".usableSpaceOf");
        weaver.redirectTo("java/nio/channels/AsynchronousFileChannel.open", hooks + ".openForSync");
        weaver.redirect("java/io/RandomAccessFile", hooks, "getChannel");
        substitute("java/io/RandomAccessFile", "concord/simulation/disk/DiskFile");
    }

    private void network() {
        String hooks = "net/Network";
        weaver.redirectTo("java/nio/channels/Selector.open", hooks + ".openSelector");
        weaver.redirectTo("java/nio/channels/ServerSocketChannel.open", hooks + ".openListener");
        weaver.redirectTo("java/nio/channels/SocketChannel.open", hooks + ".openSocket");
        weaver.redirect("java/net/Socket", hooks, "connect");
        weaver.skip(RAFT + "config/NetworkSettings.requireFreePort");
        replaceConstant(
                RAFT + "wire/(NetworkLoop|Outbox)", 128 << 10, code -> code.loadConstant(8 << 10));
    }

    /// A few entries fill a batch, a window, a segment, an append or a chunk, and call for a
    /// snapshot.
    private void sizes() {
        String hooks = "world/Sizes.";
        replaceConstant(RAFT + "config/RaftSettings", 1L << 20, CodeBuilder::lconst_1);
        replaceConstant(RAFT + "net/EntryRange", 1024L, Hook.of(hooks + "entriesInAppend")::call);
        replaceConstant(RAFT + "commit/GroupCommitter", 256 << 10, Hook.of(hooks + "batch")::call);
        replaceConstant(RAFT + "commit/GroupCommitter", 16 << 10, code -> code.loadConstant(200));
        Hook window = Hook.of(hooks + "window");
        replaceConstant(RAFT + "commit/InFlightBatches", 8L << 20, window::call);
        replaceConstant(RAFT + "net/InFlightAppends", 1L << 20, window::call);
        weaver.atEntry(
                RAFT + "commit/PendingBudget.<init>",
                code -> {
                    window.call(code);
                    code.lstore(2);
                });
        replaceConstant(RAFT + "disk/SegmentWriter", 1L << 20, CodeBuilder::lconst_1);
        replaceConstant(
                RATIS + "server/raftlog/segmented/WorkerHooks",
                1 << 20,
                code -> code.loadConstant(8 << 10));
        String keys = RATIS + "server/RaftServerConfigKeys$Log";
        weaver.returns(keys + ".preallocatedSize", Hook.of(hooks + "preallocated")::call);
        weaver.returns(keys + ".segmentSizeMax", Hook.of(hooks + "segment")::call);
        weaver.returns(keys + "$Appender.snapshotChunkSizeMax", Hook.of(hooks + "chunk")::call);
    }

    /// The quickest polls, for other members and for a leader, would take much of a run's time.
    private void polls() {
        replaceConstant(RAFT + "bootstrap/Bootstrap", 40L, code -> code.loadConstant(200L));
        replaceConstant(RAFT + "read/ReadBarrier", 10L, code -> code.loadConstant(50L));
    }

    private void probes() {
        String hooks = "world/Probes.";
        weaver.before(SERVER + "RaftServerImpl.start", hooks + "starts");
        weaver.after(SERVER + "RaftServerImpl.start", hooks + "started");
        weaver.before(SERVER + "RaftServerImpl.changeToCandidate", hooks + "stands");
        weaver.after(RAFT + "apply/LogMachine.notifyNotLeader", hooks + "stepsDown");
        weaver.before(SERVER + "RoleInfo.updateLeaderState", hooks + "leads");
        weaver.after(SERVER + "ServerState.setLeader", hooks + "follows");
        weaver.before(SERVER + "UpdaterHooks.apply", hooks + "applies");
        weaver.after(RATIS + "server/raftlog/RaftLogBase.updateCommitIndex", hooks + "committed");
        weaver.before(
                SERVER + "ConfigurationManager.addRaftConfigurationImpl", hooks + "configures");
        weaver.before(SERVER + "ServerState.reloadStateMachine", hooks + "installsSnapshot");
        weaver.before(
                RATIS + "server/raftlog/segmented/SegmentedRaftLog.truncateImpl",
                hooks + "truncates");
        weaver.after(
                RATIS + "server/storage/RaftStorageMetadataFileImpl.persist", hooks + "storedVote");
        weaver.after(RAFT + "apply/LogClock.<init>", hooks + "keepsTime");
        weaver.before(RAFT + "apply/LogClock.lead", hooks + "setsLogTime");
        weaver.after(
                RATIS + "server/raftlog/segmented/SegmentedRaftLog.appendImpl", hooks + "appended");
        weaver.afterWithResult(RAFT + "net/FastPath.take", hooks + "choosesPath");
        weaver.before(RAFT + "wire/AppendReply.encoded", hooks + "acknowledges");
        weaver.after(RAFT + "commit/LogEntry.stamp", hooks + "stamped");
        weaver.before(RAFT + "apply/LogMachine.applyLocked", hooks + "appliesCommands");
        Hook keepsRun = Hook.of(hooks + "keepsRun");
        weaver.atEntry(
                RAFT + "disk/Identity.beginRun",
                code -> {
                    keepsRun.call(code);
                    code.ifThen(CodeBuilder::return_);
                });
        weaver.before(RAFT + "disk/RefusalMark.setOrLog", hooks + "isRefused");
        weaver.after(RAFT + "disk/SetAside.move", hooks + "setsAside");
        weaver.before(RAFT + "ClusterStart.end", hooks + "opens");
        // A member would catch the error.
        Hook failed = Hook.of(hooks + "assertionFailed");
        weaver.in(
                "concord/(core|raft)/.*|" + SERVER + ".*Hooks",
                (_, it) ->
                        it instanceof InvokeInstruction call
                                        && Weaver.target(call)
                                                .equals("java/lang/AssertionError.<init>")
                                ? code -> failed.call(code.with(call).dup())
                                : null);
    }

    private void storeProbes() {
        String hooks = "world/StoreProbes.";
        String machine = CORE + "machine/StoreMachine";
        weaver.after(RAFT + "apply/LogMachine.<init>", hooks + "follows");
        weaver.before(machine + ".enter", hooks + "enters");
        Hook answers = Hook.of(hooks + "answers");
        weaver.in(
                machine,
                (_, it) ->
                        it instanceof InvokeInstruction call
                                        && Weaver.target(call)
                                                .equals(CORE + "machine/Interpreter.apply")
                                ? code -> answers.call(code.dup_x1().with(call).aload(0))
                                : null);
        weaver.after(machine + ".advance", hooks + "publishes");
        weaver.afterWithResult(machine + ".restore", hooks + "loads");
        weaver.after(CORE + "machine/Pending.<init>", hooks + "proposes");
        weaver.before(CORE + "machine/Pending.fail", hooks + "fails");
        weaver.afterWithResult(CORE + "store/Calls.withdraw", hooks + "withdraws");
        weaver.after(RAFT + "commit/Backlog.add", hooks + "queues");
        weaver.before(RAFT + "read/AppliedIndex.advance", hooks + "advances");
        for (String barrier : List.of("RaftEngine.barrier", "RaftEngine.awaitedBarrier")) {
            weaver.before(RAFT + barrier, hooks + "reads");
            weaver.afterWithResult(RAFT + barrier, hooks + "awaits");
        }
        weaver.after(CORE + "watch/Subscription.<init>", hooks + "watches");
        weaver.afterWithResult(CORE + "watch/Subscription.await", hooks + "delivers");
        weaver.afterWithResult(CORE + "watch/Subscription.passed", hooks + "passes");
        weaver.after(CORE + "recipe/KeptLease.<init>", hooks + "keeps");
        weaver.afterWithResult(CORE + "recipe/KeptLease.isHeld", hooks + "saysHeld");
    }

    private void preemption() {
        weaver.before(SERVER + "StateMachineUpdater.waitForCommit", "world/ProcessHooks.spin");
        Hook preempt = Hook.of("world/ProcessHooks.preempt");
        Set<String> names =
                Set.of(
                        "lock",
                        "readLock",
                        "writeLock",
                        "join",
                        "complete",
                        "compareAndSet",
                        "getAndSet",
                        "execute",
                        "getRaftConf");
        weaver.in(
                RAFT
                        + ".*|concord/core/(recipe|store|watch)/.*|"
                        + RATIS
                        + "server/(impl|leader|raftlog)/.*",
                (method, it) ->
                        (it instanceof InvokeInstruction call
                                                && names.contains(call.name().stringValue()))
                                        || (it instanceof MonitorInstruction monitor
                                                && monitor.opcode() == Opcode.MONITORENTER)
                                ? code -> {
                                    preempt.call(code.loadConstant(method.hashCode()));
                                    code.with(it);
                                }
                                : null);
    }

    private void replaceCall(String type, String name, String hook) {
        Weaver.Code instead = Hook.of(hook)::call;
        weaver.in(
                type,
                (_, it) ->
                        it instanceof InvokeInstruction call && call.name().equalsString(name)
                                ? instead
                                : null);
    }

    private void replaceConstant(String type, ConstantDesc value, Weaver.Code instead) {
        weaver.in(
                type,
                (_, it) ->
                        it instanceof ConstantInstruction constant
                                        && constant.constantValue().equals(value)
                                ? instead
                                : null);
    }

    /// Creates objects of another class, which has the same constructor.
    private void substitute(String type, String other) {
        ClassDesc created = ClassDesc.ofInternalName(other);
        weaver.in(
                "concord/.*|" + RATIS + "server/.*",
                (_, it) ->
                        switch (it) {
                            case NewObjectInstruction object
                                    when object.className().name().equalsString(type) ->
                                    code -> code.new_(created);
                            case InvokeInstruction call
                                    when call.owner().name().equalsString(type)
                                            && call.name().equalsString("<init>") ->
                                    code ->
                                            code.invokespecial(
                                                    created, "<init>", call.typeSymbol());
                            default -> null;
                        });
    }
}
