/// Reads and builds HTTP/2 frames, for the transport and for the repairs of Helidon.
package concord.web.grpc.frame;
