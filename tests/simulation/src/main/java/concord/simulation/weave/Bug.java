package concord.simulation.weave;

import static concord.simulation.weave.ProgramRules.CLIENT;
import static concord.simulation.weave.ProgramRules.CORE;
import static concord.simulation.weave.ProgramRules.RAFT;
import static concord.simulation.weave.ProgramRules.RATIS;
import static concord.simulation.weave.ProgramRules.SERVER;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/// A bug to plant while the program is loaded, to show that the simulator finds it. Most take one
/// safeguard out.
public enum Bug {
    NONE,
    RESENT_LOG,
    REPLACED_ENTRIES,
    SNAPSHOT_IN_LOG,
    VOTE_WHILE_OPENING,
    EARLY_VOTE,
    STARTS_AS_FOLLOWER,
    STANDS_FOR_ELECTION,
    IS_VOTER,

    CANDIDATE,

    FIRST_ENTRY,
    ONLY_LEARNERS,
    START_APPENDERS,
    COMPLETES_CHANGE,
    STAY_OPEN,

    UNLOCKED_ELECTION,
    UNSTORED_VOTE,
    STALE_LOG_TIME,
    BLIND_REENTRY,
    NO_BARRIER,
    NO_FSYNC,
    WALL_CLOCK_EXPIRY,
    SHORT_LOG,
    UNWATCHED_FILES,
    BLIND_REWIND,
    ANY_DIRECTORY,
    NO_SIGHTINGS,
    TRUSTED_RUN,
    FORK_AS_LAG,
    HIDDEN_FORK,
    NO_OBJECTION,
    NO_INQUIRY,
    UNCHECKED_SNAPSHOT,
    UNKEPT_FILES,
    UNDISCOVERED_MAJORITY,
    SMALL_MAJORITY,
    LEASE_FROM_REPLY,
    NESTED_NAMES,
    SKIPPED_REVISION,
    WAITS_FOR_LOG,
    DEPOSED_APPENDS,
    LATE_APPEND,
    OLD_LEADER,
    FOREIGN_LOG,
    BLIND_APPEND,
    SHORT_CONFIGURATION,
    EARLY_ACKNOWLEDGEMENT,
    MINORITY_COMMIT,

    UNSETTLED_COMMIT,
    UNCOUNTED_REPLIES,
    WATCHED_NESTED_NAMES,
    KEY_AS_PREFIX,
    UNJUDGED_CALL,
    BELIEVED_CLONE,
    ADMITTED_STRANGER,
    IMPATIENT_READ,
    CONNECTED_RENUMBERING,
    UNNOTED_REVISION,
    LATE_RESEND,
    FORGOTTEN_DOUBT,
    UNKNOWN_SESSION,
    UNFENCED_TIMEOUT,
    BLIND_JOIN,
    SLOW_SUCCESSION,
    UNTRIED_LINKS,
    EARLY_HANDOVER;

    private static final ClassDesc OPTIONAL = ClassDesc.of("java.util.Optional");

