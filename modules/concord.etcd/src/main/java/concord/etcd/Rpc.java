package concord.etcd;

import com.google.protobuf.Message;
import concord.web.grpc.wire.Method;

/// A method of etcd's API.
///
/// @param path its path in the JSON gateway, after the version
/// @param request an empty request
/// @param method its gRPC name and handler
record Rpc(String path, Message request, Method<?, Message> method) {}
