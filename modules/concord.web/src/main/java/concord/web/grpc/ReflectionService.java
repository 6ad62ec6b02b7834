package concord.web.grpc;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.grpc.reflection.v1.ServerReflectionProto;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.stub.StreamObserver;
import io.helidon.common.LazyValue;
import io.helidon.webserver.grpc.GrpcService;
import java.util.List;
import java.util.function.Supplier;

/// The standard gRPC reflection service, which lets tools such as grpcurl work without proto files.
/// Helidon's own does not find the messages of imported files.
record ReflectionService(FileDescriptor proto, Supplier<ProtoFiles> files) implements GrpcService {

    /// The first package of the service, still used by tools such as grpc_cli and Evans.
    private static final String FIRST_PACKAGE = "grpc.reflection.v1alpha";

    /// Returns the service in both packages. Only the current one is listed.
    static List<GrpcService> of(Supplier<List<ServiceDescriptor>> served) {
        FileDescriptor current = ServerReflectionProto.getDescriptor();
        FileDescriptor first = inFirstPackage(current);
        Supplier<ProtoFiles> files =
                LazyValue.create(() ->
                        new ProtoFiles(
                                served.get().stream()
                                        .filter(it -> !it.getFile().equals(first))
                                        .toList()));
        return List.of(new ReflectionService(current, files), new ReflectionService(first, files));
    }

    /// The messages are the same in both.
    private static FileDescriptor inFirstPackage(FileDescriptor current) {
        var file =
                FileDescriptorProto.newBuilder()
                        .setName("grpc/reflection/v1alpha/reflection.proto")
                        .setPackage(FIRST_PACKAGE)
                        .addDependency(current.getName())
                        .addAllService(current.toProto().getServiceList());
        try {
            return FileDescriptor.buildFrom(file.build(), new FileDescriptor[] {current});
        } catch (DescriptorValidationException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public String serviceName() {
        return "ServerReflection";
    }

    @Override
    public void update(Routing routing) {
        routing.bidi("ServerReflectionInfo", this::answer);
    }

    private StreamObserver<ServerReflectionRequest> answer(
            StreamObserver<ServerReflectionResponse> answers) {
        return new StreamObserver<>() {
            @Override
            public void onNext(ServerReflectionRequest request) {
                answers.onNext(files.get().answer(request));
            }

            @Override
            public void onError(Throwable cause) {
                // the call has ended, and holds nothing
            }

            @Override
            public void onCompleted() {
                answers.onCompleted();
            }
        };
    }
}
