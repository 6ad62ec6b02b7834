package concord.raft.members;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.Member;
import concord.core.Role;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.raft.apply.StateCheck;
import concord.raft.bootstrap.CommonCapabilities;
import concord.raft.commit.LogEntry;
import concord.raft.health.HealthReport;
import concord.raft.message.ClusterId;
import concord.raft.message.Handshake;
import concord.raft.message.Json;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import concord.raft.server.Membership;
import concord.raft.server.RaftMember;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;

/// Lists and changes the membership, on the leader.
public final class MemberChanges {

    private static final Duration CALL_LIMIT = Duration.ofSeconds(2);

    /// How long to wait for a new member to listen: it may have only just started.
    private static final Duration GREETING_LIMIT = Duration.ofSeconds(10);

    private static final Duration CHANGE_LIMIT = Duration.ofMinutes(30);
    private static final Duration CHECK_LIMIT = Duration.ofSeconds(60);

    private final String node;
    private final String name;
    private final ClusterId cluster;
    private final ClusterView view;
    private final RaftMember raft;
    private final Links links;
    private final LeadershipTransfer leadershipTransfer;
    private final StateCheck check;
    private final CommonCapabilities common;
    private final LongSupplier heldBytes;
    private final Observer observer;
    private final boolean autopilot;

    public MemberChanges(
            String node,
            String name,
            ClusterId cluster,
            ClusterView view,
            Links links,
            LeadershipTransfer leadershipTransfer,
            StateCheck check,
            CommonCapabilities common,
            LongSupplier heldBytes,
            Observer observer,
            boolean autopilot) {
        this.node = node;
        this.name = name;
        this.cluster = cluster;
        this.view = view;
        this.raft = view.raft();
        this.links = links;
        this.leadershipTransfer = leadershipTransfer;
        this.check = check;
        this.common = common;
        this.heldBytes = heldBytes;
        this.observer = observer;
        this.autopilot = autopilot;
    }

    Cluster.Identity identity() {
        return new Cluster.Identity(name, cluster.toString());
    }

    private RaftConfiguration configuration() {
        return raft.configuration()
                .orElseThrow(() -> new ConcordException.Unavailable("this member is starting"));
    }

    private Collection<RaftPeer> voters() {
        return configuration().getCurrentPeers();
    }

    List<Member> members() {
        RaftConfiguration now = configuration();
        Map<String, Member> members = new TreeMap<>();
        for (RaftPeer peer : Membership.everyone(now)) {
            String id = Membership.name(peer);
            boolean isSelf = id.equals(node);
            Role other = now.getPeer(peer.getId()) == null ? Role.LEARNER : Role.FOLLOWER;
            members.put(
                    id,
                    new Member(
                            id,
                            peer.getAddress() == null ? "" : peer.getAddress(),
                            isSelf ? Role.LEADER : other,
                            isSelf ? 0 : leadershipTransfer.lag(id)));
        }
        return List.copyOf(members.values());
    }

    /// Adds a member.
    ///
    /// @param replaced the member that it replaces, or empty
    /// @param atOnce whether to remove that one in the same change
    void add(String id, String address, String replaced, boolean atOnce) {
        Peer peer = new Peer(id, Endpoint.parse("the address of the new member", address));
        Membership before = Membership.of(configuration());
        requireNew(id, before);
        requireRoom(before.voters(), replaced);
        Membership after =
                (atOnce ? without(replaced, before) : before).withVoter(peer.toRaftPeer());
        invite(peer, settled().getLogEntryIndex());
        change(before, after);
    }

    static void requireNew(String id, Membership membership) {
        if (membership.find(id).isPresent()) {
            throw new ConcordException.ConditionFailed(
                    "member " + id + " already exists; remove it first, or choose another name");
        }
    }

    /// Whether to replace a member in one change. A smaller cluster works only while all are up, so
    /// two changes lose nothing there.
    boolean replacesAtOnce() {
        return voters().size() >= 3;
    }

    /// The configuration, once it is committed and not joint. The leader makes short changes of its
    /// own, to record a new address.
    RaftConfiguration settled() {
        long end = System.nanoTime() + CALL_LIMIT.toNanos();
        while (true) {
            Optional<RaftConfiguration> now = raft.settled();
            if (now.isPresent()) {
                return now.get();
            }
            if (System.nanoTime() > end) {
                throw MembershipReplies.inProgress();
            }
            LockSupport.parkNanos(20_000_000);
        }
    }

    /// Changes the members, unless the voters that answer would be no majority.
    public void change(Membership before, Membership after) {
        assert !after.voters().isEmpty()
                        && after.voters().stream().filter(it -> !before.all().contains(it)).count()
                                <= 1
                : "a change adds at most one voter that was no learner (dissertation, §4.2.1)";
        after.voters().stream()
                .filter(before.learners()::contains)
                .flatMap(it -> Peer.of(it).stream())
                .forEach(this::requireServing);
        new MajorityCheck(view, links, leadershipTransfer).require(before.voters(), after.voters());
        MembershipReplies.awaitChange(raft.change(before, after), CHANGE_LIMIT);
    }

