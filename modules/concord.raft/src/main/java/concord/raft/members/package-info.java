/// The membership of a running cluster: changes, leadership transfer, address changes, liveness
/// probes and detection of removal.
package concord.raft.members;
