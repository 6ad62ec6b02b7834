package concord.cli.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FlagsTest {

    @Test
    void emptyTextThatDropsTheClusterOrACheckIsReported() {
        Flags flags =
                new Flags(List.of("--trusted-ca-file=", "--wal-dir="))
                        .complete(
                                Map.of(
                                        "ETCD_INITIAL_CLUSTER",
                                        "",
                                        "ETCD_CLIENT_CERT_AUTH",
                                        "true"));

        assertEquals(
                List.of(
                        "--trusted-ca-file is empty, so it counts as unset",
                        "ETCD_INITIAL_CLUSTER is empty, so it counts as unset"),
                flags.emptyWarnings());
    }
}
