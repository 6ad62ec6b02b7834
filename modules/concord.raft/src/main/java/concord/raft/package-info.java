/// The Raft engine, assembled from the subpackages for a standalone member or a cluster member. No
/// subpackage depends on this one.
///
/// A write passes through `commit`, `server` and `apply`; a read waits in `read`.
package concord.raft;
