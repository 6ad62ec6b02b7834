package concord.testkit;

import concord.core.spi.Surroundings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Per-member wall clocks for simulating clock skew. They advance in real time with adjustable
/// offsets. Monotonic clocks are unaffected.
public final class Clocks {

    private final Map<String, Duration> offsets = new ConcurrentHashMap<>();

    /// Creates clocks without skew.
    public Clocks() {}

    /// Sets a member's offset from real time. Its wall clock jumps accordingly.
    public void offset(String id, Duration offset) {
        offsets.put(id, offset);
    }

    /// Returns a member's offset from real time.
    public Duration offset(String id) {
        return offsets.getOrDefault(id, Duration.ZERO);
    }

    /// Returns a member's wall clock.
    public InstantSource wall(String id) {
        return () -> InstantSource.system().instant().plus(offset(id));
    }

    /// Returns a member's environment, with its clock and the given network.
    public Surroundings surroundings(String id, Surroundings.Wire wire) {
        return new TestSurroundings(wall(id), System::nanoTime, wire);
    }
}
