package concord.simulation.world;

import concord.simulation.check.ClientInvariants;
import concord.simulation.check.Configurations;
import concord.simulation.check.LogTime;
import concord.simulation.check.RaftInvariants;
import concord.simulation.check.Timeline;

/// The life of one cluster. A recovery or restore may lose writes, and so begins a new one.
///
/// @param prefix that of the keys which its clients use
record Era(
        String prefix,
        RaftInvariants raft,
        Configurations configurations,
        LogTime time,
        ClientInvariants clients) {

    Era(String prefix, Timeline timeline) {
        this(
                prefix,
                new RaftInvariants(timeline),
                new Configurations(timeline),
                new LogTime(timeline),
                new ClientInvariants(timeline));
    }
}
