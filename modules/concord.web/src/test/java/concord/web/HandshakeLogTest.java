package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.helidon.common.socket.PeerInfo;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class HandshakeLogTest {

    @Test
    void manyLongReasonsGiveFewShortLines() {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        var client =
                (PeerInfo)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {PeerInfo.class},
                                (_, _, _) -> address);
        try (LogLines log = LogLines.of("concord.web")) {
            HandshakeLog handshakes = new HandshakeLog();
            for (int i = 0; i < 30; i++) {
                handshakes.failed(
                        new UncheckedIOException(new SSLException(i + "x".repeat(1_000))),
                        client,
                        2);
            }
            List<String> lines =
                    log.lines().stream().filter(it -> it.contains(" on port 2 ")).toList();
            assertEquals(20, lines.size());
            assertTrue(lines.stream().allMatch(it -> it.length() < 600));
        }
    }
}