    void plant(Weaver weaver) {
        switch (this) {
            case NONE -> {}
            case UNNOTED_REVISION ->
                    atCall(weaver, CLIENT + "RemoteWatcher.take", "getRevision", Bug::ifComplete);
            case LATE_RESEND ->
                    weaver.returns(CORE + "machine/Pending.isAbandoned", CodeBuilder::iconst_0);
            case FORGOTTEN_DOUBT ->
                    weaver.in(
                            CLIENT + "policy/Operation",
                            (_, it) ->
                                    it instanceof Instruction or && or.opcode() == Opcode.IOR
                                            ? code -> code.swap().pop()
                                            : null);
            case UNKNOWN_SESSION ->
                    atCall(weaver, CORE + "machine/ClientSessions.once", "session", Bug::reopen);
            case UNFENCED_TIMEOUT ->
                    atCall(
                            weaver,
                            CLIENT + "Lanes.take",
                            "remove",
                            (code, call) -> {
                                if (call.owner().asSymbol().equals(ConstantDescs.CD_Map)) {
                                    code.pop2().aconst_null();
                                } else {
                                    code.with(call);
                                }
                            });
            case BLIND_JOIN ->
                    atCall(
                            weaver,
                            CORE + "recipe/KeptPlace.isGrantedOnArrival",
                            "turnOf",
                            (code, call) -> {
                                ClassDesc turn = call.typeSymbol().returnType();
                                code.pop2().getstatic(turn, "GRANTED", turn);
                            });
            case RESENT_LOG ->
                    unhook(weaver, "ConfigurationHooks.append", "updateConfiguration", 0);
            case REPLACED_ENTRIES -> unhook(weaver, "ConfigurationHooks.keep", "ifPresent", 0);
            case SNAPSHOT_IN_LOG ->
                    unhook(weaver, "ConfigurationHooks.install", "installSnapshot", 1);
            case VOTE_WHILE_OPENING ->
                    weaver.returns(RAFT + "health/HealthReport.canServe", CodeBuilder::iconst_1);
            case EARLY_VOTE ->
                    weaver.returns(
                            RAFT + "disk/verdict/GroupRules.namesPredecessor",
                            code -> code.loadConstant(0));
            case STARTS_AS_FOLLOWER ->
                    unhook(weaver, "MemberHooks.startsAsFollower", "containsInBothConfs", 0);
            case STANDS_FOR_ELECTION ->
                    unhook(weaver, "MemberHooks.standsForElection", "isRunning", 0);
            case IS_VOTER -> unhook(weaver, "MemberHooks.isVoter", "containsInConf", 0);

            case CANDIDATE -> unhook(weaver, "MemberHooks.candidate", "checkConf", 2);

            case FIRST_ENTRY -> unhook(weaver, "MemberHooks.firstEntry", "build", 1);
            case ONLY_LEARNERS -> unhook(weaver, "MemberHooks.onlyLearners", "getAllPeers", 0);
            case START_APPENDERS -> unhook(weaver, "MemberHooks.startAppenders", "forEach", 1);
            case COMPLETES_CHANGE ->
                    unhook(weaver, "MemberHooks.completesChange", "isTransitional", 1);

            case STAY_OPEN -> unhook(weaver, "MemberHooks.stayOpen", "close", 0);
            case UNLOCKED_ELECTION -> unhook(weaver, "VoteHooks.begin", "initElection", 2);
            case UNSTORED_VOTE -> unhook(weaver, "VoteHooks.store", "persistMetadata", 1);
            case STALE_LOG_TIME ->
                    weaver.atEntry(
                            RAFT + "replication/apply/LogClock.applied",
                            code -> code.lconst_0().lstore(1));
            case BLIND_REENTRY ->
                    atCall(
                            weaver,
                            CORE + "recipe/FencedLock.tryLock",
                            "isKept",
                            (code, _) -> code.pop().iconst_1());
            case NO_BARRIER ->
                    weaver.returns(RAFT + "RaftEngine.awaitedBarrier", Bug::completedFuture);
            case NO_FSYNC ->
                    atCall(
                            weaver,
                            RATIS + "server/raftlog/segmented/BufferedWriteChannel.",
                            "force",
                            (code, _) -> code.pop2());
            case SHORT_LOG ->
                    weaver.returns(
                            RAFT + "disk/verdict/GroupRules.needed",
                            code -> code.loadConstant(-1L));
            case UNWATCHED_FILES -> weaver.skip(RAFT + "identity/FileKeeper.checkFiles");
            case BLIND_REWIND ->
                    weaver.returns(
                            RAFT + "replication/net/Followers$Acknowledged.index",
                            code -> code.loadConstant(-1L));
            case ANY_DIRECTORY -> {
                weaver.returns(
                        RAFT + "disk/log/ConfigurationCodec.directoryOf",
                        code -> code.loadConstant(""));
                // Otherwise the leader would record the directories again and again.
                weaver.returns(
                        RAFT + "membership/leader/ObservationBuilder.directory",
                        code -> code.loadConstant(""));
            }
            case NO_SIGHTINGS ->
                    weaver.returns(RAFT + "cluster/Lineage.lacks", CodeBuilder::iconst_0);
            case TRUSTED_RUN ->
                    weaver.returns(RAFT + "cluster/Lineage.isBehind", CodeBuilder::iconst_0);
            case FORK_AS_LAG ->
                    weaver.returns(
                            RAFT + "identity/StaleCopyDetector.withRisk", code -> code.aload(1));
            case HIDDEN_FORK -> pass(weaver, RAFT + "identity/StartInquiry.coverEveryMajority");
            case NO_OBJECTION ->
                    weaver.returns(
                            RAFT + "identity/StaleCopyDetector.objection",
                            code ->
                                    code.invokestatic(
                                            OPTIONAL, "empty", MethodTypeDesc.of(OPTIONAL)));
            case SLOW_SUCCESSION ->
                    weaver.skip(RAFT + "membership/succession/LeaderWatch.orphaned");
            case UNTRIED_LINKS ->
                    weaver.skip(RAFT + "membership/succession/LeaderWatch.judgeLinks");
            case NO_INQUIRY -> weaver.skip(RAFT + "identity/StartInquiry.ask");
            case UNCHECKED_SNAPSHOT ->
                    weaver.skip(RAFT + "replication/net/SnapshotReceiver.protectCommits");
            case UNKEPT_FILES -> weaver.skip(RAFT + "disk/directory/KeptFiles.keep");
            case UNDISCOVERED_MAJORITY ->
                    weaver.returns(
                            RAFT + "membership/recovery/ClusterRecovery.discover",
                            code ->
                                    code.invokestatic(
                                            ConstantDescs.CD_List,
                                            "of",
                                            MethodTypeDesc.of(ConstantDescs.CD_List),
                                            true));
            case SMALL_MAJORITY ->
                    weaver.in(
                            RAFT + "replication/read/ReadBarrier\\$VoterSet",
                            (method, it) ->
                                    method.endsWith(".needed") && it instanceof ReturnInstruction
                                            ? code -> code.iconst_1().isub().with(it)
                                            : null);
            case LEASE_FROM_REPLY -> {
                ClassDesc stopwatch = ClassDesc.ofInternalName(CORE + "hold/Stopwatch");
                weaver.in(
                        CORE + "recipe/KeptLease",
                        (method, it) ->
                                method.endsWith(".tryRenew")
                                                && it instanceof FieldInstruction field
                                                && field.opcode() == Opcode.PUTFIELD
                                        ? code ->
                                                code.invokevirtual(
                                                                stopwatch,
                                                                "restarted",
                                                                MethodTypeDesc.of(stopwatch))
                                                        .with(it)
                                        : null);
            }
            case NESTED_NAMES ->
                    atCall(
                            weaver,
                            CORE + "hold/QueueCopy.add",
                            "belongsTo",
                            (code, _) -> code.pop2().iconst_1());
            case SKIPPED_REVISION ->
                    weaver.atEntry(
                            CORE + "watch/Subscription.wakeForReclaimed",
                            code -> code.lload(3).lconst_1().ladd().lstore(1));
            case WAITS_FOR_LOG ->
                    weaver.returns(
                            CORE + "log/LogQueue.add",
                            code ->
                                    code.aload(1)
                                            .invokeinterface(
                                                    ClassDesc.of("java.lang.Runnable"),
                                                    "run",
                                                    ConstantDescs.MTD_void));
            case DEPOSED_APPENDS -> pass(weaver, SERVER + "DirectLog.takesEntries");
            case LATE_APPEND -> pass(weaver, RAFT + "replication/net/Appender.isInTerm");
            case OLD_LEADER -> pass(weaver, RAFT + "replication/net/FastPath.follows");
            case FOREIGN_LOG -> pass(weaver, RAFT + "replication/net/FastPath.isOfLeader");
            case BLIND_APPEND -> pass(weaver, RAFT + "replication/net/FastPath.continues");
            case SHORT_CONFIGURATION -> pass(weaver, RAFT + "replication/net/FastPath.hasOnlyData");
            case EARLY_ACKNOWLEDGEMENT ->
                    pass(weaver, RAFT + "replication/net/AppendReceiver.isSynced");
            case MINORITY_COMMIT ->
                    weaver.returns(SERVER + "CommitHooks.majorityOf", CodeBuilder::iconst_1);

            case UNSETTLED_COMMIT -> pass(weaver, SERVER + "CommitHooks.isSettled");
            case UNCOUNTED_REPLIES -> {
                ClassDesc records = ClassDesc.ofInternalName(CORE + "machine/IdempotencyRecords");
                atCall(
                        weaver,
                        CORE + "machine/IdempotencyRecords.load",
                        "add",
                        (code, call) ->
                                code.with(call)
                                        .aload(0)
                                        .lconst_0()
                                        .putfield(records, "bytes", ConstantDescs.CD_long));
            }
            case WATCHED_NESTED_NAMES -> {
                // Only a copy that is still being listed has a negative revision.
                ClassDesc places = ClassDesc.ofInternalName(CORE + "hold/QueueCopy");
                atCall(
                        weaver,
                        CORE + "hold/QueueCopy.add",
                        "belongsTo",
                        (code, call) ->
                                code.with(call)
                                        .aload(0)
                                        .getfield(places, "revision", ConstantDescs.CD_long)
                                        .loadConstant(-1L)
                                        .lcmp()
                                        .ior());
            }
            case KEY_AS_PREFIX ->
                    weaver.in(
                            CORE + "watch/WatchDispatcher",
                            (method, it) ->
                                    method.endsWith(".wake")
                                                    && it instanceof Instruction read
                                                    && read.opcode() == Opcode.ARRAYLENGTH
                                            ? code -> code.with(it).iconst_1().isub()
                                            : null);
            case UNJUDGED_CALL ->
                    atCall(
                            weaver,
                            RAFT + "identity/StaleCopyDetector.objection",
                            "claimIn",
                            (code, _) ->
                                    code.pop2()
                                            .pop()
                                            .invokestatic(
                                                    OPTIONAL,
                                                    "empty",
                                                    MethodTypeDesc.of(OPTIONAL)));
            case BELIEVED_CLONE ->
                    weaver.returns(
                            RAFT + "identity/Decision.ofOpinion", constant("Decision", "UPHELD"));
            case ADMITTED_STRANGER ->
                    weaver.in(
                            RAFT + "identity/StaleCopyDetector",
                            (_, it) ->
                                    it instanceof FieldInstruction field
                                                    && field.name().equalsString("UNKNOWN")
                                            ? constant("Evidence$Sender", "KNOWN")
                                            : null);
            case EARLY_HANDOVER ->
                    atCall(
                            weaver,
                            CORE + "recipe/Ownerships.hasWork",
                            "hasEnded",
                            (code, _) -> code.pop().iconst_1());
            case IMPATIENT_READ ->
                    atCall(
                            weaver,
                            RAFT + "replication/read/ReadIndexQuery.ask",
                            "nanoTime",
                            (code, _) -> code.lconst_0());
            case CONNECTED_RENUMBERING ->
                    atCall(
                            weaver,
                            RAFT + "replication/commit/Router.lambda$beginSession",
                            "disconnect",
                            (code, _) -> code.pop());
            case WALL_CLOCK_EXPIRY ->
                    weaver.returns(
                            RAFT + "replication/apply/LogClock.now",
                            Hook.of("kernel/JdkHooks.currentTimeMillis")::call);
        }
    }

