package concord.raft.peer;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class ConnectionTest {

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

    private static void assertUnanswered(Links links, Endpoint to) {
        assertThrows(
                CompletionException.class,
                links.ask(to, PeerCall.HELLO, new byte[0], Duration.ofSeconds(1))::join);
    }
}
