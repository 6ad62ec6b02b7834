package concord.simulation.net;

import concord.simulation.kernel.SimulatedProcess;
import java.util.HashMap;
import java.util.Map;

/// The latest moment of each machine that can have influenced a process, directly or through
/// others.
public final class News {

    private final String host;
    private final Map<String, Long> sentNanos = new HashMap<>();

    private News(String host) {
        this.host = host;
    }

    public static News of(SimulatedProcess process) {
        return process.own("news", () -> new News(process.host()));
    }

    /// What a packet tells that is sent now.
    Map<String, Long> at(long nanos) {
        sentNanos.put(host, nanos);
        return Map.copyOf(sentNanos);
    }

    void hear(Map<String, Long> packet) {
        packet.forEach((from, nanos) -> sentNanos.merge(from, nanos, Math::max));
    }

    public boolean hasHeard(String machine, long sinceNanos) {
        return machine.equals(host) || sentNanos.getOrDefault(machine, -1L) >= sinceNanos;
    }
}
