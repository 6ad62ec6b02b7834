package concord.reliability.world;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// All machines and the network between them.
public final class World implements AutoCloseable {

    /// The configuration of the test environment.
    ///
    /// @param members the cluster size
    /// @param image the image to run
    /// @param etcd whether members open their etcd port
    /// @param agent the jar of the agent
    /// @param faults the source of `faults.c`
    /// @param directory the working directory, which is emptied first
    /// @param settings settings for every member in addition to those for membership
    public record Config(
            int members,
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

    private static final int HEAP_MEGABYTES = 512;

    private final Network network;
    private final List<Machine> machines = new ArrayList<>();

    private World(Network network) {
        this.network = network;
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
        World world = new World(new Network(config.members()));
        for (int number = 1; number <= config.members() + 1; number++) {
            world.machines.add(machine(number, config, world.network, library));
        }
        return world;
    }

    private static Machine machine(int number, Config config, Network network, Path library) {
        Path directory = config.directory().resolve("n" + number);
        Tools.empty(directory);
        return new Machine(
                number,
                directory,
                new Launch(number, network, config.agent(), library, config.etcd()),
                new Setup(config.image(), HEAP_MEGABYTES, config.settings()),
                new Disk(directory.resolve(Machine.PAGE)));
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

    /// Ends every process.
    @Override
    public void close() {
        machines.forEach(Machine::kill);
    }
}
