package concord.simulation.weave;

import static concord.simulation.weave.ProgramRules.CORE;
import static concord.simulation.weave.ProgramRules.RAFT;
import static concord.simulation.weave.ProgramRules.RATIS;
import static concord.simulation.weave.ProgramRules.SERVER;

import concord.simulation.Holder;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.List;

/// Where the members tell the checks what they do.
record ProbeRules(Weaver weaver) {

    void add() {
        probes();
        storeProbes();
    }

    private void probes() {
        String hooks = "world/Probes.";
        weaver.before(SERVER + "RaftServerImpl.start", hooks + "starts");
        weaver.after(SERVER + "RaftServerImpl.start", hooks + "started");
        weaver.before(SERVER + "RaftServerImpl.changeToCandidate", hooks + "stands");
        weaver.after(RAFT + "replication/apply/LogMachine.notifyNotLeader", hooks + "stepsDown");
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
        weaver.after(RAFT + "replication/apply/LogClock.<init>", hooks + "keepsTime");
        weaver.before(RAFT + "replication/apply/LogClock.lead", hooks + "setsLogTime");
        weaver.after(
                RATIS + "server/raftlog/segmented/SegmentedRaftLog.appendImpl", hooks + "appended");
        weaver.afterWithResult(RAFT + "replication/net/FastPath.take", hooks + "choosesPath");
        weaver.before(RAFT + "wire/AppendReply.encoded", hooks + "acknowledges");
        weaver.after(RAFT + "disk/log/LogEntry.stamp", hooks + "stamped");
        weaver.before(RAFT + "replication/apply/LogMachine.applyLocked", hooks + "appliesCommands");
        Hook keepsRun = Hook.of(hooks + "keepsRun");
        weaver.atEntry(
                RAFT + "disk/directory/Identity.beginRun",
                code -> {
                    keepsRun.call(code);
                    code.ifThen(CodeBuilder::return_);
                });
        weaver.afterWithResult(
                RAFT + "identity/StaleCopyDetector.objection", "world/CopyProbes.admits");
        weaver.after(RAFT + "identity/StaleCopyDetector.<init>", "world/CopyProbes.detects");
        weaver.before(RAFT + "disk/directory/RefusalMark.setOrLog", hooks + "isRefused");
        weaver.before(RAFT + "disk/directory/SetAside.move", hooks + "beginsToSetAside");
        weaver.after(RAFT + "disk/directory/SetAside.move", hooks + "setsAside");
        weaver.before(RAFT + "membership/CatchUp.end", hooks + "opens");
        // A member would catch the error.
        Hook failed = Hook.of(hooks + "assertionFailed");
        weaver.in(
                "concord/(core|raft|client|web)/.*|" + SERVER + ".*Hooks",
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
        weaver.after(RAFT + "replication/apply/LogMachine.<init>", hooks + "follows");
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
        weaver.before(RAFT + "replication/commit/Batch.attempt", hooks + "attempts");
        weaver.afterWithResult(RAFT + "replication/commit/Batch.attempt", hooks + "sends");
        weaver.after(RAFT + "replication/commit/Backlog.add", hooks + "queues");
        weaver.before(RAFT + "replication/read/AppliedIndex.advance", hooks + "advances");
        for (String barrier : List.of("RaftEngine.barrier", "RaftEngine.awaitedBarrier")) {
            weaver.before(RAFT + barrier, hooks + "reads");
            weaver.afterWithResult(RAFT + barrier, hooks + "awaits");
        }
        weaver.before(RAFT + "life/FailStop.stop", hooks + "stops");

        weaver.after(CORE + "watch/Subscription.<init>", hooks + "watches");
        weaver.afterWithResult(CORE + "watch/Subscription.await", hooks + "delivers");
        weaver.afterWithResult(CORE + "watch/Subscription.passed", hooks + "passes");
        weaver.after(CORE + "recipe/KeptLease.<init>", hooks + "keeps");
        weaver.afterWithResult(CORE + "recipe/KeptLease.isHeld", hooks + "saysHeld");
        weaver.after(CORE + "hold/QueueCopy.apply", hooks + "copiesQueue");
        for (Holder holder : Holder.values()) {
            weaver.after(holder.type() + ".<init>", hooks + "creates");
        }
    }
}
