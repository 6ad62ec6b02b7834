package concord.testkit;

import concord.core.spi.Surroundings;
import java.time.InstantSource;
import java.util.function.LongSupplier;

/// An environment assembled from given clocks and a network.
///
/// @param wallClock the wall clock
/// @param monotonic the monotonic clock, in nanoseconds
/// @param wire the network to the other members
public record TestSurroundings(InstantSource wallClock, LongSupplier monotonic, Wire wire)
        implements Surroundings {

    @Override
    public long nanoTime() {
        return monotonic.getAsLong();
    }
}
