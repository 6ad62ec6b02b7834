/// Multicast discovery: the announcement format, its authentication, and the UDP socket.
package concord.multicast;