    /// Replaces the calls of one name, in the methods of a class whose names have a given
    /// beginning.
    private static void atCall(
            Weaver weaver,
            String methods,
            String name,
            BiConsumer<CodeBuilder, InvokeInstruction> instead) {
        weaver.in(
                methods.substring(0, methods.indexOf('.')),
                (method, it) ->
                        method.startsWith(methods)
                                        && it instanceof InvokeInstruction call
                                        && call.name().equalsString(name)
                                ? code -> instead.accept(code, call)
                                : null);
    }

    /// Gives the revision of a watch's message only if the message completes it, and otherwise the
    /// watcher's old one.
    private static void ifComplete(CodeBuilder code, InvokeInstruction getRevision) {
        ClassDesc watcher = ClassDesc.ofInternalName(CLIENT + "RemoteWatcher");
        code.dup()
                .invokevirtual(
                        getRevision.owner().asSymbol(),
                        "getComplete",
                        MethodTypeDesc.of(ConstantDescs.CD_boolean))
                .ifThenElse(
                        then -> then.with(getRevision),
                        otherwise ->
                                otherwise
                                        .pop()
                                        .aload(0)
                                        .getfield(watcher, "revision", ConstantDescs.CD_long));
    }

    /// Opens the session of a ticket before it is looked up, so that an evicted session returns
    /// without its records.
    private static void reopen(CodeBuilder code, InvokeInstruction session) {
        String open = CORE + "machine/ClientSessions.open";
        code.aload(0).aload(1).with(session).lconst_0().lload(2);
        code.invokevirtual(
                ClassDesc.ofInternalName(CORE + "machine/ClientSessions"),
                "open",
                Weaver.find(open).methodTypeSymbol());
        code.pop().with(session);
    }

