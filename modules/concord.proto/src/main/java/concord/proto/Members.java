package concord.proto;

import concord.core.Member;
import concord.core.Quorum;
import concord.core.Status;
import concord.proto.v1.Decision;
import concord.proto.v1.StatusResponse;
import java.time.Instant;
import java.util.Optional;

/// Members and their status.
public final class Members {

    private Members() {}

    /// A member as a message.
    public static concord.proto.v1.Member message(Member member) {
        var message =
                concord.proto.v1.Member.newBuilder()
                        .setId(member.id())
                        .setAddress(member.address())
                        .setRole(Names.message(member.role()));
        if (member.lagEntries() >= 0) {
            message.setLagEntries(member.lagEntries());
        }
        return message.build();
    }

    /// The member that a message has.
    public static Member member(concord.proto.v1.Member member) {
        return new Member(
                member.getId(),
                member.getAddress(),
                Names.role(member.getRole()),
                member.hasLagEntries() ? member.getLagEntries() : -1);
    }

    /// A member's status as a message.
    public static StatusResponse message(Status status, Instant now) {
        var response =
                StatusResponse.newBuilder()
                        .setNode(status.node())
                        .setRole(Names.message(status.role()))
                        .setTerm(status.term())
                        .setCommitIndex(status.commitIndex())
                        .setAppliedIndex(status.appliedIndex())
                        .setReady(status.ready())
                        .setRevision(status.revision())
                        .setKeys(status.keys())
                        .setBytes(status.bytes())
                        .setTimeMillis(now.toEpochMilli());
        status.leader().ifPresent(response::setLeader);
        status.problem().ifPresent(response::setProblem);
        return response.build();
    }

    /// Converts a status from protobuf.
    public static Status status(StatusResponse status) {
        return new Status(
                status.getNode(),
                Names.role(status.getRole()),
                status.hasLeader() ? Optional.of(status.getLeader()) : Optional.empty(),
                status.getTerm(),
                status.getCommitIndex(),
                status.getAppliedIndex(),
                status.getReady(),
                status.hasProblem() ? Optional.of(status.getProblem()) : Optional.empty(),
                status.getRevision(),
                status.getKeys(),
                status.getBytes());
    }

    /// A member's view of the voters as a message.
    public static concord.proto.v1.Quorum message(Quorum quorum) {
        var message =
                concord.proto.v1.Quorum.newBuilder()
                        .addAllVoters(quorum.voters())
                        .addAllLearners(quorum.learners())
                        .addAllMissing(quorum.missing())
                        .setTolerance(quorum.tolerance())
                        .setAutopilot(quorum.autopilot());
        for (Quorum.Decision decision : quorum.decisions()) {
            message.addDecisions(
                    Decision.newBuilder()
                            .setTimeMillis(decision.time().toEpochMilli())
                            .setReason(decision.reason()));
        }
        return message.build();
    }

    /// The view of the voters in a status; empty if the server is too old to send one.
    public static Optional<Quorum> quorum(StatusResponse status) {
        if (!status.hasQuorum()) {
            return Optional.empty();
        }
        concord.proto.v1.Quorum quorum = status.getQuorum();
        return Optional.of(
                new Quorum(
                        quorum.getVotersList(),
                        quorum.getLearnersList(),
                        quorum.getMissingList(),
                        quorum.getAutopilot(),
                        quorum.getDecisionsList().stream().map(Members::decision).toList()));
    }

    private static Quorum.Decision decision(Decision decision) {
        return new Quorum.Decision(
                Instant.ofEpochMilli(decision.getTimeMillis()), decision.getReason());
    }
}
