/// Sources of member addresses: a static list, DNS, multicast, and the application's own.
package concord.raft.discovery;
