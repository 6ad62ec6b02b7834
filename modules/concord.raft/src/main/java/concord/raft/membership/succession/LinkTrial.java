package concord.raft.membership.succession;

import static java.nio.charset.StandardCharsets.UTF_8;

import concord.raft.cluster.Endpoint;
import concord.raft.health.Watchdog;
import concord.raft.peer.PeerQuestions;
import concord.raft.replication.ClusterContext;
import concord.raft.wire.PeerCall;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// Tries what heartbeats do not show: whether the voters can open connections to each other, and
/// whether large packets pass.
public record LinkTrial(ClusterContext context, Watchdog watchdog) {

    /// More than a jumbo frame.
    private static final int ECHO_BYTES = 10 << 10;

    /// Long enough for a connection with TLS between busy members.
    private static final Duration SHORTEST_LIMIT = Duration.ofSeconds(1);

    /// A member whose own work has waited so long is of no use to a successor. It is well below the
    /// wait after which that member complains about its commits.
    private static final long BEHIND_MILLIS = 500;

    /// Answers the call `TRIAL`, with a name on each line.
    public CompletableFuture<byte[]> answer() {
        return reached().thenApply(names -> String.join("\n", names).getBytes(UTF_8));
    }

    /// Has all voters try their links, and blocks until they have.
    Succession.Unreachable run() {
        CompletableFuture<Set<String>> own = reached();
        Duration limit = limit().plus(context.timeout());
        Map<String, Set<String>> reached =
                Poll.of(context.otherVoters(), it -> ask(context.peers(), it.address(), limit))
                        .join();
        reached.put(context.self().id(), own.join());
        return new Succession.Unreachable(reached);
    }

    /// Asks on two connections. The usual one may be stuck behind a large answer, and a new one
    /// behind a large TLS handshake.
    static CompletableFuture<Set<String>> ask(PeerQuestions peers, Endpoint voter, Duration limit) {
        CompletableFuture<byte[]> anew = peers.askAnew(voter, PeerCall.TRIAL, new byte[0], limit);
        return peers.ask(voter, PeerCall.TRIAL, new byte[0], limit)
                .exceptionallyCompose(stuck -> anew)
                .thenApply(names -> new String(names, UTF_8).lines().collect(Collectors.toSet()));
    }

    private CompletableFuture<Set<String>> reached() {
        return Poll.of(
                        context.otherVoters(),
                        it ->
                                context.peers()
                                        .askAnew(
                                                it.address(),
                                                PeerCall.ECHO,
                                                new byte[ECHO_BYTES],
                                                limit()))
                .thenApply(echoes -> withSelf(echoes.keySet()));
    }

    private Set<String> withSelf(Set<String> others) {
        Set<String> names = new HashSet<>(others);
        if (watchdog.waitMillis() < BEHIND_MILLIS) {
            names.add(context.self().id());
        }
        return names;
    }

    private Duration limit() {
        Duration scaled = context.timeout().multipliedBy(2);
        return scaled.compareTo(SHORTEST_LIMIT) > 0 ? scaled : SHORTEST_LIMIT;
    }
}