    /// Loads a constant of an enum in the package `identity`.
    private static Weaver.Code constant(String type, String name) {
        ClassDesc owner = ClassDesc.ofInternalName(RAFT + "identity/" + type);
        return code -> code.getstatic(owner, name, owner);
    }

    /// Makes a check always pass.
    private static void pass(Weaver weaver, String check) {
        weaver.returns(check, CodeBuilder::iconst_1);
    }

    private static void completedFuture(CodeBuilder code) {
        ClassDesc future = ClassDesc.of("java.util.concurrent.CompletableFuture");
        code.aconst_null()
                .invokestatic(
                        future,
                        "completedFuture",
                        MethodTypeDesc.of(future, ConstantDescs.CD_Object));
    }

    /// Undoes an edit of `PatchRatis.java`, so that Ratis makes its own call again.
    ///
    /// @param fields the number of arguments that the edit has added
    private static void unhook(Weaver weaver, String hook, String original, int fields) {
        weaver.in(
                SERVER + "(?!.*Hooks).*",
                (_, it) -> {
                    if (!(it instanceof InvokeInstruction call
                            && Weaver.target(call).equals(SERVER + hook))) {
                        return null;
                    }
                    MethodTypeDesc type = call.typeSymbol();
                    ClassDesc receiver = type.parameterType(0);
                    boolean isInterface =
                            Set.of("Collection", "LeaderElection$ServerInterface", "RaftLog")
                                    .contains(receiver.displayName());
                    MethodTypeDesc own =
                            MethodTypeDesc.of(
                                    type.returnType(),
                                    type.parameterList()
                                            .subList(1, type.parameterCount() - fields));
                    return code -> {
                        IntStream.range(0, fields).forEach(_ -> code.pop());
                        code.invoke(
                                isInterface ? Opcode.INVOKEINTERFACE : Opcode.INVOKEVIRTUAL,
                                receiver,
                                original,
                                own,
                                isInterface);
                    };
                });
    }

    /// The name on the command line.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
