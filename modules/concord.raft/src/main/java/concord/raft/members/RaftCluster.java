package concord.raft.members;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.ErrorCode;
import concord.core.Member;
import concord.core.Role;
import concord.core.request.Seat;
import concord.core.request.Seating;
import concord.core.spi.PeerReport;
import concord.raft.message.Json;
import concord.raft.peer.Leadership;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/// The membership API of a cluster member. Requests run locally on the leader and are forwarded to
/// it otherwise.
public final class RaftCluster implements Cluster, PeerReport.Source {

    private static final Duration QUICK = Duration.ofSeconds(5);
    private static final Duration LONG = Duration.ofMinutes(30);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final String node;
    private final MemberChanges membership;
    private final Reception reception;
    private final Links links;
    private final Leadership leadership;
    private final PeerReport.Source reports;

    public RaftCluster(
            String node,
            MemberChanges membership,
            Reception reception,
            Links links,
            Leadership leadership,
            PeerReport.Source reports) {
        this.node = node;
        this.membership = membership;
        this.reception = reception;
        this.links = links;
        this.leadership = leadership;
        this.reports = reports;
    }

    @Override
    public List<PeerReport> peerReports() {
        return reports.peerReports();
    }

    @Override
    public Identity identity() {
        return membership.identity();
    }

    @Override
    public List<Member> members() {
        List<Member> members = new ArrayList<>();
        ask(Json.object().put("do", "members"), QUICK)
                .path("members")
                .forEach(it ->
                        members.add(
                                new Member(
                                        it.path("id").asText(),
                                        it.path("address").asText(),
                                        Role.valueOf(it.path("role").asText()),
                                        it.path("lag").asLong())));
        return List.copyOf(members);
    }

    @Override
    public void add(String id, String address) {
        ask(addition(id, address), LONG);
    }

    private static ObjectNode addition(String id, String address) {
        return Json.object().put("do", "add").put("id", id).put("address", address);
    }

    @Override
    public void remove(String id) {
        ask(Json.object().put("do", "remove").put("id", id), LONG);
    }

    @Override
    public void replace(String id, String newId, String address) {
        if (members().stream().noneMatch(member -> member.id().equals(id))) {
            throw new ConcordException.NotFound("there is no member " + id);
        }
        ObjectNode request = addition(newId, address).put("replaces", id).put("atOnce", true);
        // The leader only adds if it is of an earlier release, or has fewer than three members.
        if (!ask(request, LONG).path("replaced").asBoolean()) {
            remove(id);
        }
    }

    @Override
    public void transfer(String id) {
        ask(Json.object().put("do", "transfer").put("id", id), QUICK.multipliedBy(3));
    }

    /// See [Seating#change].
    public void change(Seating.Change change, Seat seat) {
        ask(Json.seat(seat).put("do", "seat").put("change", change.name()), LONG);
    }

    @Override
    public StateHashes compareStates() {
        JsonNode answer = ask(Json.object().put("do", "compare"), Duration.ofMinutes(2));
        Map<String, String> hashes = new LinkedHashMap<>();
        answer.path("hashes")
                .properties()
                .forEach(it -> hashes.put(it.getKey(), it.getValue().asText()));
        return new StateHashes(answer.path("index").asLong(), hashes);
    }

    /// Runs a request on the current leader, following leader changes.
    ///
    /// @param limit the timeout of one attempt
    private JsonNode ask(ObjectNode request, Duration limit) {
        long waited = 0; // excludes time spent on members that turn out not to lead
        while (true) {
            Optional<JsonNode> answer = askOnce(request, limit);
            if (answer.isPresent()) {
                return answer.get();
            }
            if (waited > QUICK.toNanos()) {
                throw new ConcordException.Unavailable(
                        "there is no leader to list or change the members; nothing"
                                + " was changed");
            }
            LockSupport.parkNanos(PAUSE_NANOS);
            waited += PAUSE_NANOS;
        }
    }

    /// @return empty if there is currently no leader
    private Optional<JsonNode> askOnce(ObjectNode request, Duration limit) {
        if (leadership.leads().isPresent()) {
            return carryOut(request);
        }
        Optional<Peer> leader = leadership.otherLeader();
        if (leader.isEmpty()) {
            return Optional.empty();
        }
        try {
            JsonNode answer =
                    Json.read(
                            links.ask(
                                            leader.get().address(),
                                            PeerCall.MANAGE,
                                            Json.bytes(request),
                                            limit)
                                    .get(limit.toMillis() + 1_000, TimeUnit.MILLISECONDS));
            JsonNode error = answer.path("error");
            if (error.isObject()) {
                throw exception(error.path("code").asText(), error.path("message").asText());
            }
            return answer.path("moved").asBoolean() ? Optional.empty() : Optional.of(answer);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConcordException.Unavailable(
                    "interrupted while waiting for the leader to list or change the" + " members",
                    e);
        } catch (ExecutionException | TimeoutException e) {
            throw new ConcordException.Unavailable(
                    "the leader "
                            + leader.get()
                            + " did not confirm whether the membership changed ("
                            + e.getMessage()
                            + "): list the members to find out",
                    e);
        }
    }

    /// Executes a request as the leader. A leader that is to be removed transfers leadership first.
    ///
    /// @return empty if leadership has moved and the new leader must be asked
    private Optional<JsonNode> carryOut(JsonNode request) {
        if (request.path("do").asText().equals("seat")) {
            reception.change(
                    Seating.Change.valueOf(request.path("change").asText()), Json.seat(request));
            return Optional.of(Json.object());
        }
        boolean isRemoved =
                request.path("do").asText().equals("remove")
                        && request.path("id").asText().equals(node);
        boolean isReplaced =
                request.path("atOnce").asBoolean()
                        && request.path("replaces").asText().equals(node)
                        && membership.replacesAtOnce();
        if (isRemoved || isReplaced) {
            membership.handOver(isReplaced);
            return Optional.of(ask((ObjectNode) request, LONG));
        }
        try {
            return Optional.of(membership.answer(request));
        } catch (ConcordException.Unavailable e) {
            if (request.path("do").asText().equals("transfer") && leadership.leads().isEmpty()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /// Answers another member's request. Blocks.
    public byte[] answer(JsonNode request) {
        ObjectNode answer = Json.object();
        try {
            Optional<JsonNode> done =
                    leadership.leads().isPresent() ? carryOut(request) : Optional.empty();
            return Json.bytes(done.orElseGet(() -> answer.put("moved", true)));
        } catch (ConcordException e) {
            answer.putObject("error").put("code", e.code().name()).put("message", e.getMessage());
            return Json.bytes(answer);
        }
    }

    private static ConcordException exception(String code, String message) {
        return switch (ErrorCode.valueOf(code)) {
            case NOT_FOUND -> new ConcordException.NotFound(message);
            case CONDITION_FAILED -> new ConcordException.ConditionFailed(message);
            case INVALID_REQUEST, INVALID_KEY -> new ConcordException.InvalidRequest(message);
            case INTERNAL -> new ConcordException.Internal(message, null);
            case UNAUTHORIZED,
                    FORBIDDEN,
                    COMPACTED,
                    BATCH_TOO_LARGE,
                    VALUE_TOO_LARGE,
                    OVERLOADED,
                    CLUSTER_UNAVAILABLE,
                    TIMEOUT ->
                    new ConcordException.Unavailable(message);
        };
    }
}
