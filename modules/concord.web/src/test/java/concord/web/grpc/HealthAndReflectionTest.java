package concord.web.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import concord.core.Settings;
import concord.proto.v1.KvGrpc;
import concord.testkit.Await;
import concord.web.CallServer;
import concord.web.HttpEndpoint;
import concord.web.HttpEndpointProvider;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.reflection.v1.ServiceResponse;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The standard protocols that every tool of gRPC speaks.
@Timeout(60)
class HealthAndReflectionTest {

    private final CallServer server = new CallServer();

    @AfterEach
    void close() {
        server.close();
    }

    private static HealthCheckRequest health(String service) {
        return HealthCheckRequest.newBuilder().setService(service).build();
    }

    @Test
    void healthIsThatOfTheMember() throws Exception {
        var health = HealthGrpc.newBlockingStub(server.client());
        assertEquals(ServingStatus.SERVING, health.check(health("")).getStatus());
        assertEquals(ServingStatus.SERVING, health.check(health("concord.v1.Kv")).getStatus());
        var e = assertThrows(StatusRuntimeException.class, () -> health.check(health("other")));
        assertEquals(Status.Code.NOT_FOUND, e.getStatus().getCode());

        Received<HealthCheckRequest, HealthCheckResponse> watch = Received.all();
        HealthGrpc.newStub(server.client()).watch(health(""), watch);
        assertEquals(ServingStatus.SERVING, watch.next().getStatus());
        Received<HealthCheckRequest, HealthCheckResponse> unknown = Received.all();
        HealthGrpc.newStub(server.client()).watch(health("other"), unknown);
        assertEquals(ServingStatus.SERVICE_UNKNOWN, unknown.next().getStatus());
    }

    @Test
    @Tag("long")
    void idleWatchesGiveWayToANewOneAndNeverHoldUpACheck() throws Exception {
        Settings roomFor32 =
                Settings.builder()
                        .set(Settings.VALUE_MAX_BYTES, 1_000L)
                        .set(HttpEndpointProvider.REQUESTS_MAX_BYTES, 1L << 20)
                        .set(HttpEndpointProvider.PORT, 0)
                        .build();
        Duration never = Duration.ofDays(1);
        var timeouts =
                new HttpEndpoint.Timeouts(
                        never,
                        never,
                        never,
                        never,
                        Duration.ofMillis(100),
                        HttpEndpoint.TIMEOUTS.grace());
        try (HttpEndpoint endpoint = HttpEndpoint.start(roomFor32, server.concord(), timeouts)) {
            ManagedChannel channel = CallServer.builder(endpoint.address()).usePlaintext().build();
            List<Received<HealthCheckRequest, HealthCheckResponse>> watches = new ArrayList<>();
            while (watches.size() < 32) {
                watches.add(Received.all());
                HealthGrpc.newStub(channel).watch(health(""), watches.getLast());
                watches.getLast().next();
            }
            HealthGrpc.newBlockingStub(channel).check(health(""));
            assertFalse(watches.stream().anyMatch(Received::isEnded));

            Await.until("a watch finds room", () -> isWatched(channel));
            assertEquals(Status.Code.UNAVAILABLE, watches.getFirst().status().getCode());
            channel.shutdownNow();
            Await.until("the watches end", () -> endpoint.heldBytes() == 0);
        }
    }

    @Test
    void aWatchWithALargeRequestLeavesRoomForLargeWrites() throws Exception {
        Settings roomForOne =
                Settings.builder()
                        .set(Settings.VALUE_MAX_BYTES, 900_000L)
                        .set(HttpEndpointProvider.REQUESTS_MAX_BYTES, 1L << 20)
                        .build();
        try (var small = new CallServer(roomForOne)) {
            Received<HealthCheckRequest, HealthCheckResponse> watch = Received.all();
            HealthGrpc.newStub(small.client()).watch(health("a".repeat(600_000)), watch);
            watch.next();
            KvGrpc.newBlockingStub(small.client())
                    .put(CallServer.put("a", '"' + "a".repeat(600_000) + '"'));
            assertFalse(watch.isEnded());
        }
    }

    private static boolean isWatched(ManagedChannel channel) {
        try {
            return HealthGrpc.newBlockingStub(channel).watch(health("")).hasNext();
        } catch (StatusRuntimeException e) {
            assertEquals(Status.Code.RESOURCE_EXHAUSTED, e.getStatus().getCode());
            return false;
        }
    }

    @Test
    void reflectionHasItsFirstNameToo() throws Exception {
        var method =
                ServerReflectionGrpc.getServerReflectionInfoMethod().toBuilder()
                        .setFullMethodName(
                                "grpc.reflection.v1alpha.ServerReflection/ServerReflectionInfo")
                        .build();
        Received<ServerReflectionRequest, ServerReflectionResponse> received = Received.all();
        var requests =
                ClientCalls.asyncBidiStreamingCall(
                        server.client().newCall(method, CallOptions.DEFAULT), received);
        requests.onNext(ServerReflectionRequest.newBuilder().setListServices("").build());
        assertEquals(12, received.next().getListServicesResponse().getServiceCount());
        requests.onCompleted();
    }

    @Test
    void reflectionListsAllMethods() throws Exception {
        Received<ServerReflectionRequest, ServerReflectionResponse> received = Received.all();
        var requests = ServerReflectionGrpc.newStub(server.client()).serverReflectionInfo(received);
        requests.onNext(ServerReflectionRequest.newBuilder().setListServices("").build());
        assertEquals(
                List.of(
                        "concord.v1.Kv",
                        "concord.v1.Session",
                        "concord.v1.Query",
                        "concord.v1.Index",
                        "concord.v1.Watch",
                        "concord.v1.Lease",
                        "concord.v1.Locks",
                        "concord.v1.Cluster",
                        "concord.v1.Auth",
                        "concord.v1.Backup",
                        "grpc.health.v1.Health",
                        "grpc.reflection.v1.ServerReflection"),
                received.next().getListServicesResponse().getServiceList().stream()
                        .map(ServiceResponse::getName)
                        .toList());
        requests.onNext(
                ServerReflectionRequest.newBuilder()
                        .setFileContainingSymbol("concord.v1.Kv.Put")
                        .build());
        List<ByteString> files =
                received.next().getFileDescriptorResponse().getFileDescriptorProtoList();
        assertEquals("concord/v1/kv.proto", FileDescriptorProto.parseFrom(files.get(0)).getName());
        assertEquals(
                "concord/v1/common.proto", FileDescriptorProto.parseFrom(files.get(1)).getName());
        requests.onNext(
                ServerReflectionRequest.newBuilder()
                        .setFileByFilename("concord/v1/watch.proto")
                        .build());
        assertTrue(received.next().hasFileDescriptorResponse());
        requests.onNext(
                ServerReflectionRequest.newBuilder().setFileContainingSymbol("nothing").build());
        assertEquals(
                Status.Code.NOT_FOUND.value(), received.next().getErrorResponse().getErrorCode());
        requests.onNext(ServerReflectionRequest.getDefaultInstance());
        assertEquals(
                Status.Code.INVALID_ARGUMENT.value(),
                received.next().getErrorResponse().getErrorCode());
        requests.onCompleted();
        assertTrue(received.status().isOk());
    }
}
