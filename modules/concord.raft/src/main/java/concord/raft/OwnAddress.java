package concord.raft;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.ConcordException;
import concord.raft.discovery.Discovery;
import concord.raft.form.Introduction;
import concord.raft.form.Json;
import concord.raft.peer.Addresses;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;

/// Sees to it that the cluster knows where this member is reached.
///
/// The configuration in the log has an address of each member. One that is started at another says
/// so to all that it finds, by the configuration and by discovery. They look whether it is there,
/// and connect to it there from then on: so members that have all moved can elect a leader. The
/// leader has the configuration changed.
final class OwnAddress {

    private static final System.Logger LOG = System.getLogger("concord.raft");
    private static final long LOOK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final String OLDER_LEADER =
            "the leader runs an older version of Concord, which cannot change a"
                    + " member's address: start this member at its old address until the others"
                    + " are upgraded";
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(2);

    /// What came of telling the others.
    ///
    /// @param problem why they do not know this member where it is; empty when nothing is wrong
    /// @param isFinal whether that is the leader's word
    private record Result(String problem, boolean isFinal) {
        static final Result FINE = new Result("", false);
    }

    private final PeerNetwork network;
    private final Peer self;
    private final String setting;
    private final Addresses addresses;
    private final Discovery discovery;
    private final Links links;
    private final Duration silence;
    private final AtomicBoolean saying = new AtomicBoolean();
    private volatile Result result = Result.FINE;
    private long looked = System.nanoTime() - LOOK_EVERY_NANOS;

    /// @param self this member, where it is reached
    /// @param setting the setting that says so
    /// @param addresses where the others are
    /// @param silence how long a member may take to answer
    OwnAddress(
            PeerNetwork network,
            Peer self,
            String setting,
            Addresses addresses,
            Discovery discovery,
            Links links,
            Duration silence) {
        this.network = network;
        this.self = self;
        this.setting = setting;
        this.addresses = addresses;
        this.discovery = discovery;
        this.links = links;
        this.silence = silence;
    }

    /// Called in short intervals by one thread.
    void look() {
        long now = System.nanoTime();
        if (now - looked < LOOK_EVERY_NANOS) {
            return;
        }
        looked = now;
        boolean isServed = network.isLeading() || network.otherLeader().isPresent();
        if (isServed && isKnown()) {
            result = Result.FINE;
        } else if (saying.compareAndSet(false, true)) {
            Thread.startVirtualThread(() -> {
                try {
                    become(say());
                    correct();
                } finally {
                    saying.set(false);
                }
            });
        }
        correct();
    }

    private void become(Result next) {
        boolean isNews = !next.equals(result);
        result = next;
        if (isNews) {
            refusal().ifPresent(why -> LOG.log(System.Logger.Level.WARNING, why));
        }
    }

    /// Whether the configuration has this member where it is. One that is in none yet is on its
    /// way.
    boolean isKnown() {
        return configured().map(self.address()::equals).orElse(true);
    }

    private Optional<Endpoint> configured() {
        return network.raft()
                .configuration()
                .flatMap(it -> Optional.ofNullable(it.getPeer(RaftPeerId.valueOf(self.id()))))
                .flatMap(Peer::of)
                .map(Peer::address);
    }

    /// Why the others do not reach this member, as far as they have said.
    Optional<String> problem() {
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

    /// Why the leader does not have the address of this member changed, if it has refused.
    Optional<String> refusal() {
        return result.isFinal && !isKnown() ? problem() : Optional.empty();
    }

    /// Tells everybody where this member is.
    private Result say() {
        List<Peer> others = network.others();
        Set<Endpoint> places = new LinkedHashSet<>(discovery.endpoints());
        others.forEach(peer -> places.add(peer.address()));
        places.remove(self.address());
        byte[] message =
                Json.bytes(
                        Json.object().put("do", "move").put("address", self.address().toString()));
        List<CompletableFuture<byte[]>> calls =
                places.stream()
                        .map(place -> links.ask(place, PeerCall.MANAGE, message, ANSWER_LIMIT))
                        .toList();
        List<Result> results = calls.stream().flatMap(call -> result(call).stream()).toList();
        if (!network.isLeading()) {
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

    /// A follower of an older version does not look and has no objection.
    ///
    /// @return empty when there is no answer
    private Optional<Result> result(CompletableFuture<byte[]> call) {
        try {
            JsonNode answer = Json.read(call.join());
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

    /// Answers another member that says where it is.
    CompletionStage<byte[]> heard(String from, JsonNode message) {
        Peer peer =
                new Peer(
                        from,
                        Endpoint.parse("the address of " + from, message.path("address").asText()));
        return links.ask(peer.address(), PeerCall.HELLO, new byte[0], silence)
                .handleAsync(
                        (answer, failure) -> {
                            String problem = problem(peer, answer, failure);
                            if (problem.isEmpty()) {
                                network.raft().connections().ifPresent(it -> it.told(peer));
                                correct();
                            }
                            return Json.bytes(
                                    Json.object()
                                            .put("leads", network.leads().isPresent())
                                            .put("problem", problem));
                        },
                        Thread::startVirtualThread);
    }

    private String problem(Peer peer, byte[] answer, Throwable failure) {
        if (failure != null) {
            return self.id() + " cannot reach that address (" + failure.getMessage() + ")";
        }
        Introduction other = Introduction.read(answer);
        return other.node().equals(peer.id())
                        && other.cluster().equals(network.id().map(ClusterId::toString).orElse(""))
                ? ""
                : self.id() + " reaches member " + other.node() + " there";
    }

    /// As the leader, has the configuration say where the members are.
    private void correct() {
        Optional<RaftConfiguration> configuration = network.raft().configuration();
        if (network.leads().isEmpty() || configuration.isEmpty()) {
            return;
        }
        Collection<RaftPeer> now = configuration.get().getCurrentPeers();
        List<RaftPeer> next = now.stream().map(this::whereItIs).toList();
        if (!addresses(now).equals(addresses(next))) {
            var _ =
                    network.raft()
                            .change(now, next)
                            .whenComplete((_, failure) -> {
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

    private RaftPeer whereItIs(RaftPeer peer) {
        return addresses
                .of(peer.getId().toString())
                .map(address -> RaftPeer.newBuilder(peer).setAddress(address.toString()).build())
                .orElse(peer);
    }

    private static List<String> addresses(Collection<RaftPeer> peers) {
        return peers.stream().map(peer -> peer.getId() + "@" + peer.getAddress()).toList();
    }
}
