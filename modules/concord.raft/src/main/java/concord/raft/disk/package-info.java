/// The data directory: log segments, snapshots, stored membership, crash repair and free space.
package concord.raft.disk;
