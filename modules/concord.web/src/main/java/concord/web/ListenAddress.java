package concord.web;

import concord.core.ConcordException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import org.jspecify.annotations.Nullable;

/// Checks the listen address before Helidon binds to it, because Helidon only logs the cause of a
/// failure.
final class ListenAddress {

    private ListenAddress() {}

    /// Resolves the address and checks that it is free.
    ///
    /// @throws ConcordException.OpenFailed if it is in use or not local
    static InetSocketAddress of(String host, int port) {
        InetSocketAddress address = new InetSocketAddress(resolve(host), port);
        try (ServerSocketChannel trial = ServerSocketChannel.open()) {
            trial.setOption(StandardSocketOptions.SO_REUSEADDR, true).bind(address);
            return address;
        } catch (IOException e) {
            throw refused(address, String.valueOf(e.getMessage()), e);
        }
    }

    /// Returns the exception for a failed bind.
    static ConcordException.OpenFailed refused(
            InetSocketAddress address, String why, @Nullable IOException cause) {
        String host = address.getHostString();
        return new ConcordException.OpenFailed(
                "cannot listen on "
                        + (host.contains(":") ? "[" + host + "]" : host)
                        + ":"
                        + address.getPort()
                        + ": "
                        + why
                        + ". Stop the process using that port, set http.port to another port (0"
                        + " picks a free one), or set http.host to another address of this machine",
                cause);
    }

    private static InetAddress resolve(String host) {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new ConcordException.OpenFailed(
                    "http.host is '"
                            + host
                            + "', which cannot be resolved. Set it to a name or an IP address of"
                            + " this machine, or to 0.0.0.0 for all interfaces",
                    e);
        }
    }
}
