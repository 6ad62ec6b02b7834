package concord.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Optional;

/// The result of probing a server.
///
/// @param endpoint the server's URL
/// @param ahead the offset of its clock from the local one
/// @param error the uncertainty of that offset
/// @param status the member's status; empty if the request was refused
/// @param refusal the reason for the refusal
record ProbeResult(
        String endpoint,
        Duration ahead,
        Duration error,
        Optional<JsonNode> status,
        String refusal) {

    /// Returns the node id, or the endpoint if the id is unknown.
    String name() {
        return status.map(it -> it.path("node").asText()).orElse(endpoint);
    }
}
