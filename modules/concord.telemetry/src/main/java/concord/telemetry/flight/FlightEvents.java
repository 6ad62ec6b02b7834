package concord.telemetry.flight;

import jdk.jfr.Category;
import jdk.jfr.DataAmount;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Timespan;

/// The Flight Recorder event types. Each event is created after its activity has finished, so the
/// elapsed time is a field rather than the event's own duration.
final class FlightEvents {

    private FlightEvents() {}

    /// Proposals of this member were committed.
    @Name("concord.Commit")
    @Label("Commit")
    @Description("A batch of this member's proposals was committed and applied locally")
    @Category("Concord")
    @StackTrace(false)
    static final class Commit extends Event {
        @Label("Proposals")
        int proposals;

        @Label("Took")
        @Timespan(Timespan.NANOSECONDS)
        long took;
    }

    /// A log entry was applied.
    @Name("concord.Apply")
    @Label("Apply")
    @Description("A log entry was applied")
    @Category("Concord")
    @StackTrace(false)
    static final class Apply extends Event {
        @Label("Index")
        long index;

        @Label("Commands")
        int commands;

        @Label("Took")
        @Timespan(Timespan.NANOSECONDS)
        long took;
    }

    /// A read waited at the read barrier.
    @Name("concord.Barrier")
    @Label("Read barrier")
    @Description("A read waited for the local state to catch up")
    @Category("Concord")
    @StackTrace(false)
    static final class Barrier extends Event {
        @Label("Consistency")
        String consistency = "";

        @Label("Passed")
        boolean passed;

        @Label("Took")
        @Timespan(Timespan.NANOSECONDS)
        long took;
    }

    /// A snapshot is durable.
    @Name("concord.Snapshot")
    @Label("Snapshot")
    @Description("A snapshot was written and is durable")
    @Category("Concord")
    @StackTrace(false)
    static final class Snapshot extends Event {
        @Label("Index")
        long index;

        @Label("Size")
        @DataAmount
        long bytes;

        @Label("Took")
        @Timespan(Timespan.NANOSECONDS)
        long took;
    }
}
