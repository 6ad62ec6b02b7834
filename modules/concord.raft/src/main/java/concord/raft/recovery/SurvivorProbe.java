package concord.raft.recovery;

import concord.core.ConcordException;
import concord.raft.message.ClusterId;
import concord.raft.message.Handshake;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.PeerCall;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/// Probes for surviving members of a cluster. Any reply blocks a recovery; silence proves nothing,
/// and is left to the operator's judgement.
///
/// @param links the connections to use
/// @param name `cluster.name`
/// @param cluster the id of the cluster
record SurvivorProbe(Links links, String name, ClusterId cluster) {

    private static final Duration ASK_LIMIT = Duration.ofSeconds(2);
    private static final int CONNECT_LIMIT_MILLIS = 1_000;

    /// Probes all peers concurrently.
    ///
    /// @throws ConcordException.ConditionFailed if one replies or an unidentified process listens
    ///   at its address
    void requireNone(Collection<Peer> peers) {
        Map<Peer, CompletableFuture<byte[]>> calls = new LinkedHashMap<>();
        for (Peer peer : peers) {
            calls.put(peer, links.ask(peer.address(), PeerCall.HELLO, new byte[0], ASK_LIMIT));
        }
        calls.forEach((peer, call) -> {
            try {
                judge(peer, Handshake.read(call.join()));
            } catch (CompletionException | ConcordException.Damaged e) {
                requireNoListener(peer, e.getCause() == null ? e : e.getCause());
            }
        });
    }

    private void judge(Peer peer, Handshake answer) {
        String id = cluster.toString();
        if (answer.cluster().equals(id) || answer.agreed().equals(id)) {
            throw new ConcordException.ConditionFailed(
                    "member "
                            + answer.node()
                            + " answers at "
                            + peer.address()
                            + ": a majority may still be alive; start the remaining members and"
                            + " let the cluster continue. If too few remain, stop them all"
                            + " first");
        }
        if (answer.isMember() && answer.name().equals(name) && answer.node().equals(peer.id())) {
            throw new ConcordException.ConditionFailed(
                    "member "
                            + answer.node()
                            + " answers at "
                            + peer.address()
                            + " as a member of another cluster '"
                            + name
                            + "' ("
                            + answer.cluster()
                            + "): if that is the recovered cluster, add this member to it with"
                            + " an empty data.dir; never recover a cluster twice. Otherwise"
                            + " stop it first");
        }
    }

    /// A member that hangs, or whose TLS settings differ, is still alive.
    private static void requireNoListener(Peer peer, Throwable why) {
        if (listens(peer.address())) {
            throw new ConcordException.ConditionFailed(
                    "a process listens at "
                            + peer.address()
                            + ", where member "
                            + peer.id()
                            + " was, but does not identify itself ("
                            + why.getMessage()
                            + "): a majority may still be alive. Check raft.tls.* and cluster.secret, or stop that"
                            + " process");
        }
    }

    private static boolean listens(Endpoint address) {
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(address.host(), address.port()), CONNECT_LIMIT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
