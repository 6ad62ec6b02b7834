package concord.system.compatibility;

import concord.core.Compression;
import concord.core.Concord;
import concord.core.Put;
import concord.core.Store;
import concord.core.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Writes a [ClusterFixture] in which `n1` and `n2` are the founders and `n3` was added later.
/// `scripts/make-fixture` runs it on the modules of a release.
final class ClusterFixtureWriter {

    /// Below those of `FreePorts`, so that the stored addresses never belong to another test.
    private static final List<Integer> PORTS = List.of(14_701, 14_702, 14_703);

    private ClusterFixtureWriter() {}

    static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        ClusterFixture fixture = new ClusterFixture(folder, PORTS);
        List<Concord> founders = fixture.open(2);
        Store store = founders.getFirst().store();
        fill(store, "snapshot");
        // Closing writes a snapshot only when the log is large enough.
        var _ =
                store.put(
                        Put.of("padding", Value.raw(new byte[4 << 20]))
                                .compression(Compression.NEVER));
        store.delete("padding");
        founders.getFirst().cluster().compareStates(); // both have applied it
        founders.forEach(Concord::close);

        Concord founder = fixture.open(2).getFirst();
        var joining = fixture.start(3, 3);
        founder.cluster().add("n3", fixture.address(3));
        Concord added = joining.join();
        fill(added.store(), "log");
        Files.write(folder.resolve("contents.txt"), Fixture.contents(added));
        // Ends like a crash, so the second half of the data is only in the log.
        Runtime.getRuntime().halt(0);
    }

    private static void fill(Store store, String name) {
        store.put("changing", Value.of(name));
        long lease = store.leases().grant(Duration.ofDays(30)).id();
        var _ = store.put(Put.of("leased/" + name, Value.of(1)).lease(lease));
    }
}
