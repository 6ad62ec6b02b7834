/// The gRPC messages and methods generated from `proto/`, and their conversion to the store's
/// values. Shared by servers and clients.
@SuppressWarnings("module") // those that it is open to come later
module concord.proto {
    requires com.google.common; // in generated stubs
    requires concord.core; // the values that messages stand for
    requires transitive com.google.protobuf; // the messages
    requires transitive io.grpc; // the descriptions of methods
    requires io.grpc.protobuf; // how messages are marshalled
    requires transitive io.grpc.stub; // the stubs

    exports concord.proto to
            concord.client,
            concord.web;
    exports concord.proto.v1;
}
