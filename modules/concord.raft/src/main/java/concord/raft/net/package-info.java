/// The transport between members: Ratis' gRPC, extended to track followers and address changes.
package concord.raft.net;
