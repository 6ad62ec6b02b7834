package concord.telemetry.metrics;

import concord.core.ClusterSettings;
import concord.core.Quorum;
import concord.core.Settings;
import io.prometheus.client.Collector.MetricFamilySamples;
import java.util.List;

/// A member's view of the quorum. Every member reports it, so it also shows a lost majority.
final class QuorumMetrics {

    private QuorumMetrics() {}

    static List<MetricFamilySamples> collect(Quorum quorum, Settings settings) {
        List<Quorum.Decision> decisions = quorum.decisions();
        return List.of(
                gauge(
                        "concord_cluster_voters",
                        "Number of members that vote.",
                        quorum.voters().size()),
                gauge(
                        "concord_cluster_voters_target",
                        "cluster.voters with the autopilot, and otherwise the number of voters.",
                        quorum.autopilot()
                                ? settings.get(ClusterSettings.VOTERS)
                                : quorum.voters().size()),
                gauge(
                        "concord_cluster_learners",
                        "Number of members without a vote.",
                        quorum.learners().size()),
                gauge(
                        "concord_cluster_missing_members",
                        "Number of voters and learners that do not answer this member.",
                        quorum.missing().size()),
                gauge(
                        "concord_cluster_failure_tolerance",
                        "How many more voters may fail; negative if the majority is lost.",
                        quorum.tolerance()),
                gauge(
                        "concord_autopilot_decision_timestamp_seconds",
                        "Time of the autopilot's latest change of the members; 0 if none.",
                        decisions.isEmpty() ? 0 : decisions.getLast().time().getEpochSecond()));
    }

    private static MetricFamilySamples gauge(String name, String help, long value) {
        return Family.gauge(name, help).add(value).done();
    }
}
