package concord.reliability.client;

import concord.reliability.world.Machine;
import java.io.IOException;

/// The way a client reaches a member.
enum Protocol {
    AGENT,
    ETCD;

    /// @param patienceMillis how long to wait for each response
    Link connect(Machine machine, int patienceMillis) throws IOException {
        return this == ETCD
                ? EtcdLink.to(machine, patienceMillis)
                : Connection.to(machine, patienceMillis);
    }

    /// Names a kind of call in the report.
    String label(String kind) {
        return this == ETCD ? "etcd " + kind : kind;
    }
}
