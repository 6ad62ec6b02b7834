package concord.raft.membership;

import concord.raft.cluster.Configuration;
import concord.raft.cluster.Peer;
import concord.raft.health.HealthReport;
import concord.raft.identity.StaleCopyDetector;
import concord.raft.life.Lifecycle;
import concord.raft.membership.bootstrap.Participant;
import concord.raft.message.CommittedMembers;
import concord.raft.message.Handshake;
import concord.raft.message.Introduction;
import concord.raft.replication.ClusterContext;
import concord.raft.replication.ClusterLog;
import concord.raft.replication.Replica;
import concord.raft.wire.Request;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// Answers a handshake with this member's cluster, capabilities and health. Anybody may ask for it.
final class Handshakes {

    private final String process = UUID.randomUUID().toString();

    private final Optional<String> autopilotZone;
    private final ClusterContext context;
    private final Lifecycle life;
    private final Replica replica;
    private final ClusterLog log;
    private final Participant participant;
    private final StaleCopyDetector staleCopies;
    private final ClusterStatus status;

    /// @param autopilotZone this member's zone, which may be the empty string; absent without the
    ///   autopilot
    Handshakes(
            Optional<String> autopilotZone,
            ClusterContext context,
            Lifecycle life,
            Replica replica,
            ClusterLog log,
            Participant participant,
            StaleCopyDetector staleCopies,
            ClusterStatus status) {
        this.autopilotZone = autopilotZone;
        this.context = context;
        this.life = life;
        this.replica = replica;
        this.log = log;
        this.participant = participant;
        this.staleCopies = staleCopies;
        this.status = status;
    }

    /// Tells this process from another with the same directory.
    String process() {
        return process;
    }

    /// The introduction of a caller from this cluster is evidence about this member too.
    Handshake answer(Request request) {
        if (context.isFromThisCluster(request)) {
            staleCopies.heard(request.from(), Introduction.read(request.content()));
        }
        var health =
                new HealthReport(
                        process,
                        !life.canServe(),
                        replica.probe().orElse(""),
                        replica.watchdog().isStalled(),
                        replica.watchdog().latencyMillis(),
                        log.committed(),
                        status.standing());
        Handshake plain = context.id().isEmpty() ? participant.handshake() : asMember();
        Handshake own =
                plain.with(
                        replica.common().own(),
                        health,
                        status.noLeaderReason().orElse(""),
                        staleCopies.introduceTo(request.from()));
        return autopilotZone.map(own::withAutopilot).orElse(own);
    }

    private Handshake asMember() {
        Optional<Configuration> newest = context.configuration().newest();
        Optional<Configuration> confirmed = newest.filter(it -> it.index() <= log.committed());
        Optional<Configuration> committed = confirmed.or(log::appliedConfiguration);
        return new Handshake(
                context.self().id(),
                context.name(),
                context.id(),
                "",
                members(newest),
                index(confirmed),
                new CommittedMembers(members(committed), index(committed)));
    }

    private static List<Peer> members(Optional<Configuration> configuration) {
        return configuration.map(Configuration::everyone).orElse(List.of());
    }

    private static long index(Optional<Configuration> configuration) {
        return configuration.map(Configuration::index).orElse(Handshake.NOWHERE);
    }
}
