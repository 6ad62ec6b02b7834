package concord.system.server;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.image.Image;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/// Watches of the key `idle`, each on its own connection.
final class IdleWatches implements AutoCloseable {

    private static final String REQUEST =
            "GET /api/v1/watch?key=idle HTTP/1.1\r\nHost: localhost\r\n\r\n";
    private static final String ACCEPTED = "HTTP/1.1 200";

    private final List<Socket> sockets = new ArrayList<>();

    /// Opens the watches, and asserts that the server accepts each.
    IdleWatches(URI server, int count) throws IOException {
        for (int i = 0; i < count; i++) {
            Socket socket = new Socket(server.getHost(), server.getPort());
            sockets.add(socket);
            socket.setSoTimeout((int) Image.PATIENCE.toMillis());
            socket.getOutputStream().write(REQUEST.getBytes(US_ASCII));
            byte[] status = socket.getInputStream().readNBytes(ACCEPTED.length());
            assertEquals(ACCEPTED, new String(status, US_ASCII), "watch " + i);
        }
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
