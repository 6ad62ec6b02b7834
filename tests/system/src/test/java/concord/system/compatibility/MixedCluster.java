package concord.system.compatibility;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import concord.checks.ServerProcess;
import concord.client.Client;
import concord.core.ConcordException;
import concord.core.Role;
import concord.core.Value;
import concord.image.HttpApi;
import concord.image.Image;
import concord.system.packaging.Namespace;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Server processes of any build. Unlike in a `ProcessCluster`, members can be added, and can start
/// without becoming ready. A name keeps its ports.
final class MixedCluster implements AutoCloseable {

    static final List<String> FOUNDERS = List.of("n1", "n2", "n3");

    private static final Pattern APPLIED = Pattern.compile("\"applied_index\":(\\d+)");

    /// On a busy machine, a first call takes longer than a client's default timeout.
    static final Duration CALL_LIMIT = Duration.ofSeconds(30);

    private record Ports(int http, int raft) {}

    private final Path directory;
    private final List<String> options;
    private final Optional<Namespace> network;
    private final String host;
    private final Map<String, Ports> ports = new TreeMap<>();
    private final Map<String, ServerProcess> running = new TreeMap<>();
    private final Map<String, String> variables = new TreeMap<>();
    private final HttpClient probes = HttpClient.newHttpClient();

    /// @param options read at each start of a member
    MixedCluster(Path directory, List<String> options) {
        this(directory, options, Optional.empty());
    }

    /// @param network where the members run, instead of on loopback
    MixedCluster(Path directory, List<String> options, Optional<Namespace> network) {
        this.network = network;
        this.host = network.map(Namespace::address).orElse("127.0.0.1");
        this.directory = directory;
        this.options = options;
    }

    /// The environment, which is read at each start of a member.
    Map<String, String> variables() {
        return variables;
    }

    /// Starts the founders and waits until they are ready.
    void form(Path build) throws IOException {
        for (String id : FOUNDERS) {
            launch(id, build);
        }
        FOUNDERS.forEach(this::awaitReady);
    }

    /// Starts a member and waits until it is ready.
    void start(String id, Path build) throws IOException {
        launch(id, build);
        awaitReady(id);
    }

    /// Starts a member with an empty directory, and waits until it can be added.
    void startNewcomer(String id, Path build) throws IOException {
        launch(id, build, "--cluster-join-only=true");
        Await.until(
                () -> id + " to wait:\n" + log(id),
                Image.PATIENCE,
                () -> log(id).contains("Waiting to be added"));
    }

    /// Starts a member without waiting for it.
    void launch(String id, Path build, String... more) throws IOException {
        String members =
                Stream.concat(FOUNDERS.stream(), Stream.of(id))
                        .distinct()
                        .map(this::member)
                        .collect(Collectors.joining(","));
        List<String> command = new ArrayList<>(List.of(build.toString(), "start"));
        command.add("--node-id=" + id);
        command.add("--data-dir=" + machine(id).resolve("data"));
        command.add("--http-port=" + ports(id).http());
        command.add("--http-host=" + host);
        command.add("--raft-host=" + host);
        command.add("--raft-port=" + ports(id).raft());
        command.add("--cluster-members=" + members);
        command.addAll(options);
        command.addAll(List.of(more));
        Path log = Files.createDirectories(machine(id)).resolve("log");
        ProcessBuilder process =
                ServerProcess.prepare(network.map(it -> it.inside(command)).orElse(command))
                        .redirectErrorStream(true);
        process.environment().putAll(variables);
        process.redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        running.put(id, ServerProcess.start(process));
    }

    void awaitReady(String id) {
        assertTrue(becomesReady(id), () -> id + " has exited:\n" + log(id));
    }

    /// Waits until a member is ready or has exited.
    boolean becomesReady(String id) {
        ServerProcess process = process(id);
        Await.until(
                () -> id + " to be ready:\n" + log(id),
                Image.PATIENCE,
                () -> !process.isAlive() || isReady(id));
        return process.isAlive();
    }

    private boolean isReady(String id) {
        URI ready = http(id).resolve("/api/v1/health/ready");
        HttpRequest request = HttpRequest.newBuilder(ready).timeout(Duration.ofSeconds(2)).build();
        try {
            return probes.send(request, BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /// Whether a member's Raft port returns the greeting of a member without TLS.
    boolean answersPlaintext(String id) throws IOException {
        try (Socket socket = new Socket(host, ports(id).raft())) {
            socket.getOutputStream().write("CONCORD\1".getBytes(StandardCharsets.US_ASCII));
            try {
                return socket.getInputStream().read() >= 0;
            } catch (SocketException reset) {
                return false;
            }
        }
    }

    /// Sends SIGTERM, and returns the exit code.
    int stop(String id) {
        process(id).terminate();
        return awaitExit(id);
    }

    /// Stops a member, which must exit cleanly, and starts it again.
    void restart(String id, Path build) throws IOException {
        assertEquals(0, stop(id), id);
        start(id, build);
    }

    /// Waits until this member leads.
    void transfer(String to) {
        try (Client client = connect(to)) {
            Await.until(
                    () -> to + " to lead:\n" + log(to),
                    Image.PATIENCE,
                    () ->
                            succeeds(() -> {
                                client.cluster().transfer(client.status().node());
                                return client.status().role() == Role.LEADER;
                            }));
        }
    }

    /// Returns false if the cluster refuses the call or does not answer.
    static boolean succeeds(BooleanSupplier call) {
        try {
            return call.getAsBoolean();
        } catch (ConcordException e) {
            IO.println("not settled yet: " + e);
            return false;
        }
    }

    void kill(String id) {
        process(id).kill();
        awaitExit(id);
    }

    /// Returns the exit code.
    int awaitExit(String id) {
        int code = process(id).end().code();
        running.remove(id);
        return code;
    }

    List<String> running() {
        return List.copyOf(running.keySet());
    }

    /// The folder with a member's `data` and `log`.
    Path machine(String id) {
        return directory.resolve(id);
    }

    String log(String id) {
        try {
            return Files.readString(machine(id).resolve("log"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The index up to which a member has applied its log.
    long applied(String id) {
        try (HttpApi api = new HttpApi(http(id))) {
            String status = api.status().body();
            Matcher index = APPLIED.matcher(status);
            assertTrue(index.find(), status);
            return Long.parseLong(index.group(1));
        }
    }

    /// Returns `name@host:port`.
    String member(String id) {
        return id + "@" + host + ":" + ports(id).raft();
    }

    URI http(String id) {
        return URI.create("http://" + host + ":" + ports(id).http());
    }

    /// Returns the `data` of a call that must succeed.
    JsonNode post(String id, String path, String json) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(http(id).resolve("/api/v1" + path + "?timeout=60s"))
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json))
                        .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            var response = client.send(request, HttpResponse.BodyHandlers.ofString());
            assertEquals(200, response.statusCode(), response::body);
            return Value.json(response.body()).json().path("data");
        }
    }

    Client connect(String id) {
        return Client.builder(http(id).toString()).timeout(CALL_LIMIT).connect();
    }

    private Ports ports(String id) {
        return ports.computeIfAbsent(
                id,
                _ -> {
                    List<Integer> free = FreePorts.find(2);
                    return new Ports(free.getFirst(), free.getLast());
                });
    }

    private ServerProcess process(String id) {
        return requireNonNull(running.get(id), id + " is not running");
    }

    @Override
    public void close() {
        running().forEach(this::kill);
        probes.close();
    }
}
