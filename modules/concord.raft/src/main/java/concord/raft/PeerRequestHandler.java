package concord.raft;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Consistency;
import concord.raft.autopilot.JoinRequester;
import concord.raft.bootstrap.Participant;
import concord.raft.commit.LogEntry;
import concord.raft.disk.RepairAdvice;
import concord.raft.members.Divergence;
import concord.raft.members.RaftCluster;
import concord.raft.message.ClusterId;
import concord.raft.message.Handshake;
import concord.raft.message.Json;
import concord.raft.net.Followers;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import concord.raft.peer.PeerService;
import concord.raft.peer.Request;
import concord.raft.read.ReadBarrier;
import concord.raft.recovery.RestoreBootstrap;
import concord.raft.server.Membership;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.server.RaftConfiguration;

/// Handles requests from other members. Callers outside the cluster can only ask for an handshake
/// or take part in formation.
final class PeerRequestHandler implements PeerService.Handler {

    private final ClusterMode mode;
    private final String node;
    private final String cluster;
    private final Participant participant;
    private final Followers followers;
    private final RaftMode.Components member;

    /// @param cluster the value of `cluster.name`
    PeerRequestHandler(
            ClusterMode mode,
            String node,
            String cluster,
            Participant participant,
            Followers followers,
            RaftMode.Components member) {
        this.mode = mode;
        this.node = node;
        this.cluster = cluster;
        this.participant = participant;
        this.followers = followers;
        this.member = member;
    }

