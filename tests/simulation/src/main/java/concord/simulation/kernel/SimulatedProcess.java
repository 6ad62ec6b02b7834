package concord.simulation.kernel;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Threads that share their clocks and static state, and that pause and die together.
public final class SimulatedProcess {

    private final String host;
    private final long driftPerMillion;
    private final Map<String, Object> statics = new HashMap<>();
    private boolean isAlive = true;
    final SortedMap<Integer, Thread> threads = new TreeMap<>();
    long pausedUntil;
    long wallOffsetMillis;
    long suspendedNanos;

    /// @param host the name of its machine
    /// @param driftPerMillion how much faster than the true time its clocks run
    public SimulatedProcess(String host, long driftPerMillion) {
        this.host = host;
        this.driftPerMillion = driftPerMillion;
    }

    public String host() {
        return host;
    }

    public boolean isAlive() {
        return isAlive;
    }

    /// None of its threads is resumed after this.
    public void kill() {
        isAlive = false;
    }

    /// The threads that have begun and not ended, oldest first.
    public List<Thread> threads() {
        return List.copyOf(threads.values());
    }

    public void pauseUntil(long nanos) {
        pausedUntil = Math.max(pausedUntil, nanos);
    }

    public boolean isPaused() {
        return Scheduler.get().now() < pausedUntil;
    }

    /// Pauses it, and stops its monotonic clock meanwhile.
    public void suspendUntil(long nanos) {
        suspendedNanos +=
                Math.max(0, clock(nanos) - clock(Math.max(pausedUntil, Scheduler.get().now())));
        pauseUntil(nanos);
    }

    public void setWallOffset(long millis) {
        wallOffsetMillis = millis;
    }

    long clock(long trueNanos) {
        return trueNanos + trueNanos * driftPerMillion / 1_000_000;
    }

    /// This process' own value of something that is static in a real one.
    @SuppressWarnings("unchecked") // each name has one type
    public <T> T own(String name, Supplier<T> create) {
        T value = (T) statics.get(name);
        if (value == null) {
            value = create.get();
            statics.put(name, value);
        }
        return value;
    }
}
