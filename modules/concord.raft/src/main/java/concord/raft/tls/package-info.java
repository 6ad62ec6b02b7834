/// Mutual TLS between members.
package concord.raft.tls;
