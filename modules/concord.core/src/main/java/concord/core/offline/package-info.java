/// Reads backups and etcd's snapshots, and makes data directories of them, without a running
/// member.
package concord.core.offline;
