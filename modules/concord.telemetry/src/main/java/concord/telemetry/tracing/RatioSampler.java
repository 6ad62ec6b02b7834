package concord.telemetry.tracing;

import java.util.concurrent.ThreadLocalRandom;

/// Decides at random whether to start a trace.
///
/// @param ratio the probability, from 0 to 1
record RatioSampler(double ratio) {

    boolean toss() {
        return ThreadLocalRandom.current().nextDouble() < ratio;
    }
}
