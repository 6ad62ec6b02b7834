/// Sources of member addresses: a static list, DNS, and a service interface for multicast.
package concord.raft.discovery;
