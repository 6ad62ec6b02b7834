package concord.raft.net;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/// The leader's view of its followers.
public final class Followers {

    /// How long a follower is assumed to have waiting clients: longer than their pause between two
    /// calls, yet short enough to cost little.
    private static final long WAITING_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Map<String, EagerAppender> appenders = new ConcurrentHashMap<>();
    private final Map<String, Long> waiting = new ConcurrentHashMap<>();

    /// Starts without followers.
    public Followers() {}

    void add(EagerAppender appender) {
        appenders.put(appender.getFollowerId().toString(), appender);
    }

    /// Records that a follower forwarded a request, whose client waits for that follower to catch
    /// up.
    public void waits(String id) {
        waiting.put(id, System.nanoTime());
    }

    boolean isWaiting(String id) {
        Long since = waiting.get(id);
        return since != null && System.nanoTime() - since < WAITING_NANOS;
    }

    /// Called when a member requests votes. A leader then checks its connection to that member.
    public void standsForElection(String id) {
        EagerAppender appender = appenders.get(id);
        if (appender != null && appender.isRunning()) {
            appender.standsForElection();
        }
    }

    /// A follower's lag in entries; -1 if it is unresponsive or this member does not replicate to
    /// it.
    ///
    /// @param committed the commit index
    /// @param silence the time after which a follower counts as unresponsive
    public long lag(String id, long committed, Duration silence) {
        EagerAppender appender = appenders.get(id);
        return appender != null && appender.isRunning() && appender.isHeard(silence)
                ? Math.max(0, committed - appender.getFollower().getMatchIndex())
                : -1;
    }
}
