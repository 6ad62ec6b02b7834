package concord.reliability.application;

import concord.reliability.client.Probe;
import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.function.Supplier;

/// Writes growing numbers to a key that the applications watch. It goes through the agent of a
/// healthy member, so that it shares no fault with them.
final class Feed implements AutoCloseable {

    /// The last part of the key.
    static final String NAME = "number";

    private final String prefix;
    private volatile long newest;
    private volatile boolean isClosed;

    Feed(String prefix, Duration pause, Probe probe, Supplier<Machine> through) {
        this.prefix = prefix;
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    for (long number = 1; !isClosed; number++) {
                        if (probe.put(through.get(), prefix + NAME, Long.toString(number))
                                .isPresent()) {
                            newest = number;
                        }
                        Waiting.pass(pause);
                    }
                });
    }

    String prefix() {
        return prefix;
    }

    /// Returns the last number that was acknowledged, or 0.
    long newest() {
        return newest;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
