package concord.web;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.StringValue;
import com.google.protobuf.WrappersProto;
import concord.web.grpc.wire.FrameClient;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.helidon.webserver.grpc.GrpcService;
import java.util.List;
import java.util.function.Consumer;

/// The service `test.Texts`, with string messages and the methods that a test gives it.
public record TestService(Consumer<Routing> methods) implements GrpcService {

    public static final MethodDescriptor<StringValue, StringValue> ONE =
            method("One", MethodType.UNARY);
    public static final MethodDescriptor<StringValue, StringValue> MANY =
            method("Many", MethodType.SERVER_STREAMING);
    public static final MethodDescriptor<StringValue, StringValue> BOTH =
            method("Both", MethodType.BIDI_STREAMING);

    private static final FileDescriptor PROTO = file();

    public static TestService one(ServerCalls.UnaryMethod<StringValue, StringValue> method) {
        return new TestService(routing -> routing.unary("One", method));
    }

    public static TestService many(
            ServerCalls.ServerStreamingMethod<StringValue, StringValue> method) {
        return new TestService(routing -> routing.serverStream("Many", method));
    }

    public static TestService both(
            ServerCalls.BidiStreamingMethod<StringValue, StringValue> method) {
        return new TestService(routing -> routing.bidi("Both", method));
    }

    /// Answers a unary call with its request.
    public static void echo(StringValue request, StreamObserver<StringValue> response) {
        response.onNext(request);
        response.onCompleted();
    }

    /// Calls [#ONE].
    public static String call(Channel channel, String text) {
        return ClientCalls.blockingUnaryCall(
                        channel, ONE, CallOptions.DEFAULT, StringValue.of(text))
                .getValue();
    }

    public static String path(MethodDescriptor<?, ?> method) {
        return "/" + method.getFullMethodName();
    }

    public static byte[] framed(String text) {
        return FrameClient.framed(StringValue.of(text).toByteArray());
    }

    private static MethodDescriptor<StringValue, StringValue> method(String name, MethodType type) {
        var texts = ProtoUtils.marshaller(StringValue.getDefaultInstance());
        return MethodDescriptor.newBuilder(texts, texts)
                .setFullMethodName("test.Texts/" + name)
                .setType(type)
                .build();
    }

    private static FileDescriptor file() {
        FileDescriptor wrappers = WrappersProto.getDescriptor();
        var file = FileDescriptorProto.newBuilder().setName("texts.proto").setPackage("test");
        var service = file.addDependency(wrappers.getName()).addServiceBuilder().setName("Texts");
        for (var method : List.of(ONE, MANY, BOTH)) {
            service.addMethodBuilder()
                    .setName(method.getBareMethodName())
                    .setInputType(".google.protobuf.StringValue")
                    .setOutputType(".google.protobuf.StringValue")
                    .setClientStreaming(!method.getType().clientSendsOneMessage())
                    .setServerStreaming(!method.getType().serverSendsOneMessage());
        }
        try {
            return FileDescriptor.buildFrom(file.build(), new FileDescriptor[] {wrappers});
        } catch (DescriptorValidationException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public FileDescriptor proto() {
        return PROTO;
    }

    @Override
    public String serviceName() {
        return "Texts";
    }

    @Override
    public void update(Routing routing) {
        methods.accept(routing);
    }
}
