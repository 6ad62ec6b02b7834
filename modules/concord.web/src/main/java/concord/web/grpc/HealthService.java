package concord.web.grpc;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import concord.core.Concord;
import concord.core.ErrorCode;
import concord.web.grpc.wire.Refusal;
import io.grpc.Context;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthProto;
import io.grpc.stub.StreamObserver;
import io.helidon.webserver.grpc.GrpcService;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// The standard gRPC health service. Like `/health/ready`, it reports readiness and needs no token.
final class HealthService implements GrpcService {

    private static final long LOOK_EVERY_MILLIS = 500;

    private final Concord concord;
    private final Supplier<List<ServiceDescriptor>> services;

    /// @param services the known services; the empty name means the whole server
    HealthService(Concord concord, Supplier<List<ServiceDescriptor>> services) {
        this.concord = concord;
        this.services = services;
    }

    @Override
    public FileDescriptor proto() {
        return HealthProto.getDescriptor();
    }

    @Override
    public String serviceName() {
        return "Health";
    }

    @Override
    public void update(Routing routing) {
        routing.unary("Check", this::check).serverStream("Watch", this::watch);
    }

    private void check(HealthCheckRequest request, StreamObserver<HealthCheckResponse> answers) {
        if (!isKnown(request)) {
            throw Refusal.of(
                            ErrorCode.NOT_FOUND,
                            "there is no service '" + request.getService() + "'")
                    .exception();
        }
        answers.onNext(response(state(request)));
        answers.onCompleted();
    }

    private void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> answers) {
        var ended = new CountDownLatch(1);
        Context.current().addListener(context -> ended.countDown(), Runnable::run);
        ServingStatus told = state(request);
        answers.onNext(response(told));
        try {
            while (!ended.await(LOOK_EVERY_MILLIS, TimeUnit.MILLISECONDS)) {
                ServingStatus now = state(request);
                if (now != told) {
                    answers.onNext(response(now));
                    told = now;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the connection has closed
        }
    }

    private ServingStatus state(HealthCheckRequest request) {
        if (!isKnown(request)) {
            return ServingStatus.SERVICE_UNKNOWN;
        }
        return concord.status().ready() ? ServingStatus.SERVING : ServingStatus.NOT_SERVING;
    }

    private boolean isKnown(HealthCheckRequest request) {
        String name = request.getService();
        return name.isEmpty()
                || services.get().stream().anyMatch(it -> it.getFullName().equals(name));
    }

    private static HealthCheckResponse response(ServingStatus status) {
        return HealthCheckResponse.newBuilder().setStatus(status).build();
    }
}
