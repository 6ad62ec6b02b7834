package concord.raft;

import concord.core.Quorum;
import concord.raft.autopilot.Decisions;
import concord.raft.disk.LogProgress;
import concord.raft.health.Progress;
import concord.raft.health.Watchdog;
import concord.raft.members.AddressAnnouncer;
import concord.raft.members.ClusterContext;
import concord.raft.members.JoinRequester;
import concord.raft.members.MemberHealth;
import concord.raft.members.StaleCopyDetector;
import concord.raft.peer.Peer;
import concord.raft.read.ReadBarrier;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/// Tells writes, reads and operators which member is the leader, or why there is none.
record ClusterStatus(
        EngineParts parts,
        ClusterContext context,
        MemberHealth health,
        StaleCopyDetector staleCopies,
        AddressAnnouncer announcer,
        JoinRequester requester,
        Decisions decisions)
        implements ReadBarrier.Raft {

    @Override
    public OptionalLong leads() {
        return context.leads();
    }

    @Override
    public boolean isLeading() {
        return context.isLeading();
    }

    @Override
    public Optional<Peer> otherLeader() {
        return health.otherLeader();
    }

    @Override
    public long term() {
        return context.raft().term();
    }

    @Override
    public long committedIndex() {
        return context.raft().committedIndex();
    }

    @Override
    public OptionalLong termAt(long index) {
        return context.raft().termAt(index);
    }

    @Override
    public List<ReadBarrier.VoterSet> voterSets() {
        return context.members().voterSets();
    }

    @Override
    public boolean recognises(String member, String run) {
        return staleCopies.recognises(member, run);
    }

    @Override
    public Optional<String> noLeaderReason() {
        if (isLeading()) {
            return Optional.empty();
        }
        Optional<Peer> leader = context.heardLeader();
        return leader.isEmpty()
                ? Optional.of(
                        parts.watchdog
                                .problem()
                                .or(announcer::problem)
                                .or(requester::refusal)
                                .or(this::lostMajority)
                                .map(why -> NO_LEADER + ": " + why)
                                .orElse(NO_LEADER))
                : health.unreachable(leader.get().id())
                        .map(why ->
                                "this member cannot reach the leader " + leader.get() + ": " + why);
    }

    Optional<String> lostMajority() {
        return Optional.of(quorum())
                .filter(it -> it.tolerance() < 0)
                .map(it ->
                        "the majority is lost, as "
                                + String.join(", ", it.missingVoters())
                                + " of the "
                                + it.voters().size()
                                + " voters cannot be reached. Start or reconnect them; if their"
                                + " data is gone for good, use concord cluster recover or a backup"
                                + unconfirmed());
    }

    private String unconfirmed() {
        long entries = parts.logMachine.progress().map(LogProgress::unconfirmed).orElse(0L);
        return entries > 0
                ? ". This member's figures leave out "
                        + entries
                        + " log entries that are not known to be committed"
                : "";
    }

    Quorum quorum() {
        Predicate<String> isMissing =
                id -> id.equals(parts.node) ? parts.watchdog.isStalled() : health.isMissing(id);
        return context.members().quorum(isMissing, parts.hasAutopilot, decisions.latest());
    }

    /// The readings for the watchdog.
    ///
    /// @param store the progress of Ratis' requests
    Map<Watchdog.Step, Progress> progress(Progress store) {
        long committed = committedIndex();
        long atLeader =
                otherLeader().map(it -> health.report(it.id()).committed()).orElse(committed);
        long applied = parts.logMachine.getLastAppliedTermIndex().getIndex();
        return Map.of(
                Watchdog.Step.SYNC,
                Progress.towards(context.raft().lastLogIndex(), context.raft().syncedIndex()),
                Watchdog.Step.STORE,
                store,
                Watchdog.Step.APPLY,
                Progress.towards(parts.logMachine.isLoading() ? applied : committed, applied),
                Watchdog.Step.RECEIVE,
                Progress.towards(atLeader, applied));
    }
}
