/// Whether a member that answers also works.
package concord.raft.health;
