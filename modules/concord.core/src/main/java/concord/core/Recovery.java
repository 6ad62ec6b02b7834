package concord.core;

/// The result of forming a new single-member cluster from a surviving member's data.
///
/// @param oldCluster the id of the cluster that lost its quorum
/// @param newCluster the id of the new cluster
/// @param index the index of the last log entry carried over
/// @param revision the store's revision
/// @param keys the number of keys
public record Recovery(
        String oldCluster, String newCluster, long index, long revision, long keys) {}
