package concord.reliability.world;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/// All machines and the network between them.
public final class World implements AutoCloseable {

    /// The configuration of the test environment.
    ///
    /// @param members the cluster size
    /// @param autopilot whether machines are added later, and find each other through DNS
    /// @param image the image to run
    /// @param etcd whether members open their etcd port
    /// @param agent the jar of the agent
    /// @param faults the source of `faults.c`
    /// @param directory the working directory, which is emptied first
    /// @param settings settings for every member in addition to those for membership
    public record Config(
            int members,
            boolean autopilot,
            Path image,
            boolean etcd,
            Path agent,
            Path faults,
            Path directory,
            List<String> settings) {

        /// Keeps a copy.
        public Config {
            settings = List.copyOf(settings);
        }
    }

    /// The name that resolves to all machines.
    public static final String DNS_NAME = "reliability-headless";

    private static final int HEAP_MEGABYTES = 512;

    private final Config config;
    private final Path library;
    private final Network network;
    private final List<Machine> machines = new CopyOnWriteArrayList<>();

    /// The machines that have not been removed.
    private final List<Machine> existing = new ArrayList<>();

    private World(Config config, Path library) {
        this.config = config;
        this.library = library;
        this.network = new Network(config.members());
    }

    /// Creates the environment without starting any process.
    public static World make(Config config) {
        Tools.empty(config.directory());
        Path library = config.directory().resolve("faults.so");
        Tools.run(
                "gcc",
                "-O2",
                "-Wall",
                "-Wextra",
                "-Werror",
                "-shared",
                "-fPIC",
                "-pthread",
                "-o",
                library.toString(),
                config.faults().toString(),
                "-ldl");
        World world = new World(config, library);
        while (!config.autopilot() && world.machines.size() <= config.members()) {
            world.add();
        }
        return world;
    }

    /// Adds a machine with a new name, a new address and an empty disk, and lists it in DNS.
    public synchronized Machine add() {
        int number = machines.size() + 1;
        Path directory = config.directory().resolve("n" + number);
        Tools.empty(directory);
        network.plug(number);
        Optional<Path> dns = Optional.of(hosts()).filter(_ -> config.autopilot());
        Machine machine =
                new Machine(
                        number,
                        directory,
                        new Launch(number, network, config.agent(), library, config.etcd(), dns),
                        new Setup(config.image(), HEAP_MEGABYTES, config.settings()),
                        new Disk(directory.resolve(Machine.PAGE)));
        machines.add(machine);
        existing.add(machine);
        writeHosts();
        return machine;
    }

    /// Takes away the address, the DNS entry and the disk of a machine. Its output stays.
    public synchronized void remove(Machine machine) {
        if (existing.remove(machine)) {
            writeHosts();
            network.unplug(machine.number());
            machine.empty();
        }
    }

    /// Cuts a machine off from all others, or reconnects it. Ignores one that was removed.
    public synchronized void isolate(Machine machine, boolean isCut) {
        if (existing.contains(machine)) {
            network.isolate(machine.number(), isCut);
        }
    }

    private Path hosts() {
        return config.directory().resolve("hosts");
    }

    /// Lists every machine under its own name and the common one, as a headless service does.
    private void writeHosts() {
        Tools.replace(
                hosts(),
                existing.stream()
                        .map(it -> network.raftHost(it.number()) + " " + it.name() + " " + DNS_NAME)
                        .toList());
    }

    /// The network between the machines.
    public Network network() {
        return network;
    }

    /// The machines of the members, in the order of their numbers.
    public List<Machine> machines() {
        return List.copyOf(machines.subList(0, network.members()));
    }

    /// A further machine, which runs only while a fault makes it a member.
    public Machine spare() {
        return machines.getLast();
    }

    /// Returns the value for `cluster.members` that lists these machines.
    public String clusterMembers(List<Machine> members) {
        return network.clusterMembers(members.stream().mapToInt(Machine::number));
    }

    /// Describes the assertions that have failed since the last call, at most one per machine.
    public List<String> failedAssertions() {
        return machines.stream().flatMap(machine -> machine.failedAssertion().stream()).toList();
    }

    /// Ends every process, and keeps the disks.
    @Override
    public synchronized void close() {
        existing.clear();
        machines.forEach(Machine::kill);
    }
}
