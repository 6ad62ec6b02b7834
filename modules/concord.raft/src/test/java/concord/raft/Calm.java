package concord.raft;

import concord.testkit.TestCluster;
import concord.testkit.TestClusterPlan;
import java.util.Map;

/// Members for a test that relies on its leader to stay, and on its calls to be answered. With the
/// default timeouts, a busy machine causes elections and failures.
public final class Calm {

    public static final Map<String, String> SETTINGS =
            Map.of("raft.election-timeout", "2s", "limits.operation-timeout", "30s");

    private Calm() {}

    public static TestClusterPlan cluster(int members) {
        TestClusterPlan plan = TestCluster.of(members);
        SETTINGS.forEach(plan::set);
        return plan;
    }

    /// Three members, of which only `n1` stands for election within half a minute of a leader's
    /// last message.
    public static TestClusterPlan ledByN1() {
        return cluster(3)
                .set("n2", "raft.election-timeout", "30s")
                .set("n3", "raft.election-timeout", "30s");
    }
}
