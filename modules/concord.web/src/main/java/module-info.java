import org.jspecify.annotations.NullMarked;

/// Serves a store over HTTP and gRPC on one port.
///
/// Only `concord.etcd` sees the transport. A launcher finds the server as an
/// [concord.core.spi.EndpointProvider].
///
/// @uses concord.core.spi.ConsoleProvider the files of the web console, if it is linked
/// @provides concord.core.spi.EndpointProvider the server, with `http.host` and `http.port`
@NullMarked
@SuppressWarnings("module") // concord.etcd is compiled later
module concord.web {
    requires com.fasterxml.jackson.core; // requests are parsed and answers written as streams
    requires com.fasterxml.jackson.databind; // queries and conditions are its trees
    requires com.google.protobuf; // messages of gRPC
    requires concord.core; // the store that is served
    requires concord.json; // the JSON form of requests
    requires concord.proto; // the messages and methods of concord.v1
    requires concord.tls; // the certificate of the listener
    requires io.grpc; // method descriptors and status codes
    requires io.grpc.services; // the messages of health and reflection
    requires io.helidon.common; // keeps Helidon from filtering the whole process's deserialization
    requires io.helidon.common.buffers; // the exception for a disconnect in mid-request
    requires io.helidon.common.concurrency.limits; // in the signature of a connection
    requires io.helidon.common.socket; // the options of accepted connections
    requires io.helidon.common.task; // marks a connection as interruptible
    requires io.helidon.common.tls; // hands the listener our TLS context
    requires io.helidon.http; // methods, statuses and headers
    requires io.helidon.http.http2; // frames and windows, below gRPC
    requires io.helidon.webserver; // the server: a virtual thread per connection
    requires io.helidon.webserver.http2; // HTTP/2, on which calls are streams
    requires static org.jspecify; // null contracts, checked at compile time only

    exports concord.web to
            concord.etcd;
    exports concord.web.grpc.wire to
            concord.etcd;
    exports concord.web.http to
            concord.etcd;

    uses concord.core.spi.ConsoleProvider;

    provides concord.core.spi.EndpointProvider with
            concord.web.HttpEndpointProvider;
}