    @Override
    public CompletionStage<byte[]> answer(PeerCall call, Request request) {
        if (call != PeerCall.HELLO && call != PeerCall.FORM && !isOfThisCluster(request)) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException(
                            node
                                    + " is in cluster "
                                    + mode.id().map(ClusterId::toString).orElse("none")
                                    + ", and "
                                    + request.from()
                                    + " in "
                                    + request.cluster()));
        }
        return switch (call) {
            case HELLO -> done(mode.described(handshake()).encoded());
            case FORM -> form(request);
            case TERM -> term(request);
            case CLOCK -> clock();
            case READ_INDEX ->
                    readIndex(request, it -> it.readIndex(Consistency.of(text(request.content()))));
            case READ_INDEX_IN_TERM ->
                    readIndex(
                            request,
                            it ->
                                    it.readIndex(
                                            request.from(),
                                            ByteBuffer.wrap(request.content()).getLong()));
            case MANAGE -> manage(request.from(), Json.read(request.content()));
            case STATE_HASH ->
                    member.check()
                            .of(Long.parseLong(text(request.content())))
                            .thenApply(hash -> hash.getBytes(StandardCharsets.US_ASCII));
            case PROPOSE, QUESTIONS -> throw new IllegalArgumentException(call + " is a stream");
        };
    }

    /// The handshake of this member.
    private Handshake handshake() {
        Optional<ClusterId> own = mode.id();
        if (own.isEmpty()) {
            return participant.handshake();
        }
        Optional<RaftConfiguration> now = mode.raft().configuration();
        List<Peer> members =
                now.map(Membership::everyone).orElse(List.of()).stream()
                        .flatMap(peer -> Peer.of(peer).stream())
                        .toList();
        return new Handshake(
                node,
                cluster,
                own.get().toString(),
                "",
                members,
                now.map(RaftConfiguration::getLogEntryIndex)
                        .filter(index -> index <= mode.committedIndex())
                        .orElse(Handshake.NOWHERE));
    }

    private boolean isOfThisCluster(Request request) {
        return !request.cluster().isEmpty() && request.cluster().equals(mode.idText());
    }

    /// Reports the current term. A member without a term cannot vouch that no newer one exists: it
    /// may have lost its log. The request may name its recipient, because another member may have
    /// taken over the address.
    private CompletionStage<byte[]> term(Request request) {
        String asked = text(request.content());
        if (!asked.isEmpty() && !asked.equals(node)) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("this is " + node + ", not " + asked));
        }
        long term = mode.raft().term();
        return term > 0
                ? done(number(term))
                : CompletableFuture.failedFuture(
                        new IllegalStateException(node + " has no term yet"));
    }

    /// Reports the log time, or fails if it is unknown: the wall clock is no substitute.
    private CompletionStage<byte[]> clock() {
        return member.clock().isKnown()
                ? done(member.clock().reading().encoded())
                : CompletableFuture.failedFuture(
                        new IllegalStateException(node + " does not know the log time"));
    }

    private CompletionStage<byte[]> readIndex(
            Request request, Function<ReadBarrier, CompletableFuture<Long>> round) {
        if (mode.leads().isEmpty()) {
            return notLeader();
        }
        return round.apply(mode.readBarrier())
                .thenApply(index -> {
                    followers.awaits(request.from(), index);
                    return number(index);
                });
    }

    private CompletionStage<byte[]> form(Request request) {
        JsonNode step = Json.read(request.content());
        boolean isReunion = step.path("do").asText().equals(RestoreBootstrap.STEP);
        Optional<ClusterId> own = mode.id();
        if (own.isPresent() && !isReunion) {
            return step.path("cluster").asText().equals(own.get().toString())
                    ? done(new byte[0])
                    : CompletableFuture.failedFuture(
                            new IllegalStateException(node + " is in another cluster"));
        }
        try {
            return done(
                    isReunion
                            ? mode.restore().answer(step)
                            : participant.answer(request.from(), step));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletionStage<byte[]> manage(String from, JsonNode request) {
        if (request.path("do").asText().equals("move")) {
            return mode.announcer().heard(from, request);
        }
        if (request.path("do").asText().equals(Divergence.REQUEST)) {
            member.observer().on(Divergence.read(from, request));
            return done(new byte[0]);
        }
        if (request.path("do").asText().equals("stop")) {
            try {
                mode.directory().markDiverged(); // first: the stop ends a server's process
            } catch (IOException e) {
                System.getLogger("concord.raft")
                        .log(
                                System.Logger.Level.ERROR,
                                "Cannot mark the data as wrong. Do not restart this member with it.",
                                e);
            }
            member.stop()
                    .accept(
                            "the state of this member differs from that of the majority at index "
                                    + request.path("index").asLong()
                                    + ". Keep a copy of its data directory for a report. "
                                    + RepairAdvice.REBUILD);
            return done(new byte[0]);
        }
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        Thread.startVirtualThread(() -> {
            try {
                RaftCluster cluster =
                        mode.entered()
                                .orElseThrow(
                                        () -> new IllegalStateException(node + " is starting"));
                answer.complete(
                        mode.autopilot()
                                .filter(it ->
                                        request.path("do").asText().equals(JoinRequester.REQUEST))
                                .map(it -> it.answer(from, request))
                                .orElseGet(() -> cluster.answer(request)));
            } catch (RuntimeException e) {
                answer.completeExceptionally(e);
            }
        });
        return answer;
    }

    @Override
    public void propose(Request entry, Consumer<Throwable> broken) {
        if (!isOfThisCluster(entry) || mode.leads().isEmpty()) {
            broken.accept(new IllegalStateException(node + " is not the leader"));
        } else {
            if (!entry.traces().isEmpty()) {
                LogEntry head = LogEntry.read(ByteBuffer.wrap(entry.content()));
                member.steps().forwarded(head.origin(), entry.traces());
            }
            mode.raft().submit(entry.content(), broken);
            followers.awaits(entry.from(), mode.lastLogIndex());
        }
    }

    /// Formation holds its lock while it syncs, and a leader that removes itself holds Ratis' while
    /// it closes.
    @Override
    public boolean isQuick(PeerCall call) {
        return switch (call) {
            case QUESTIONS -> mode.entered().isPresent();
            case PROPOSE -> mode.raft().isSettled();
            default -> false;
        };
    }

    private static CompletionStage<byte[]> done(byte[] answer) {
        return CompletableFuture.completedFuture(answer);
    }

    private CompletionStage<byte[]> notLeader() {
        return CompletableFuture.failedFuture(
                new IllegalStateException(node + " is not the leader"));
    }

    private static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.US_ASCII);
    }
}
