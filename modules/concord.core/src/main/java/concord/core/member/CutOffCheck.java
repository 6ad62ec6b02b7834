package concord.core.member;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.request.Context;
import concord.core.store.Calls;
import concord.core.watch.WatchDispatcher;
import java.time.Duration;

/// Ends the watches of a member that receives no changes, since their silence would say that
/// nothing changes.
///
/// A member that is not ready may still follow its leader, as with a full disk. So a strong read
/// decides, and its timeout lets the watches outlast an election.
final class CutOffCheck {

    private static final Duration PERIOD = Duration.ofMillis(500);

    private final Calls calls;
    private final Context strong;
    private final WatchDispatcher watches;

    CutOffCheck(Calls calls, Context context, WatchDispatcher watches) {
        this.calls = calls;
        this.strong = context.reading(Consistency.STRONG);
        this.watches = watches;
    }

    /// Checks until the returned thread is interrupted.
    Thread start() {
        return Thread.ofVirtual().name("concord-cut-off").start(this::run);
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(PERIOD);
                if (watches.size() > 0) {
                    calls.engine().status().problem().ifPresent(this::check);
                }
            }
        } catch (InterruptedException e) {
            // the member closes
        }
    }

    private void check(String problem) {
        try {
            calls.awaitBarrier(strong);
        } catch (ConcordException e) {
            if (!Thread.currentThread().isInterrupted()) {
                watches.cutOff(problem);
            }
        }
    }
}
