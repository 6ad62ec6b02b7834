package concord.console;

import concord.core.Consistency;
import concord.core.spi.Arrival;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationEnd;
import concord.core.spi.OperationKind;
import concord.core.spi.OperationObserver;
import concord.core.value.Latencies;

/// Times the operations on a member.
///
/// @param latencies receives the durations
record Traffic(Latencies latencies) implements OperationObserver, OperationObserver.Observation {

    /// Leaves out logins and the console's own polling, so that an idle member looks idle.
    @Override
    public boolean hears(OperationKind kind) {
        return kind != OperationKind.AUTH_LOGIN && kind != OperationKind.CLUSTER_MEMBERS;
    }

    /// Timing an embedded read would cost as much as the read itself.
    @Override
    public boolean wants(OperationKind kind, Consistency level, Arrival arrival) {
        return arrival.entrance() != Arrival.Entrance.EMBEDDED;
    }

    @Override
    public Observation begin(OperationCall call) {
        return this;
    }

    @Override
    public void ended(OperationEnd end) {
        latencies.record(end.durationNanos());
    }
}
