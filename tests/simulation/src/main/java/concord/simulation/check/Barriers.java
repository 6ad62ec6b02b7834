package concord.simulation.check;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.simulation.kernel.Scheduler;
import concord.simulation.kernel.SimulatedProcess;
import concord.simulation.net.News;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;

/// What a member must have done before a read passes its barrier.
public record Barriers(Timeline timeline, RaftInvariants raft, Configurations configurations) {

    /// The shortest timeout of the clients' reads.
    private static final long PATIENCE_NANOS = 2_000_000_000;

    /// A read that has begun.
    ///
    /// @param index the entry that it must see
    /// @param configuration the index of the configuration that was committed then
    public record Read(Consistency level, long index, long configuration, long nanos) {}

    /// Notes what a read must see that begins now.
    ///
    /// @param leaders the lowest commit index of the members that take themselves for the leader
    public Read begin(Consistency level, OptionalLong leaders) {
        long index =
                switch (level) {
                    case EVENTUAL -> -1;
                    case LEADER -> Math.min(raft.committedIndex(), leaders.orElse(Long.MAX_VALUE));
                    case STRONG -> raft.committedIndex();
                };
        return new Read(level, index, configurations.committedIndex(), Scheduler.get().now());
    }

    /// Without news from a majority, a strong read is right only by luck.
    public void passes(Read read, SimulatedProcess at, long appliedIndex) {
        if (appliedIndex < read.index) {
            timeline.fail(
                    "a %s read passes at entry %d, but %d was committed before it began"
                            .formatted(read.level, appliedIndex, read.index));
        } else if (read.level == Consistency.STRONG
                && !configurations.wasMajority(
                        read.configuration,
                        id -> News.of(at).hasHeard(id.replaceFirst("\\..*", ""), read.nanos))) {
            timeline.fail("a strong read passes before its member has heard from a majority");
        }
    }

    /// A member that runs lets a read wait through an election, or any other short outage.
    public void fails(Read read, Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        long waited = Scheduler.get().now() - read.nanos;
        if (cause instanceof ConcordException.Unavailable && waited < PATIENCE_NANOS) {
            timeline.fail("a read fails after only " + waited / 1_000_000 + " ms: " + cause);
        }
    }
}
