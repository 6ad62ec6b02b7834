package concord.interop.etcd;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Needs `etcd` and `etcdctl` 3.4 on the PATH.
@Tag("system")
@Tag("operations")
class EtcdctlIT {

    @Test
    void aSessionPrintsTheSameWithConcordAsWithEtcd() throws Exception {
        String output = Scripts.run("./run", "etcdctl");
        assertTrue(output.contains("97 commands gave the same output"), output);
    }

    @Test
    @Tag("long")
    void theOperationsGuidesCanBeFollowed() throws Exception {
        String output = Scripts.run("./run", "runbooks");
        assertTrue(output.contains("splits nothing"), output);
    }
}
