package concord.raft.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// This module's tests run without `concord.multicast`, like an application that has not added it.
class MissingMulticastTest {

    @Test
    void openingNamesTheDependencyAndCreatesNothing(@TempDir Path directory) {
        Path data = directory.resolve("data");
        Settings settings =
                Settings.parse(
                        Map.of(
                                "data.dir", data.toString(),
                                "cluster.discovery", "multicast",
                                "cluster.multicast-group", "239.255.70.71:7007",
                                "cluster.secret", "a-secret-of-the-test"));

        var refused = assertThrows(ConcordException.OpenFailed.class, () -> Concord.open(settings));

        assertEquals(
                "cluster.discovery is multicast, but the module concord.multicast is missing:"
                        + " add the dependency dev.concord:concord-multicast:"
                        + Concord.version()
                        + ", or set cluster.discovery to static or dns",
                refused.getMessage());
        assertFalse(Files.exists(data));
    }
}
