package concord.bench;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The `etcd` on the `PATH` with its default settings.
///
/// @param ports two for each member: for clients and for peers
record EtcdServers(Options options, List<Integer> ports) implements ServerDeployment.Servers {
    EtcdServers(Options options) {
        this(options, Ports.free(2 * options.members()));
    }

    @Override
    public List<String> command(int member, Path data) {
        return List.of(
                "etcd",
                "--name=n" + member,
                "--data-dir=" + data,
                "--listen-client-urls=http://" + address(member),
                "--advertise-client-urls=http://" + address(member),
                "--listen-peer-urls=" + peer(member),
                "--initial-advertise-peer-urls=" + peer(member),
                "--initial-cluster="
                        + IntStream.range(0, options.members())
                                .mapToObj(each -> "n" + each + "=" + peer(each))
                                .collect(Collectors.joining(",")));
    }

    @Override
    public boolean leads(int member) {
        try (var target = new EtcdTarget(address(member), 1)) {
            return target.leads();
        }
    }

    @Override
    public List<String> client(int member) {
        return List.of("etcd", address(member), Integer.toString(options.connections()));
    }

    private String address(int member) {
        return "127.0.0.1:" + ports.get(2 * member);
    }

    private String peer(int member) {
        return "http://127.0.0.1:" + ports.get(2 * member + 1);
    }
}