    /// Asks afresh, since the learner may have restarted after its last report.
    private void requireServing(Peer learner) {
        HealthReport health = hello(learner.address()).health();
        if (!health.canServe()) {
            throw new ConcordException.ConditionFailed(
                    learner.id()
                            + " gets no vote before it can serve: "
                            + (health.isOpening() ? "it is still opening" : health.problem()));
        }
    }

    /// Enforces the member limit. A replacement may exceed it by one temporarily, so that the
    /// number of voters never drops.
    static void requireRoom(Collection<RaftPeer> before, String replaced) {
        boolean isReplaced =
                before.stream().anyMatch(peer -> peer.getId().toString().equals(replaced));
        if (!isReplaced || before.size() > Cluster.MAX_MEMBERS) {
            requireRoom(before.size());
        }
    }

    static void requireRoom(int members) {
        if (members >= Cluster.MAX_MEMBERS) {
            throw new ConcordException.InvalidRequest(
                    "there are "
                            + members
                            + " members; more than "
                            + Cluster.MAX_MEMBERS
                            + " only make writes slower");
        }
    }

    /// Checks that a member which asks to join is reachable, and fits into this cluster.
    public void verify(Peer peer) {
        verify(peer, hello(peer.address()));
    }

    private void verify(Peer peer, Handshake other) {
        if (!other.node().equals(peer.id())) {
            throw new ConcordException.InvalidRequest(
                    peer.address() + " is member " + other.node() + ", not " + peer.id());
        }
        if (other.isMember() && !other.cluster().equals(cluster.toString())) {
            throw new ConcordException.Unavailable(
                    peer
                            + " belongs to another cluster, "
                            + other.name()
                            + " ("
                            + other.cluster()
                            + "); start it with an empty data.dir");
        }
        common.requireReads(peer.id(), other.capabilities());
        common.requireRoom(peer.id(), other.capabilities(), heldBytes.getAsLong());
        if (!other.health().problem().isEmpty()) {
            throw new ConcordException.Unavailable(
                    peer.id() + " cannot serve: " + other.health().problem());
        }
        common.heard(other);
    }

    /// Verifies the new member and tells it which cluster to join.
    ///
    /// @param membersAt the log index of a committed configuration without the new member
    void invite(Peer peer, long membersAt) {
        Handshake other = greet(peer);
        verify(peer, other);
        if (!other.isMember()) {
            MembershipReplies.await(
                    links.ask(
                            peer.address(),
                            PeerCall.FORM,
                            Json.bytes(
                                    Json.object()
                                            .put("do", "join")
                                            .put("cluster", cluster.toString())
                                            .put("name", name)
                                            .put("joinedAt", membersAt)
                                            .put("term", raft.term())),
                            CALL_LIMIT),
                    CALL_LIMIT.plusSeconds(1),
                    "the join request to the new member");
            awaitJoined(peer);
        }
    }

    Handshake hello(Endpoint address) {
        return Handshake.read(
                MembershipReplies.await(
                        links.ask(address, PeerCall.HELLO, new byte[0], CALL_LIMIT),
                        CALL_LIMIT.plusSeconds(1),
                        "the handshake with the new member"));
    }

    private Handshake greet(Peer peer) {
        long end = System.nanoTime() + GREETING_LIMIT.toNanos();
        while (true) {
            try {
                return hello(peer.address());
            } catch (ConcordException.Unavailable e) {
                if (System.nanoTime() > end || Thread.currentThread().isInterrupted()) {
                    throw new ConcordException.Unavailable(
                            "no member answers at "
                                    + peer.address()
                                    + ", and nothing was changed; start "
                                    + peer.id()
                                    + " with an empty data.dir and check that "
                                    + node
                                    + " can reach that address: "
                                    + e.getMessage(),
                            e);
                }
            }
            LockSupport.parkNanos(100_000_000);
        }
    }

