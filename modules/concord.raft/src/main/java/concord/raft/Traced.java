package concord.raft;

import concord.core.spi.TraceContext;

/// A pending proposal whose trace is sampled.
///
/// @param trace its trace context
/// @param startNanos the [System#nanoTime] at which it was proposed
record Traced(TraceContext trace, long startNanos) {}
