package concord.cli.command;

import concord.client.Endpoint;
import concord.core.ConcordException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/// Fails fast if no server is running. The client alone would retry until its timeout, since a
/// cluster may be electing a leader.
public final class ReachabilityCheck {

    private static final int TIMEOUT_MILLIS = 1000;

    private ReachabilityCheck() {}

    /// Checks that an endpoint accepts connections. Inconclusive cases are left to the client.
    ///
    /// @throws ConcordException.Unavailable if all endpoints are unreachable
    public static void check(String endpoints) {
        List<String> refused = new ArrayList<>();
        for (Endpoint endpoint : Endpoint.list(endpoints)) {
            String host = endpoint.host();
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(host, endpoint.port()), TIMEOUT_MILLIS);
                return;
            } catch (ConnectException e) {
                refused.add(endpoint + " refuses connections");
            } catch (UnknownHostException e) {
                refused.add(endpoint + ": unknown host " + host);
            } catch (SocketTimeoutException e) {
                refused.add(endpoint + " timed out");
            } catch (IOException e) {
                refused.add(endpoint + ": " + e.getMessage());
            }
        }
        throw new ConcordException.Unavailable(
                "no server answers: " + String.join(", ", refused) + "; nothing was done");
    }
}
