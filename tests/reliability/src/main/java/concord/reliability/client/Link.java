package concord.reliability.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/// A connection to a member. Requests and responses have the agent's form, whatever the protocol.
public interface Link extends AutoCloseable {

    /// The responses of a watch, one per revision.
    interface Events {
        JsonNode next() throws IOException;
    }

    /// Sends a request and waits for the response, which may be an error.
    ///
    /// @throws IOException if there is no response; the outcome is then unknown
    JsonNode call(ObjectNode request) throws IOException;

    /// Starts a watch that lasts until the link is closed.
    Events watch(String prefix, long from) throws IOException;

    @Override
    void close();
}
