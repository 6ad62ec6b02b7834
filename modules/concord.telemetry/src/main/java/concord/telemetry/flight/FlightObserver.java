package concord.telemetry.flight;

import concord.core.spi.Event;
import concord.core.spi.Observer;
import jdk.jfr.FlightRecorder;

/// Reports a member's timings to Java Flight Recorder.
final class FlightObserver implements Observer {

    @Override
    public void on(Event event) {
        // The first use of an event's class would load and set up the whole recorder.
        if (FlightRecorder.isInitialized()) {
            record(event);
        }
    }

    private static void record(Event event) {
        switch (event) {
            case Event.Committed(int proposals, long nanos) -> {
                var commit = new FlightEvents.Commit();
                if (commit.isEnabled()) {
                    commit.proposals = proposals;
                    commit.took = nanos;
                    commit.commit();
                }
            }
            case Event.Applied(long index, int commands, long nanos) -> {
                var apply = new FlightEvents.Apply();
                if (apply.isEnabled()) {
                    apply.index = index;
                    apply.commands = commands;
                    apply.took = nanos;
                    apply.commit();
                }
            }
            case Event.BarrierPassed(var level, long nanos, boolean passed) -> {
                var barrier = new FlightEvents.Barrier();
                if (barrier.isEnabled()) {
                    barrier.consistency = level.toString();
                    barrier.passed = passed;
                    barrier.took = nanos;
                    barrier.commit();
                }
            }
            case Event.SnapshotWritten(var file, long index, long bytes, var took) -> {
                var snapshot = new FlightEvents.Snapshot();
                if (snapshot.isEnabled()) {
                    snapshot.index = index;
                    snapshot.bytes = bytes;
                    snapshot.took = took.toNanos();
                    snapshot.commit();
                }
            }
            default -> {
                // covered by the log
            }
        }
    }
}
