package concord.simulation.weave;

import concord.simulation.Bound;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.util.Set;

/// Everything in which the simulated program differs from the real one.
final class ProgramRules {

    static final String RATIS = "org/apache/ratis/";
    static final String SERVER = RATIS + "server/impl/";
    static final String RAFT = "concord/raft/";
    static final String CORE = "concord/core/";
    static final String CLIENT = "concord/client/";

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
        new ProbeRules(weaver).add();
        rules.preemption();
    }

    private void timeAndThreads() {
        weaver.redirect("java/lang/System", "kernel/JdkHooks", "nanoTime", "currentTimeMillis");
        weaver.redirect("java/lang/Thread", "kernel/JdkHooks", "currentThread", "threadId");
        weaver.redirect(
                "java/util/concurrent/CompletableFuture", "kernel/JdkHooks", "delayedExecutor");
        weaver.skip(CORE + "request/JdkTimer.start");
        weaver.skip(CORE + "request/OwnThreads.awaitEnd"); // its order depends on identity hashes
        weaver.skip(RATIS + "server/impl/ClosedServer.finish"); // lists the JVM's real threads
        // Calls from all processes are compared on one clock.
        replaceCall("concord/checks/History", "nanoTime", "kernel/JdkHooks.trueNanos");
        Hook startTime = Hook.of("world/ProcessHooks.startTime");
        weaver.atEntry(
                RAFT + "replication/commit/InFlightBatches.newSession",
                code -> {
                    startTime.callWithArguments(code);
                    code.lstore(0);
                });
    }

    private void processes() {
        String hooks = "world/ProcessHooks";
        weaver.redirect(
                "java/lang/management/ManagementFactory", hooks, "getGarbageCollectorMXBeans");
        weaver.redirect("java/lang/Runtime", hooks, "freeMemory", "addShutdownHook");
        weaver.redirectTo(RATIS + "util/TimeoutExecutor.getInstance", hooks + ".timeouts");

        weaver.returns("concord/core/recipe/Claim.thisProcess", code -> code.ldc("1@simulated"));
        weaver.returns("concord/core/recipe/Claim.host", code -> code.ldc("simulated"));
        weaver.redirect("java/lang/management/RuntimeMXBean", hooks, "getName");
        weaver.skip("concord/core/file/ProcessLock.claim");
        replaceCall("concord/core/file/ProcessLock", "getProperties", hooks + ".properties");
        Hook own = Hook.of(hooks + ".own");
        Set<String> statics =
                Set.of(
                        RATIS + "rpc/CallId.CALL_ID_COUNTER",
                        RATIS + "util/BatchLogger.LOG_CACHE",
                        RATIS + "server/metrics/RaftServerMetricsImpl.METRICS",
                        "concord/core/log/LogQueue.SHARED",
                        "concord/core/recipe/RecipeRuntime.FOREIGN");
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
        weaver.skip(CLIENT + "Network.configureNetty");
        weaver.returns(CLIENT + "Network.loop", code -> code.aconst_null());
        weaver.skip(CLIENT + "Network.leave");
        weaver.returns(
                CLIENT + "Channels.open", Hook.of("world/ClientMachine.open")::callWithArguments);
    }

    /// The sizes that the [Shrinker] cannot set or observe by itself.
    private void sizes() {
        replaceConstant(RAFT + "config/RaftSettings", 1L << 20, CodeBuilder::lconst_1);
        replaceConstant(
                RAFT + "replication/commit/GroupCommitter",
                16 << 10,
                code -> code.loadConstant(200));
        replaceConstant(RAFT + "disk/log/SegmentWriter", 1L << 20, CodeBuilder::lconst_1);
        replaceConstant(
                CORE + "machine/Interpreter",
                10_000,
                code -> Shrinker.size(code, Bound.UNRECLAIMED_REVISIONS));
        weaver.atEntry(
                RAFT + "replication/commit/PendingBudget.<init>",
                code -> Shrinker.size(code, Bound.PENDING_BYTES).i2l().lstore(1));
        weaver.atEntry(
                CORE + "recipe/Lane.<init>",
                code -> Shrinker.size(code, Bound.LANE_THREADS).istore(1));
        weaver.atEntry(
                Bound.QUEUE_SLOTS.enforcer(), code -> Shrinker.reach(code, Bound.QUEUE_SLOTS));
        weaver.before(Bound.TIMER_SLOTS.enforcer(), "world/StoreProbes.parks");
        weaver.atExit(CORE + "machine/StateBounds.released", Hook.of("world/Sizes.shrink")::call);
        String keys = RATIS + "server/RaftServerConfigKeys$Log";
        Hook inBytes = Hook.of("world/Sizes.inBytes");
        weaver.returns(keys + ".preallocatedSize", code -> inBytes.call(code.loadConstant(1024)));
        weaver.returns(
                keys + ".segmentSizeMax",
                code -> inBytes.call(Shrinker.size(code, Bound.SEGMENT_BYTES)));
        weaver.returns(
                keys + "$Appender.snapshotChunkSizeMax",
                code -> inBytes.call(Shrinker.size(code, Bound.SNAPSHOT_CHUNK)));
    }

    /// The quickest polls, for other members and for a leader, would take much of a run's time.
    private void polls() {
        replaceConstant(
                RAFT + "membership/bootstrap/Bootstrap", 40L, code -> code.loadConstant(200L));
        replaceConstant(
                RAFT + "replication/read/ReadIndexQuery", 10L, code -> code.loadConstant(50L));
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
                        + ".*|concord/core/(hold|recipe|store|watch)/.*|"
                        + CLIENT
                        + ".*|"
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
