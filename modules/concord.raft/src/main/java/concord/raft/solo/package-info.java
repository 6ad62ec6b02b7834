/// The transport of a standalone member, which opens no port.
package concord.raft.solo;