    private void awaitJoined(Peer peer) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (true) {
            if (hello(peer.address()).isMember()) {
                return;
            }
            if (System.nanoTime() > end) {
                throw new ConcordException.Unavailable(peer + " did not join in time");
            }
            LockSupport.parkNanos(20_000_000);
        }
    }

    void remove(String id) {
        boolean mayBeBusy =
                autopilot || !Membership.of(configuration()).metadata().seats().isEmpty();
        Membership before = Membership.of(mayBeBusy ? settled() : configuration());
        change(before, without(id, before));
    }

    /// The autopilot would admit a removed member again, unless the note names it.
    private Membership without(String id, Membership before) {
        requireMember(id, before.all());
        Membership after = before.without(id);
        if (after.voters().isEmpty()) {
            throw new ConcordException.InvalidRequest(
                    id
                            + " is the last "
                            + (after.learners().isEmpty() ? "member" : "voter")
                            + "; a cluster needs one");
        }
        return autopilot ? after.with(after.metadata().removing(id)) : after;
    }

    /// Transfers leadership before this member leaves.
    ///
    /// @param isReplaced whether a new member takes its place in the same change
    void handOver(boolean isReplaced) {
        Membership before = Membership.of(settled());
        Set<String> absent =
                new MajorityCheck(view, links, leadershipTransfer)
                        .require(
                                before.voters(),
                                (isReplaced ? before : without(node, before)).voters());
        leadershipTransfer.handTo(
                leadershipTransfer
                        .successor(id -> !absent.contains(id))
                        .orElseThrow(() ->
                                new ConcordException.Unavailable(
                                        "no other member answers "
                                                + node
                                                + ", so none can take over as leader;"
                                                + " nothing was changed")));
    }

    /// Transfers leadership to a voter.
    public void transfer(String id) {
        Membership now = Membership.of(configuration());
        requireMember(id, now.all());
        if (Membership.names(now.learners()).contains(id)) {
            throw new ConcordException.InvalidRequest(
                    id + " is a learner and cannot lead; the voters are " + names(now.voters()));
        }
        leadershipTransfer.handTo(id);
    }

    private static void requireMember(String id, Collection<RaftPeer> peers) {
        if (peers.stream().noneMatch(peer -> peer.getId().toString().equals(id))) {
            throw new ConcordException.NotFound(
                    "there is no member " + id + "; the members are " + names(peers));
        }
    }

    private static String names(Collection<RaftPeer> peers) {
        return String.join(", ", Membership.names(peers));
    }

    Cluster.StateHashes compareStates() {
        long index =
                MembershipReplies.await(
                        raft.append(LogEntry.check(common.now().commandFormat())),
                        CHECK_LIMIT,
                        "the log entry for the state comparison");
        byte[] question = Long.toString(index).getBytes(StandardCharsets.US_ASCII);
        Map<String, CompletableFuture<String>> answers = new TreeMap<>();
        for (RaftPeer each : Membership.everyone(configuration())) {
            String id = each.getId().toString();
            answers.put(
                    id,
                    id.equals(node)
                            ? check.of(index)
                            : Peer.of(each)
                                    .map(peer ->
                                            links.ask(
                                                            peer.address(),
                                                            PeerCall.STATE_HASH,
                                                            question,
                                                            CHECK_LIMIT)
                                                    .thenApply(MemberChanges::text))
                                    .orElseGet(() ->
                                            CompletableFuture.failedFuture(
                                                    new IllegalStateException("no address"))));
        }
        Map<String, String> hashes = new TreeMap<>();
        answers.forEach((id, answer) -> {
            try {
                hashes.put(id, answer.get(CHECK_LIMIT.toSeconds(), TimeUnit.SECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (ExecutionException | TimeoutException e) {
                System.getLogger("concord.raft")
                        .log(System.Logger.Level.INFO, "cannot get the state hash of " + id, e);
            }
        });
        Cluster.StateHashes states = new Cluster.StateHashes(index, hashes);
        if (!states.agree()) {
            observer.on(new Event.Diverged(node, index, states.hashes(), states.odd()));
            tell(id -> !id.equals(node), Divergence.notice(states)).join();
            byte[] stop = Json.bytes(Json.object().put("do", "stop").put("index", index));
            var unused = tell(states.odd()::contains, stop);
        }
        return states;
    }

    /// Completes when each recipient has replied or failed.
    private CompletableFuture<Boolean> tell(Predicate<String> isRecipient, byte[] message) {
        CompletableFuture<?>[] calls =
                Membership.everyone(configuration()).stream()
                        .flatMap(peer -> Peer.of(peer).stream())
                        .filter(peer -> isRecipient.test(peer.id()))
                        .map(it -> links.ask(it.address(), PeerCall.MANAGE, message, CALL_LIMIT))
                        .toArray(CompletableFuture[]::new);
        return CompletableFuture.allOf(calls).handle((all, failure) -> failure == null);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.US_ASCII);
    }

    /// Executes a membership request, which another member may have forwarded.
    JsonNode answer(JsonNode request) {
        ObjectNode answer = Json.object();
        switch (request.path("do").asText()) {
            case "members" -> {
                var array = answer.putArray("members");
                members()
                        .forEach(member ->
                                array.addObject()
                                        .put("id", member.id())
                                        .put("address", member.address())
                                        .put("role", member.role().name())
                                        .put("lag", member.lagEntries()));
            }
            case "add" -> {
                boolean atOnce = request.path("atOnce").asBoolean() && replacesAtOnce();
                add(
                        request.path("id").asText(),
                        request.path("address").asText(),
                        request.path("replaces").asText(),
                        atOnce);
                answer.put("replaced", atOnce);
            }
            case "remove" -> remove(request.path("id").asText());
            case "transfer" -> transfer(request.path("id").asText());
            case "compare" -> {
                Cluster.StateHashes states = compareStates();
                answer.put("index", states.index());
                ObjectNode hashes = answer.putObject("hashes");
                states.hashes().forEach(hashes::put);
            }
            default -> throw new ConcordException.InvalidRequest("unknown membership request");
        }
        return answer;
    }
}
