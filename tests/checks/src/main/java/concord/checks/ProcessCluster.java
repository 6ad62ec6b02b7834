package concord.checks;

import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// A test cluster of real server processes on local ports, which a test can kill, stop and restart.
/// Clients connect as they would in production.
///
/// ```java
/// try (ProcessCluster cluster = ProcessCluster.start(Path.of("concord/bin/concord"), 3, directory)) {
///     String leader = cluster.awaitLeader();
///     URI anywhere = cluster.http("n1");
///     cluster.kill(leader);
///     cluster.awaitLeader();
///     cluster.restart(leader);
/// }
/// ```
///
/// Members are named `n1`, `n2` and so on. Each has a data directory with its name and a `.log`
/// file next to it. Of this process's `CONCORD_` variables they inherit only `CONCORD_JAVA_OPTS`.
/// Closing the cluster kills the remaining processes.
public final class ProcessCluster implements AutoCloseable {

    private static final Duration CALL_LIMIT = Duration.ofSeconds(2);
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

    private record Ports(int http, int raft, int metrics) {}

    private final Path launcher;
    private final Path directory;
    private final List<String> options;
    private final Map<String, Ports> ports = new TreeMap<>();
    private final Map<String, ServerProcess> running = new TreeMap<>();
    private final HttpClient client = HttpClient.newBuilder().connectTimeout(CALL_LIMIT).build();

    /// Starts the members and waits until all are ready.
    ///
    /// @param launcher the `bin/concord` of a runtime image
    /// @throws AssertionError if a member does not become ready
    public static ProcessCluster start(Path launcher, int members, Path directory) {
        return start(launcher, members, directory, List.of());
    }

    /// Starts the members with additional options, such as `--log-level`, and waits until all are
    /// ready.
    ///
    /// @param launcher the `bin/concord` of a runtime image
    /// @throws AssertionError if a member does not become ready
    public static ProcessCluster start(
            Path launcher, int members, Path directory, List<String> options) {
        ProcessCluster cluster = new ProcessCluster(launcher, members, directory, options);
        try {
            cluster.ports.keySet().forEach(id -> cluster.run(id, launcher));
            cluster.ports.keySet().forEach(cluster::awaitReady);
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    private ProcessCluster(Path launcher, int members, Path directory, List<String> options) {
        this.launcher = launcher;
        this.directory = directory;
        this.options = List.copyOf(options);
        List<Integer> free = FreePorts.find(3 * members);
        for (int i = 0; i < members; i++) {
            ports.put(
                    "n" + (i + 1),
                    new Ports(free.get(3 * i), free.get(3 * i + 1), free.get(3 * i + 2)));
        }
    }

    private void run(String id, Path program) {
        String members =
                ports.entrySet().stream()
                        .map(each -> each.getKey() + "@127.0.0.1:" + each.getValue().raft)
                        .collect(Collectors.joining(","));
        List<String> command =
                new ArrayList<>(
                        List.of(
                                program.toString(),
                                "start",
                                "--node-id",
                                id,
                                "--cluster-name",
                                "test",
                                "--data-dir",
                                directory.resolve(id).toString(),
                                "--http-port",
                                Integer.toString(of(id).http),
                                "--metrics-port",
                                Integer.toString(of(id).metrics),
                                "--raft-host",
                                "127.0.0.1",
                                "--raft-port",
                                Integer.toString(of(id).raft),
                                "--cluster-members",
                                members));
        command.addAll(options);
        ProcessBuilder process = ServerProcess.prepare(command);
        process.redirectErrorStream(true);
        process.redirectOutput(
                ProcessBuilder.Redirect.appendTo(directory.resolve(id + ".log").toFile()));
        running.put(id, ServerProcess.start(process));
    }

    private Ports of(String id) {
        Ports found = ports.get(id);
        if (found == null) {
            throw new IllegalArgumentException(id + " is not one of " + ports.keySet());
        }
        return found;
    }

    private ServerProcess process(String id) {
        ServerProcess process = running.get(id);
        if (process == null) {
            throw new IllegalStateException(id + " is not running");
        }
        return process;
    }

    /// Returns the sorted names of all members.
    public List<String> ids() {
        return List.copyOf(ports.keySet());
    }

    /// Returns a member's HTTP address, `http://127.0.0.1:port`.
    public URI http(String id) {
        return URI.create("http://127.0.0.1:" + of(id).http);
    }

    /// Returns a member's metrics URL.
    public URI metrics(String id) {
        return URI.create("http://127.0.0.1:" + of(id).metrics + "/metrics");
    }

    /// Returns a member's process id.
    ///
    /// @throws IllegalStateException if it is not running
    public long pid(String id) {
        return process(id).pid();
    }

    /// Waits until a member is ready.
    ///
    /// @throws AssertionError on timeout, or if the process exits
    public void awaitReady(String id) {
        ServerProcess process = process(id);
        Await.until(
                () -> id + " to serve; see " + directory.resolve(id + ".log"),
                Await.PATIENCE,
                () -> !process.isAlive() || get(id, "/api/v1/health/ready").isPresent());
        if (!process.isAlive()) {
            throw new AssertionError(
                    id
                            + " ended with code "
                            + process.end().code()
                            + ", see "
                            + directory.resolve(id + ".log"));
        }
    }

    /// Waits for a leader that is ready.
    ///
    /// @return its name
    public String awaitLeader() {
        var found = new CompletableFuture<String>();
        Await.until("a leader", () -> leader().map(found::complete).isPresent());
        return found.join();
    }

    private Optional<String> leader() {
        return running.keySet().stream()
                .filter(id ->
                        get(id, "/api/v1/status")
                                .filter(status -> status.contains(leads(id)))
                                .isPresent())
                .filter(id -> get(id, "/api/v1/health/ready").isPresent())
                .findFirst();
    }

    /// Returns the start of a leader's status. The role alone is ambiguous, because the status
    /// lists all members.
    private static String leads(String id) {
        return "\"node\":\"" + id + "\",\"role\":\"leader\"";
    }

    /// Returns the response body if the status is 200.
    private Optional<String> get(String id, String path) {
        try {
            var answer =
                    client.send(
                            HttpRequest.newBuilder(http(id).resolve(path))
                                    .timeout(CALL_LIMIT)
                                    .build(),
                            BodyHandlers.ofString());
            return answer.statusCode() == 200 ? Optional.of(answer.body()) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while asking " + id, e);
        }
    }

    /// Kills a member as `kill -9` does and waits until it is gone.
    public void kill(String id) {
        awaitEnd(id, process(id).kill());
    }

    /// Stops a member gracefully with SIGTERM and waits for it to exit.
    ///
    /// @return its exit code
    public int stop(String id) {
        return awaitEnd(id, process(id).terminate());
    }

    private int awaitEnd(String id, ServerProcess process) {
        Await.until(() -> id + " to exit", STOP_LIMIT, () -> !process.isAlive());
        running.remove(id);
        return process.end().code();
    }

    /// Restarts a killed or stopped member and waits until it is ready.
    public void restart(String id) {
        restart(id, launcher);
    }

    /// Restarts a member with another version and waits until it is ready.
    ///
    /// @param program the `bin/concord` of that version's image
    public void restart(String id, Path program) {
        if (running.containsKey(id)) {
            throw new IllegalStateException(id + " is running");
        }
        run(id, program);
        awaitReady(id);
    }

    /// Kills all running members.
    @Override
    public void close() {
        running.values().forEach(ServerProcess::kill);
        List.copyOf(running.keySet()).forEach(this::kill);
        client.close();
    }
}
