package concord.reliability.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.reliability.world.Machine;
import java.io.IOException;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A connection to one member that reconnects after a failure.
final class ReconnectingClient implements AutoCloseable {

    private static final int PATIENCE_MILLIS = 4_000;

    private final Protocol protocol;
    private final List<Machine> machines;
    private final RandomGenerator random;
    private Machine machine;
    private @Nullable Link connection;

    ReconnectingClient(
            Protocol protocol, List<Machine> machines, Machine first, RandomGenerator random) {
        this.protocol = protocol;
        this.machines = machines;
        this.machine = first;
        this.random = random;
    }

    Protocol protocol() {
        return protocol;
    }

    /// The member at the other end.
    Machine machine() {
        return machine;
    }

    /// Connects if necessary.
    ///
    /// @return whether the connection is open
    boolean isOpen() {
        try {
            if (connection == null) {
                connection = protocol.connect(machine, PATIENCE_MILLIS);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /// Makes a call.
    ///
    /// @throws IOException if there is no response
    JsonNode call(ObjectNode request) throws IOException {
        if (connection == null) {
            throw new IOException("not connected");
        }
        try {
            return connection.call(request);
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /// Switches to another member.
    void move() {
        close();
        machine = machines.get(random.nextInt(machines.size()));
    }

    @Override
    public void close() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }
}
