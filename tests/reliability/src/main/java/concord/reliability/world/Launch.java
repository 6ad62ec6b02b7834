package concord.reliability.world;

import concord.testkit.ServerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Starts a member in its network namespace, with `faults.c` preloaded, the agent on its module
/// path, and Concord's `assert`s switched on.
///
/// @param number the member's number
/// @param network the network
/// @param agent the jar of the agent
/// @param library `faults.c`, compiled
/// @param etcd whether to open the etcd port
record Launch(int number, Network network, Path agent, Path library, boolean etcd) {

    private static final String MEMBERS = "--cluster-members=";

    /// Prepares the process.
    ///
    /// @param directory the machine's directory
    /// @param data the member's data directory
    /// @param page the file shared with [Disk]
    ProcessBuilder prepare(Setup setup, Path directory, Path data, Path page) {
        List<String> command = new ArrayList<>(Network.enter(number));
        command.addAll(
                List.of(
                        "env",
                        "LD_PRELOAD=" + library,
                        "FAULTS_CONTROL=" + page,
                        "FAULTS_DIRECTORY=" + data,
                        setup.image().resolve("bin/concord").toString(),
                        "start",
                        "--node-id=n" + number,
                        "--cluster-name=reliability",
                        "--data-dir=" + data,
                        "--http-port=0",
                        "--agent-host=" + Network.address(number),
                        "--agent-port=" + Machine.AGENT_PORT));
        if (network.members() > 1) {
            command.add("--raft-host=" + network.raftHost(number));
            command.add("--raft-port=" + Network.RAFT_PORT);
            if (setup.settings().stream().noneMatch(it -> it.startsWith(MEMBERS))) {
                // The spare machine lists itself too.
                int last = Math.max(number, network.members());
                command.add(MEMBERS + network.clusterMembers(IntStream.rangeClosed(1, last)));
            }
        }
        if (etcd) {
            command.add("--etcd-host=" + Network.address(number));
            command.add("--etcd-port=" + Machine.ETCD_PORT);
        }
        command.addAll(setup.settings());
        ProcessBuilder builder = ServerProcess.prepare(command).directory(directory.toFile());
        builder.environment()
                .put(
                        "CONCORD_JAVA_OPTS",
                        "%s -ea:concord... -Xmx%dm -XX:+UseSerialGC --module-path %s"
                                .formatted(
                                        System.getenv().getOrDefault("CONCORD_JAVA_OPTS", ""),
                                        setup.heapMegabytes(),
                                        agent));
        return builder.redirectErrorStream(true);
    }
}
