package concord.raft.form;

import concord.core.ConcordException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Tells what a starting member waits for, and ends the wait at `cluster.open-timeout`.
///
/// Used by the thread that opens the member.
public final class Waiting {

    private static final System.Logger LOG = System.getLogger("concord.raft");
    private static final long SAY_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Duration limit;
    private final long begunNanos = System.nanoTime();
    private String said = "";
    private long saidNanos;

    /// @param limit zero for none
    public Waiting(Duration limit) {
        this.limit = limit;
    }

    /// Logs a sentence when it changes, and every ten seconds.
    public void say(String what) {
        long now = System.nanoTime();
        if (!what.equals(said) || now - saidNanos > SAY_AGAIN_NANOS) {
            said = what;
            saidNanos = now;
            LOG.log(System.Logger.Level.INFO, what);
        }
    }

    /// Ends the wait if its limit has passed.
    ///
    /// @throws ConcordException.OpenFailed if the time is up, with the last sentence
    public void requireTime() {
        if (!limit.isZero() && System.nanoTime() - begunNanos > limit.toNanos()) {
            throw new ConcordException.OpenFailed(
                    "this member was not in a cluster within cluster.open-timeout ("
                            + limit.toMillis()
                            + " ms). "
                            + said);
        }
    }
}
