package concord.system.compatibility;

import concord.core.Concord;
import concord.core.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Opens the data directories `n1`, `n2` and `n3` of a release's cluster. Like [Fixture], it uses
/// released API only.
///
/// @param folder the unpacked fixture
/// @param ports the members' Raft ports
record ClusterFixture(Path folder, List<Integer> ports) {

    /// Opens the first members side by side, because each waits for the others.
    List<Concord> open(int members) {
        var opening = IntStream.rangeClosed(1, members).mapToObj(n -> start(n, members)).toList();
        return opening.stream().map(CompletableFuture::join).toList();
    }

    /// Starts a member, counted from 1, with the first `members` in its `cluster.members`.
    CompletableFuture<Concord> start(int member, int members) {
        String list =
                IntStream.rangeClosed(1, members)
                        .mapToObj(n -> "n" + n + "@" + address(n))
                        .collect(Collectors.joining(","));
        Settings settings =
                Settings.parse(
                        Map.of(
                                "node.id",
                                "n" + member,
                                "data.dir",
                                folder.resolve("n" + member).toString(),
                                "raft.port",
                                ports.get(member - 1).toString(),
                                "cluster.members",
                                list,
                                "limits.operation-timeout",
                                "60s",
                                "metrics.enabled",
                                "false"));
        return CompletableFuture.supplyAsync(
                () -> Concord.open(settings, List.of(), Fixture.STOPPED_CLOCK),
                task -> Thread.ofPlatform().start(task));
    }

    String address(int member) {
        return "127.0.0.1:" + ports.get(member - 1);
    }
}
