/// The gRPC services of `concord.v1`.
package concord.web.grpc;
