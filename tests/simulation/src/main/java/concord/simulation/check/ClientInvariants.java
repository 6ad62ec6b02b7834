package concord.simulation.check;

import concord.core.Store;
import concord.core.recipe.Lock;
import concord.simulation.RareState;
import concord.testkit.Findings;
import concord.testkit.Histories;
import concord.testkit.History;
import concord.testkit.HistoryClient;
import concord.testkit.WatchCheck;
import concord.testkit.WatchLog;
import java.util.ArrayList;
import java.util.List;

/// What the clients of one cluster must see: linearizable calls, complete watches, and one holder
/// of the lock at a time.
public final class ClientInvariants {

    private final Timeline timeline;
    private final History history = new History();
    private final List<WatchLog> watches = new ArrayList<>();
    private int clients;
    private long newestToken;
    private boolean hasTimeJumped;

    public ClientInvariants(Timeline timeline) {
        this.timeline = timeline;
    }

    public HistoryClient newClient(Store store) {
        return new HistoryClient(history, ++clients, store);
    }

    public WatchLog newWatch(String name) {
        watches.add(new WatchLog(name + "/" + watches.size()));
        return watches.getLast();
    }

    /// A leader has had to take the log time from a wrong wall clock, which ends locks early.
    public void timeJumps() {
        hasTimeJumped = true;
    }

    /// Asks a holder whether it holds the lock, which it must not once a later one has said so.
    public boolean holds(Lock.Held held) {
        long newest = newestToken;
        if (!held.isHeld()) {
            timeline.reach(RareState.LOCK_LOST);
            return false;
        }
        if (held.token() < newest && hasTimeJumped) {
            timeline.skip("one holder, since the log time had to come from a wrong wall clock");
        } else if (held.token() < newest) {
            timeline.fail(
                    "the lock has two holders, with the tokens " + held.token() + " and " + newest);
        }
        newestToken = Math.max(newestToken, held.token());
        return true;
    }

    /// Checks all calls and watches so far.
    public void check() {
        Findings findings = Histories.check(history).and(WatchCheck.check(watches, history));
        findings.violations().forEach(timeline::fail);
        if (!findings.undecided().isEmpty()) {
            timeline.skip("the order of some calls, since the search was too large");
        }
    }
}
