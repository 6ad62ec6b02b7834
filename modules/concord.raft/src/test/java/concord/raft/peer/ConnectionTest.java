package concord.raft.peer;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.raft.cluster.Endpoint;
import concord.raft.wire.PeerCall;
import concord.raft.wire.Request;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class ConnectionTest {

    private static final byte[] GREETING = "CONCORD\1".getBytes(StandardCharsets.US_ASCII);
    private static final Request OPENING = new Request("n1", "", new byte[0]);

    /// The other machine is down, returns, accepts a connection, and loses power before it greets.
    @Test
    void aConnectionThatNeverCompletesIsReplaced() throws IOException {
        Endpoint to = new Endpoint("127.0.0.1", FreePorts.find(1).getFirst());
        List<SocketChannel> accepted = new ArrayList<>();
        try (Links links = new Links("n1", () -> "", null, 1 << 20);
                ServerSocketChannel mute = ServerSocketChannel.open()) {
            assertUnanswered(links, to);
            mute.bind(new InetSocketAddress(to.host(), to.port())).configureBlocking(false);
            Await.until(
                    "a second connection",
                    () -> {
                        assertUnanswered(links, to);
                        Optional.ofNullable(assertDoesNotThrow(mute::accept))
                                .ifPresent(accepted::add);
                        return accepted.size() == 2;
                    });
        } finally {
            for (SocketChannel socket : accepted) {
                socket.close();
            }
        }
    }

    /// A firewall has forgotten the connection, and drops its packets. The message would excuse
    /// half a minute of silence on a connection that was alive before it.
    @Test
    void aConnectionThatAnswersNothingIsGivenUp() throws Exception {
        try (Links links = new Links("n1", () -> "", null, 1 << 20);
                ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Endpoint to = new Endpoint("127.0.0.1", server.getLocalPort());
            CompletableFuture<Throwable> ended = new CompletableFuture<>();
            links.bulk(to)
                    .open(PeerCall.PROPOSE, OPENING, _ -> {}, ended::complete)
                    .send(new byte[4 << 20]);
            try (Socket socket = server.accept()) {
                socket.getOutputStream().write(GREETING);

                assertEquals(
                        to + ": nothing comes back on the connection",
                        ended.get(25, TimeUnit.SECONDS).getMessage());
            }
        }
    }

    private static void assertUnanswered(Links links, Endpoint to) {
        assertThrows(
                CompletionException.class,
                links.ask(to, PeerCall.HELLO, new byte[0], Duration.ofSeconds(1))::join);
    }
}
