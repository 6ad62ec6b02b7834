/// Detects members that answer but make no progress.
package concord.raft.health;
