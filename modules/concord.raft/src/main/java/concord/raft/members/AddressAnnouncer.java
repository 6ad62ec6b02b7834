package concord.raft.members;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.core.ConcordException;
import concord.raft.bootstrap.ProbeResults;
import concord.raft.discovery.Discovery;
import concord.raft.message.ClusterId;
import concord.raft.message.Handshake;
import concord.raft.message.Json;
import concord.raft.peer.Addresses;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import concord.raft.server.Membership;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;

/// Keeps the cluster informed of this member's address.
///
/// The configuration in the log holds each member's address. A member started at a different
/// address announces it to all members that it finds through the configuration and discovery. They
/// verify the address and use it from then on, so a leader can be elected even if all members have
/// moved. The leader then updates the configuration.
///
/// A copied data directory looks like a move. So no member moves while another process answers
/// under its name at the known address, and the second process stops.
public final class AddressAnnouncer {

    private static final System.Logger LOG = System.getLogger("concord.raft");
    private static final long PROBE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final String OLDER_LEADER =
            "the leader runs an older version of Concord, which cannot change a"
                    + " member's address: start this member at its old address until the others"
                    + " are upgraded";
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);
    private static final Duration OLD_ADDRESS_LIMIT = ANSWER_LIMIT.dividedBy(2);

    /// The outcome of an announcement.
    ///
    /// @param problem why the others did not accept the address; empty on success
    /// @param isFinal whether the leader decided this
    private record Result(String problem, boolean isFinal) {
        static final Result FINE = new Result("", false);
    }

    private final ClusterView view;
    private final Peer self;
    private final String setting;
    private final Addresses addresses;
    private final Discovery discovery;
    private final Links links;
    private final Duration timeout;
    private final AtomicBoolean announcing = new AtomicBoolean();
    private volatile Result result = Result.FINE;

    /// Where the leader reaches another process of this member; empty if it does not.
    private volatile String runningAt = "";

    /// Where another member reaches the leader, which may have moved too.
    private volatile Optional<Endpoint> leader = Optional.empty();

    private long lastTick = System.nanoTime() - PROBE_INTERVAL_NANOS;

    /// @param self this member, at its advertised address
    /// @param setting the setting that determines that address
    /// @param addresses the addresses of the other members
    /// @param timeout the timeout for a reply
    public AddressAnnouncer(
            ClusterView view,
            Peer self,
            String setting,
            Addresses addresses,
            Discovery discovery,
            Links links,
            Duration timeout) {
        this.view = view;
        this.self = self;
        this.setting = setting;
        this.addresses = addresses;
        this.discovery = discovery;
        this.links = links;
        this.timeout = timeout;
    }

    /// Looks for another process of this member, before this one takes part in Raft. A sole voter
    /// has no leader that would tell it, and so asks all that it can discover.
    ///
    /// @throws ConcordException.OpenFailed if there is one
    public void requireOnlyProcess(Membership stored) {
        boolean isSole = Membership.names(stored.voters()).equals(List.of(self.id()));
        Set<Endpoint> places = new LinkedHashSet<>(isSole ? discovery.endpoints() : Set.of());
        stored.find(self.id()).flatMap(Peer::of).map(Peer::address).ifPresent(places::add);
        places.remove(self.address());
        ProbeResults.take(places, List.of(), links, ANSWER_LIMIT)
                .answers()
                .forEach((place, other) -> {
                    if (isMember(self.id(), other)) {
                        throw alreadyRunning(place.toString());
                    }
                });
    }

    /// The reason to stop, if the leader has found another process of this member.
    public Optional<Throwable> duplicate() {
        return runningAt.isEmpty() ? Optional.empty() : Optional.of(alreadyRunning(runningAt));
    }

    private ConcordException alreadyRunning(String address) {
        return new ConcordException.OpenFailed(
                "member "
                        + self.id()
                        + " is already running at "
                        + address
                        + ", so one of the two has a copy of the other's data.dir. They must not share"
                        + " a vote: empty this data.dir, and start this instance as a new member");
    }

    /// Announces the address if needed. Called periodically by one thread.
    public void tick() {
        long now = System.nanoTime();
        if (now - lastTick < PROBE_INTERVAL_NANOS) {
            return;
        }
        lastTick = now;
        boolean isServed = view.isLeading() || view.otherLeader().isPresent();
        if ((isServed && isKnown()) || own().isEmpty()) {
            result = Result.FINE;
        } else if (announcing.compareAndSet(false, true)) {
            Thread.startVirtualThread(() -> {
                try {
                    setResult(announce());
                    updateConfiguration();
                } finally {
                    announcing.set(false);
                }
            });
        }
        updateConfiguration();
    }

    private void setResult(Result next) {
        boolean isNews = !next.equals(result);
        result = next;
        if (isNews) {
            refusal().ifPresent(why -> LOG.log(System.Logger.Level.WARNING, why));
        }
    }

    /// Whether the configuration has this member's current address. Also true for a joining member
    /// that is in no configuration yet.
    public boolean isKnown() {
        return configured().map(self.address()::equals).orElse(true);
    }

    private Optional<Endpoint> configured() {
        return own().flatMap(Peer::of).map(Peer::address);
    }

    private Optional<RaftPeer> own() {
        RaftPeerId id = RaftPeerId.valueOf(self.id());
        return view.raft()
                .configuration()
                .map(it -> it.getPeer(id, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER));
    }

    /// The reported reason why the others cannot reach this member.
    public Optional<String> problem() {
        String problem = result.problem;
        return problem.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the cluster knows "
                                + self.id()
                                + " at "
                                + configured().orElse(self.address())
                                + (isKnown() ? "" : ", " + setting + " says " + self.address())
                                + ", and "
                                + problem);
    }

    /// The leader's reason for rejecting the address change, if it did.
    public Optional<String> refusal() {
        return result.isFinal && !isKnown() ? problem() : Optional.empty();
    }

    /// Announces this member's address to the voters, and a new one to all known endpoints.
    private Result announce() {
        boolean isNew = !isKnown();
        List<Peer> others = isNew ? view.others() : view.otherVoters();
        Set<Endpoint> places = new LinkedHashSet<>(isNew ? discovery.endpoints() : Set.of());
        others.forEach(peer -> places.add(peer.address()));
        leader.ifPresent(places::add);
        places.remove(self.address());
        byte[] message =
                Json.bytes(
                        Json.object().put("do", "move").put("address", self.address().toString()));
        List<CompletableFuture<byte[]>> calls =
                places.stream()
                        .map(place -> links.ask(place, PeerCall.MANAGE, message, ANSWER_LIMIT))
                        .toList();
        List<Result> results = calls.stream().flatMap(call -> result(call).stream()).toList();
        if (!view.isLeading()) {
            return results.stream()
                    .filter(Result::isFinal)
                    .findFirst()
                    .or(() -> results.stream().findFirst())
                    .orElse(Result.FINE);
        }
        if (others.isEmpty() || results.stream().anyMatch(it -> it.problem.isEmpty())) {
            addresses.told(self);
            return Result.FINE;
        }
        return results.stream()
                .findFirst()
                .map(it -> new Result(it.problem, true))
                .orElse(Result.FINE);
    }

    /// Parses a reply. A follower of an older version neither verifies nor objects.
    ///
    /// @return empty if there is no reply
    private Optional<Result> result(CompletableFuture<byte[]> call) {
        try {
            JsonNode answer = Json.read(call.join());
            if (answer.has("runningAt") && answer.path("leads").asBoolean()) {
                runningAt = answer.path("runningAt").asText();
            }
            if (answer.has("leader")) {
                leader =
                        Optional.of(
                                Endpoint.parse(
                                        "the leader's address", answer.path("leader").asText()));
            }
            String problem = answer.path("problem").asText();
            return Optional.of(
                    answer.path("error").isObject()
                            ? new Result(OLDER_LEADER, true)
                            : new Result(
                                    problem.isEmpty() ? "" : problem + advice(),
                                    answer.path("leads").asBoolean()));
        } catch (CompletionException | ConcordException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot announce this member's address", e);
            return Optional.empty();
        }
    }

    private String advice() {
        return ": correct "
                + setting
                + ", or check that it routes to this member's listen address (raft.host and"
                + " raft.port)";
    }

    /// Handles another member's address announcement.
    public CompletionStage<byte[]> heard(String from, JsonNode message) {
        Peer peer =
                new Peer(
                        from,
                        Endpoint.parse("the address of " + from, message.path("address").asText()));
        return links.ask(peer.address(), PeerCall.HELLO, new byte[0], timeout)
                .handleAsync(
                        (answer, failure) -> {
                            String problem = problem(peer, answer, failure);
                            ObjectNode reply = Json.object().put("problem", problem);
                            view.otherLeader()
                                    .ifPresent(it -> reply.put("leader", it.address().toString()));
                            if (problem.isEmpty()) {
                                otherProcess(peer, Handshake.read(answer))
                                        .ifPresentOrElse(
                                                at ->
                                                        reply.put("runningAt", at.toString())
                                                                .put(
                                                                        "problem",
                                                                        from
                                                                                + " is already running at "
                                                                                + at),
                                                () -> move(peer));
                            }
                            return Json.bytes(reply.put("leads", view.leads().isPresent()));
                        },
                        Thread::startVirtualThread);
    }

    private void move(Peer peer) {
        addresses.told(peer);
        updateConfiguration();
    }

    /// The known address of a member, if another process answers there. One process may have both.
    private Optional<Endpoint> otherProcess(Peer moved, Handshake claimant) {
        return addresses
                .of(moved.id())
                .filter(known -> !known.equals(moved.address()))
                .filter(known ->
                        ProbeResults.take(List.of(known), List.of(), links, OLD_ADDRESS_LIMIT)
                                .has(it ->
                                        isMember(moved.id(), it)
                                                && !it.health()
                                                        .process()
                                                        .equals(claimant.health().process())));
    }

    private boolean isMember(String id, Handshake other) {
        return other.node().equals(id)
                && other.cluster().equals(view.id().map(ClusterId::toString).orElse(""));
    }

    private String problem(Peer peer, byte[] answer, Throwable failure) {
        if (failure != null) {
            return self.id() + " cannot reach that address (" + failure.getMessage() + ")";
        }
        Handshake other = Handshake.read(answer);
        return isMember(peer.id(), other)
                ? ""
                : self.id() + " reaches member " + other.node() + " there";
    }

    /// On the leader, updates the configuration with the members' current addresses.
    private void updateConfiguration() {
        Optional<RaftConfiguration> configuration = view.raft().settled();
        if (view.leads().isEmpty() || configuration.isEmpty()) {
            return;
        }
        Membership now = Membership.of(configuration.get());
        Membership next = now.map(this::withCurrentAddress);
        if (!addresses(now).equals(addresses(next))) {
            var unused =
                    view.raft()
                            .change(now, next)
                            .whenComplete((ignored, failure) -> {
                                if (failure == null) {
                                    LOG.log(
                                            System.Logger.Level.INFO,
                                            "Member addresses changed: {0}.",
                                            addresses(next));
                                } else {
                                    LOG.log(
                                            System.Logger.Level.DEBUG,
                                            "cannot update member addresses",
                                            failure);
                                }
                            });
        }
    }

    private RaftPeer withCurrentAddress(RaftPeer peer) {
        return addresses
                .of(peer.getId().toString())
                .map(address -> RaftPeer.newBuilder(peer).setAddress(address.toString()).build())
                .orElse(peer);
    }

    private static List<String> addresses(Membership members) {
        return members.all().stream().map(peer -> peer.getId() + "@" + peer.getAddress()).toList();
    }
}
