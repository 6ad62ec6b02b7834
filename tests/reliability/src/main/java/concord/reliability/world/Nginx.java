package concord.reliability.world;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// An nginx in front of a member, which ends each connection with a GOAWAY after some requests.
public final class Nginx {

    private static final int PORT = 4001;
    private static final int REQUESTS = 20;

    private static final String SETTINGS =
            """
            user root;
            pid nginx.pid;
            events {}
            http {
                log_format number $connection_requests;
                access_log requests number;
                server {
                    listen %d http2;
                    keepalive_requests %d;
                    client_max_body_size 0;
                    client_body_timeout 1d;
                    grpc_read_timeout 1d;
                    location / { grpc_pass grpc://127.0.0.1:%d; }
                }
            }
            """
                    .formatted(PORT, REQUESTS, Machine.CLIENT_PORT);

    private final Machine machine;
    private final Path directory;

    /// Starts it, and resets the clients' connections, so that they come back through it.
    public Nginx(Machine machine) {
        this.machine = machine;
        this.directory = machine.data().resolveSibling("nginx");
        Tools.empty(directory);
        Tools.replace(directory.resolve("nginx.conf"), List.of(SETTINGS));
        nginx();
        route("-F PREROUTING");
        route(
                "-A PREROUTING -p tcp --dport "
                        + Machine.CLIENT_PORT
                        + " -j REDIRECT --to-ports "
                        + PORT);
        Sockets.reset(machine, Machine.CLIENT_PORT);
    }

    /// Stops it, which ends its connections abruptly.
    ///
    /// @return the number of connections that it has ended with a GOAWAY
    public long stop() {
        // Without the rule, the kernel would stop translating, and no client would see the end.
        route("-I PREROUTING -j ACCEPT");
        nginx("-s", "stop");
        try {
            return Files.readAllLines(directory.resolve("requests")).stream()
                    .filter(Integer.toString(REQUESTS)::equals)
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void nginx(String... options) {
        String command =
                "exec nginx -p \"$0\" -c nginx.conf -e errors " + String.join(" ", options);
        Network.inside(machine.number(), "sh", "-c", command, directory.toString());
    }

    private void route(String rule) {
        Network.filter(machine.number(), "-t nat " + rule);
    }
}
