package concord.reliability.application;

import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import concord.reliability.world.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/// One address for the cluster, like a Kubernetes Service. It relays each new connection to a
/// random member that is ready, and leaves existing connections alone.
final class Service implements AutoCloseable {

    /// The interval and the timeout of the readiness probe.
    private static final Duration PROBE = Duration.ofSeconds(1);

    /// The number of failed probes in a row after which a member gets no new connections.
    private static final int FAILURES = 2;

    private final ServerSocket listener;
    private final RandomGenerator random;
    private final Set<Machine> ready = ConcurrentHashMap.newKeySet();
    private volatile List<Machine> members = List.of();

    Service(List<Machine> all, RandomGenerator random) {
        this.random = random;
        try {
            listener =
                    new ServerSocket(
                            Machine.CLIENT_PORT, 0, InetAddress.ofLiteral(Network.HARNESS));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ready.addAll(all);
        all.forEach(member -> Thread.ofPlatform().daemon().start(() -> follow(member)));
        Thread.ofPlatform().daemon().start(this::accept);
    }

    /// Sets the members that may get new connections.
    void select(List<Machine> selected) {
        members = selected;
    }

    private void follow(Machine member) {
        int failures = 0;
        while (!listener.isClosed()) {
            failures = isReady(member) ? 0 : failures + 1;
            if (failures < FAILURES) {
                ready.add(member);
            } else {
                ready.remove(member);
            }
            Waiting.pass(PROBE);
        }
    }

    private static boolean isReady(Machine member) {
        URI uri = URI.create("http://" + member.address() + ":" + Machine.METRICS_PORT + "/readyz");
        try {
            HttpURLConnection probe = (HttpURLConnection) uri.toURL().openConnection();
            probe.setConnectTimeout((int) PROBE.toMillis());
            probe.setReadTimeout((int) PROBE.toMillis());
            int status = probe.getResponseCode();
            probe.disconnect();
            return status == HttpURLConnection.HTTP_OK;
        } catch (IOException e) {
            return false;
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                List<Machine> choice = members.stream().filter(ready::contains).toList();
                if (choice.isEmpty()) {
                    client.close();
                } else {
                    Machine member = choice.get(random.nextInt(choice.size()));
                    Thread.startVirtualThread(() -> relay(client, member));
                }
            } catch (IOException e) {
                // The listener is closed, or that client has left.
            }
        }
    }

    private static void relay(Socket client, Machine member) {
        try (client;
                Socket server = new Socket(member.address(), Machine.CLIENT_PORT)) {
            Thread.startVirtualThread(() -> copy(server, client));
            copy(client, server);
        } catch (IOException e) {
            // The client sees its connection end.
        }
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // The other end sees its connection end.
        }
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
