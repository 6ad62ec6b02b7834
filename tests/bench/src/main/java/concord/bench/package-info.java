/// The load program and the stores that Concord is measured against.
///
/// `tests/bench/run put` starts [Main], which lets [Rounds] alternate the targets: one fresh JVM
/// per target, load and round. Such a JVM runs one [Trial]: fill every key, warm up, measure, read
/// back. A store to measure is a [Target] with a constant in [Peer].
///
/// `tests/bench/run cluster` and the other cluster commands run a coordinator ([ClusterRounds],
/// [Failover], [Soak], [Join]) on a [Deployment]. Each JVM of the cluster runs a [Worker], and the
/// coordinator sends it commands through a [Child].
package concord.bench;
