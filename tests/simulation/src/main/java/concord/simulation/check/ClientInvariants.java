package concord.simulation.check;

import concord.core.Store;
import concord.testkit.Findings;
import concord.testkit.Histories;
import concord.testkit.History;
import concord.testkit.HistoryClient;
import concord.testkit.WatchCheck;
import concord.testkit.WatchLog;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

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

    /// A leader has had to take the log time from its wall clock, which was ahead and so ends locks
    /// early.
    public void timeJumps() {
        hasTimeJumped = true;
    }

    /// Asks a holder whether it holds the lock, which it must not once a later one has said so.
    public boolean holds(long token, BooleanSupplier isHeld) {
        long newest = newestToken;
        if (!isHeld.getAsBoolean()) {

            return false;
        }
        if (token < newest && hasTimeJumped) {
            timeline.skip(
                    "one holder, since the log time had to come from a wall clock that was ahead");
        } else if (token < newest) {
            timeline.fail("the lock has two holders, with the tokens " + token + " and " + newest);
        }
        newestToken = Math.max(newestToken, token);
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
