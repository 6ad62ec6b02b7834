package concord.simulation.check;

import concord.simulation.kernel.Scheduler;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;

/// Log time must not outrun the true time from one committed entry to a later one. Otherwise a
/// lease ends while its holder still counts on it.
public final class LogTime {

    /// The slew and the drift of two clocks, each a thousandth.
    private static final double GAIN = 0.003;

    /// What a follower can gain on its leader in the twenty seconds of faults, without a good
    /// reading.
    private static final long DRIFT_MILLIS = 60;

    private final Timeline timeline;

    /// @param lead by how much log time was ahead of the true time
    private record Stamp(long nanos, double lead) {}

    private final Map<ByteBuffer, Stamp> stamps = new HashMap<>();
    private final Map<Long, Long> nanosByIndex = new HashMap<>();

    private double allowedLead = Double.POSITIVE_INFINITY;

    public LogTime(Timeline timeline) {
        this.timeline = timeline;
    }

    private static double lead(long logTimeMillis) {
        return logTimeMillis - Scheduler.get().now() / 1e6 * (1 + GAIN);
    }

    public void stamped(byte[] entry, long logTimeMillis) {
        stamps.put(ByteBuffer.wrap(entry), new Stamp(Scheduler.get().now(), lead(logTimeMillis)));
    }

    /// The true time at which an entry was stamped. For one of an earlier cluster, it is now.
    long stampNanos(long index) {
        return nanosByIndex.getOrDefault(index, Scheduler.get().now());
    }

    public void applies(LogEntryProto entry) {
        Stamp stamp =
                stamps.remove(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
        if (stamp == null) {
            return;
        }
        nanosByIndex.put(entry.getIndex(), stamp.nanos);
        double lead = stamp.lead;
        if (lead > allowedLead + DRIFT_MILLIS) {
            timeline.fail(
                    "log time jumps ahead by "
                            + Math.round(lead - allowedLead)
                            + " ms at entry "
                            + TermIndex.valueOf(entry));
        }
        allowedLead = Math.min(allowedLead, lead);
    }

    /// Allows a leader to use its wall clock, since no member that stayed up has answered.
    ///
    /// @return whether log time jumps ahead with that
    public boolean restartsAt(long logTimeMillis) {
        boolean jumps = lead(logTimeMillis) > allowedLead + DRIFT_MILLIS;
        allowedLead = Math.max(allowedLead, lead(logTimeMillis));
        return jumps;
    }
}
