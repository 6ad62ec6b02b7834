/// The gRPC wire protocol over HTTP/2. Independent of the services and the store.
package concord.web.grpc.wire;
