/// The client with its dependencies shaded.
///
/// This is an alternative jar of the module `concord.client`, with the same exports, for
/// applications that use other versions of gRPC, protobuf or Guava.
///
/// @uses concord.client.lib.io.grpc.LoadBalancerProvider loaded by gRPC
/// @uses concord.client.lib.io.grpc.ManagedChannelProvider loaded by gRPC
/// @uses concord.client.lib.io.grpc.NameResolverProvider loaded by gRPC
module concord.client {
    requires transitive concord.core; // the API that the client implements
    requires concord.tls; // certificates from files that may change
    requires java.logging; // warnings of gRPC and Netty
    requires jdk.unsupported; // sun.misc.Unsafe in Netty and protobuf
    requires static org.jspecify; // null contracts, checked at compile time only

    exports concord.client;

    uses concord.client.lib.io.grpc.LoadBalancerProvider;
    uses concord.client.lib.io.grpc.ManagedChannelProvider;
    uses concord.client.lib.io.grpc.NameResolverProvider;

    provides concord.client.lib.io.grpc.LoadBalancerProvider with
            concord.client.lib.io.grpc.internal.PickFirstLoadBalancerProvider;
    provides concord.client.lib.io.grpc.ManagedChannelProvider with
            concord.client.lib.io.grpc.netty.shaded.io.grpc.netty.NettyChannelProvider;
    provides concord.client.lib.io.grpc.NameResolverProvider with
            concord.client.lib.io.grpc.internal.DnsNameResolverProvider;
}
