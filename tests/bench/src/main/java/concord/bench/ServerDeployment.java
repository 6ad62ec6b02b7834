package concord.bench;

import concord.bench.Operation.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// A peer's cluster: a process for each member, and a JVM of clients for each member under load.
final class ServerDeployment implements Deployment {

    /// How to run one product. Members are numbered from 0.
    interface Servers {
        /// The command that starts a member with its data in this directory.
        List<String> command(int member, Path data) throws IOException;

        /// Whether a member is the leader; false while it does not answer.
        boolean leads(int member);

        /// The arguments of a [Worker] that connects to a member.
        List<String> client(int member);
    }

    private final Servers servers;
    private final Options options;
    private final Path directory;
    private final List<Process> members = new ArrayList<>();
    private final Map<Integer, Child> clients = new HashMap<>();

    /// Starts the members and waits until they have a leader.
    ServerDeployment(Servers servers, Options options, Path directory)
            throws IOException, InterruptedException {
        this.servers = servers;
        this.options = options;
        this.directory = directory;
        for (int i = 0; i < options.members(); i++) {
            var process =
                    new ProcessBuilder(servers.command(i, directory.resolve("n" + i)))
                            .redirectErrorStream(true)
                            .redirectOutput(directory.resolve("n" + i + ".log").toFile())
                            .start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            members.add(process);
        }
        Await.until("a leader in " + directory, () -> leader().isPresent());
    }

    private Optional<Integer> leader() {
        if (!members.stream().allMatch(Process::isAlive)) {
            throw new IllegalStateException("a member exited; see the logs in " + directory);
        }
        return IntStream.range(0, members.size()).filter(servers::leads).boxed().findFirst();
    }

    @Override
    public Optional<Child> at(Place place) {
        return leader().filter(_ -> place == Place.LEADER || members.size() > 1)
                .map(leader -> place == Place.LEADER ? leader : (leader + 1) % members.size())
                .map(member -> clients.computeIfAbsent(member, this::client));
    }

    private Child client(int member) {
        // A worker needs Concord's exception classes to classify any failure.
        var jvm = new ArrayList<>(Peer.CONCORD.jvm(options));
        jvm.add("--enable-native-access=ALL-UNNAMED");
        var child =
                new Child(
                        "client of n" + member,
                        options.java(jvm, Worker.class, servers.client(member)),
                        directory.resolve("client-n" + member + ".log"));
        child.awaitReady();
        return child;
    }

    @Override
    public Duration cpu() {
        var ofClients = clients.values().stream().map(Child::cpu);
        return members.stream()
                .map(member -> member.info().totalCpuDuration().orElse(Duration.ZERO))
                .reduce(ofClients.reduce(Duration.ZERO, Duration::plus), Duration::plus);
    }

    @Override
    public void close() {
        clients.values().forEach(Child::close);
        members.forEach(Process::destroyForcibly);
        members.forEach(Child::awaitEnd);
    }
}
