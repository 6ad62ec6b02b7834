package concord.etcd;

import com.google.protobuf.Message;
import concord.core.ConcordException;
import concord.etcd.pb.Acknowledged;
import concord.web.grpc.wire.Call;
import concord.web.grpc.wire.Inbox;
import concord.web.grpc.wire.Method;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status.Code;
import io.grpc.protobuf.ProtoUtils;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/// Collects the methods of all services, and gives each the checks and errors that they share.
final class RpcTable {

    /// Beyond this excess over the request limit, etcd answers with its transport's error.
    private static final int TRANSPORT_SLACK_BYTES = 512 << 10;

    /// A method with a stream of responses.
    interface Streaming<I> {
        void serve(Client client, I input, Consumer<Message> answers);
    }

    private final Node node;
    private final Announcer announcer;
    private final Logins logins;
    private final SpaceAlarm alarm;
    private final long requestMaxBytes;
    private final List<Rpc> rpcs = new ArrayList<>();

    RpcTable(
            Node node, Announcer announcer, Logins logins, SpaceAlarm alarm, long requestMaxBytes) {
        this.node = node;
        this.announcer = announcer;
        this.logins = logins;
        this.alarm = alarm;
        this.requestMaxBytes = requestMaxBytes;
    }

    List<Rpc> rpcs() {
        return List.copyOf(rpcs);
    }

    /// Starts to add the methods of a service.
    ///
    /// @param path the start of its methods' paths in the gateway
    Service service(String name, String path) {
        return new Service(name, path);
    }

    /// Adds methods, each with its gRPC name, the rest of its path and an empty request.
    final class Service {
        private final String service;
        private final String prefix;

        private Service(String service, String prefix) {
            this.service = service;
            this.prefix = prefix;
        }

        <Q extends Message> Service unary(
                String name, String path, Q empty, BiFunction<Client, Q, Message> handler) {
            Method.Handler<Q, Message> logic =
                    (call, request, answers) ->
                            serve(
                                    call,
                                    client ->
                                            answers.accept(
                                                    handler.apply(client, withinLimit(request))));
            return add(name, path, empty, MethodType.UNARY, logic);
        }

        <Q extends Message> Service streamed(
                String name, String path, Q empty, Streaming<Q> handler) {
            Method.Handler<Q, Message> logic =
                    (call, request, answers) ->
                            serve(
                                    call,
                                    client -> handler.serve(client, withinLimit(request), answers));
            return add(name, path, empty, MethodType.SERVER_STREAMING, logic);
        }

        <Q extends Message> Service duplex(
                String name, String path, Q empty, Streaming<Inbox<Q>> handler) {
            Method.Duplex<Q, Message> logic =
                    (call, requests, answers) ->
                            serve(call, client -> handler.serve(client, requests, answers));
            return add(name, path, empty, MethodType.BIDI_STREAMING, logic);
        }

        private <Q extends Message> Service add(
                String name,
                String path,
                Q empty,
                MethodType type,
                Method.Logic<Q, Message> logic) {
            var descriptor =
                    MethodDescriptor.newBuilder(
                                    ProtoUtils.marshaller(empty),
                                    ProtoUtils.<Message>marshaller(
                                            Acknowledged.getDefaultInstance()))
                            .setFullMethodName(service + '/' + name)
                            .setType(type)
                            .build();
            var stallLimit =
                    type == MethodType.BIDI_STREAMING
                            ? Method.StallLimit.ENDLESS
                            : Method.StallLimit.A_MINUTE;
            rpcs.add(new Rpc(prefix + path, empty, new Method<>(descriptor, logic, stallLimit)));
            return this;
        }
    }

    private void serve(Call call, Consumer<Client> work) {
        Client client = new Client(call, node, logins);
        EtcdError.NO_LEADER.throwIf(client.missesLeader());
        try {
            announcer.await();
            work.accept(client);
        } catch (ConcordException e) {
            alarm.failed(e);
            call.remaining(); // the client's own deadline has its own error
            throw EtcdError.translate(e, node.hasLeader());
        }
    }

    private <Q extends Message> Q withinLimit(Q request) {
        int bytes = request.getSerializedSize();
        long transportMax = requestMaxBytes + TRANSPORT_SLACK_BYTES;
        if (bytes > transportMax) {
            throw EtcdError.other(
                    Code.RESOURCE_EXHAUSTED,
                    "grpc: received message larger than max (%d vs. %d)"
                            .formatted(bytes, transportMax));
        }
        EtcdError.TOO_LARGE.throwIf(bytes >= requestMaxBytes);
        return request;
    }
}
