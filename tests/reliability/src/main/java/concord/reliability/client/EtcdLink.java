package concord.reliability.client;

import static concord.reliability.client.EtcdMessages.answer;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Message;
import concord.etcd.pb.DeleteRangeResponse;
import concord.etcd.pb.PutResponse;
import concord.etcd.pb.RangeResponse;
import concord.etcd.pb.TxnResponse;
import concord.etcd.pb.WatchResponse;
import concord.reliability.world.Machine;
import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/// A gRPC connection to a member's etcd port.
final class EtcdLink implements Link {

    private final ManagedChannel channel;
    private final int patienceMillis;

    private EtcdLink(ManagedChannel channel, int patienceMillis) {
        this.channel = channel;
        this.patienceMillis = patienceMillis;
    }

    /// Connects now, so that calls to a dead member do not count as writes of unknown outcome.
    static EtcdLink to(Machine machine, int patienceMillis) throws IOException {
        ManagedChannel channel =
                Grpc.newChannelBuilderForAddress(
                                machine.address(),
                                Machine.ETCD_PORT,
                                InsecureChannelCredentials.create())
                        .disableRetry()
                        .build();
        if (!Waiting.until(
                () -> channel.getState(true) == ConnectivityState.READY,
                Duration.ofMillis(patienceMillis))) {
            channel.shutdownNow();
            throw new IOException("cannot connect to " + machine.name());
        }
        return new EtcdLink(channel, patienceMillis);
    }

    @Override
    public JsonNode call(ObjectNode request) throws IOException {
        try {
            return switch (EtcdMessages.isConditional(request)
                    ? "txn"
                    : request.path("op").asText()) {
                case "get" ->
                        answer(
                                unary(
                                        "KV/Range",
                                        EtcdMessages.range(request),
                                        RangeResponse.getDefaultInstance()));
                case "put" ->
                        answer(
                                unary(
                                        "KV/Put",
                                        EtcdMessages.put(request),
                                        PutResponse.getDefaultInstance()));
                case "delete" ->
                        answer(
                                unary(
                                        "KV/DeleteRange",
                                        EtcdMessages.delete(request),
                                        DeleteRangeResponse.getDefaultInstance()));
                case "txn", "bulk" ->
                        answer(
                                unary(
                                        "KV/Txn",
                                        EtcdMessages.txn(request),
                                        TxnResponse.getDefaultInstance()));
                default -> throw new IllegalArgumentException("no etcd call for " + request);
            };
        } catch (StatusRuntimeException e) {
            if (channel.getState(false) != ConnectivityState.READY) {
                throw new IOException(e);
            }
            return error(e.getStatus());
        }
    }

    private <R extends Message> R unary(String name, Message request, R response) {
        return ClientCalls.blockingUnaryCall(
                channel,
                method(MethodType.UNARY, name, request, response),
                CallOptions.DEFAULT.withDeadlineAfter(patienceMillis, MILLISECONDS),
                request);
    }

    @Override
    public Events watch(String prefix, long from) {
        Message request = EtcdMessages.watch(prefix, from);
        var method =
                method(
                        MethodType.BIDI_STREAMING,
                        "Watch/Watch",
                        request,
                        WatchResponse.getDefaultInstance());
        Received received = new Received();
        ClientCalls.asyncBidiStreamingCall(channel.newCall(method, CallOptions.DEFAULT), received)
                .onNext(request);
        return received;
    }

    private static <R extends Message> MethodDescriptor<Message, R> method(
            MethodType type, String name, Message request, R response) {
        return MethodDescriptor.newBuilder(
                        ProtoUtils.marshaller(request), ProtoUtils.marshaller(response))
                .setType(type)
                .setFullMethodName("etcdserverpb." + name)
                .build();
    }

    private static JsonNode error(Status status) {
        // The client reports a broken connection under several codes, but with its cause.
        Status.Code code =
                status.getCause() instanceof IOException
                        ? Status.Code.UNAVAILABLE
                        : status.getCode();
        String name =
                switch (code) {
                    case UNAVAILABLE -> "CLUSTER_UNAVAILABLE";
                    case DEADLINE_EXCEEDED -> "TIMEOUT";
                    case RESOURCE_EXHAUSTED -> "OVERLOADED";
                    default -> code.name();
                };
        return EtcdMessages.error(name, status.toString());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    private final class Received implements StreamObserver<WatchResponse>, Events {
        private final BlockingQueue<JsonNode> answers = new LinkedBlockingQueue<>();

        @Override
        public void onNext(WatchResponse response) {
            answers.addAll(EtcdMessages.answers(response));
        }

        @Override
        public void onError(Throwable failure) {
            answers.add(error(Status.fromThrowable(failure)));
        }

        @Override
        public void onCompleted() {
            answers.add(error(Status.OK));
        }

        @Override
        public JsonNode next() throws IOException {
            try {
                JsonNode answer = answers.poll(patienceMillis, MILLISECONDS);
                if (answer == null) {
                    throw new IOException("the watch is silent");
                }
                return answer;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException(e);
            }
        }
    }
}
