package concord.reliability.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.reliability.world.Machine;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// A connection to a member's agent. Not thread-safe.
public final class Connection implements Link {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int CONNECT_MILLIS = 1_000;

    private final Socket socket;
    private final BufferedReader in;

    private Connection(Socket socket) throws IOException {
        this.socket = socket;
        this.in =
                new BufferedReader(
                        new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    /// Connects.
    ///
    /// @param patienceMillis how long to wait for each line
    public static Connection to(Machine machine, int patienceMillis) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(
                    new InetSocketAddress(machine.address(), Machine.AGENT_PORT), CONNECT_MILLIS);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(patienceMillis);
            return new Connection(socket);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /// Creates a request for an operation.
    public static ObjectNode request(String op) {
        return JSON.createObjectNode().put("op", op);
    }

    @Override
    public JsonNode call(ObjectNode request) throws IOException {
        send(request);
        return next();
    }

    @Override
    public Events watch(String prefix, long from) throws IOException {
        send(request("watch").put("prefix", prefix).put("from", from));
        return this::next;
    }

    private void send(ObjectNode request) throws IOException {
        socket.getOutputStream().write((request + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /// Waits for the next line.
    private JsonNode next() throws IOException {
        String line = in.readLine();
        if (line == null) {
            throw new EOFException();
        }
        return JSON.readTree(line);
    }

    /// Whether a response reports success.
    public static boolean isOk(JsonNode answer) {
        return answer.path("ok").asBoolean();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            // it is gone either way
        }
    }
}
