/// Member addresses and Concord's own RPCs between members.
package concord.raft.peer;
