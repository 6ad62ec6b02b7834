import org.jspecify.annotations.NullMarked;

/// Fault-injection tests with real processes from the image, real networks, and clients whose every
/// response is checked. Not part of the image.
@NullMarked
module concord.reliability {
    requires com.fasterxml.jackson.databind; // what the agent beside a member speaks
    requires concord.testkit; // decides whether a history is linearizable
    requires io.grpc.netty.shaded; // connects to the etcd port
    requires io.grpc.protobuf; // marshals its messages
    requires io.grpc.stub; // makes its calls
    requires static org.jspecify;

    opens concord.etcd.pb to
            com.google.protobuf; // prints messages
}
