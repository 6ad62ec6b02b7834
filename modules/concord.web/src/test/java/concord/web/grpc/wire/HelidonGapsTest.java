package concord.web.grpc.wire;

import static concord.web.TestService.BOTH;
import static concord.web.TestService.MANY;
import static concord.web.TestService.ONE;
import static concord.web.TestService.framed;
import static concord.web.TestService.path;
import static concord.web.grpc.wire.FrameClient.DATA;
import static concord.web.grpc.wire.FrameClient.HEADERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.StringValue;
import concord.testkit.Await;
import concord.web.CallServer;
import concord.web.TestService;
import concord.web.grpc.Received;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.grpc.reflection.v1.ServerReflectionRequest;
import io.grpc.reflection.v1.ServerReflectionResponse;
import io.grpc.stub.ServerCallStreamObserver;
import io.helidon.http.http2.Http2Exception;
import io.helidon.webserver.grpc.GrpcService;
import io.helidon.webserver.http2.Http2Config;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The defects of Helidon's own gRPC support. ADR 18 rests on these tests: when one fails after an
/// upgrade, Helidon has closed that gap, and a workaround can go.
@Timeout(60)
class HelidonGapsTest {

    /// How long a test listens for a status that does not come.
    private static final int SILENCE_MILLIS = 300;

    /// Helidon's default limit for a message.
    private static final int MESSAGE_MAX_BYTES = 2 << 20;

    private static void assertNoStatus(FrameClient client) throws IOException {
        client.patience(SILENCE_MILLIS);
        assertThrows(SocketTimeoutException.class, () -> client.next(HEADERS));
    }

    @Test
    void ignoresTheDeadline() throws Exception {
        var context = new CompletableFuture<Context>();
        try (var server =
                        new PlainHelidon(
                                TestService.one((_, _) -> context.complete(Context.current())));
                var client = new FrameClient(server.address())) {
            client.call(1, path(ONE), "grpc-timeout", "1m");
            client.data(1, framed("a"));
            assertNull(context.get().getDeadline());
            assertNoStatus(client);
        }
    }

    @Test
    void sendsNoStatusIfAMethodThrows() throws Exception {
        var called = new CompletableFuture<Boolean>();
        var service =
                TestService.one((_, _) -> {
                    called.complete(true);
                    throw Status.NOT_FOUND.asRuntimeException();
                });
        try (var server = new PlainHelidon(service);
                var client = new FrameClient(server.address())) {
            client.call(1, path(ONE));
            client.data(1, framed("a"));
            called.get();
            assertNoStatus(client);
        }
    }

    @Test
    void sendsNoStatusForAMalformedOrOversizedRequest() throws Exception {
        try (var server = new PlainHelidon(TestService.one(TestService::echo));
                var client = new FrameClient(server.address())) {
            client.call(1, path(ONE));
            client.data(1, framed("a"));
            client.body(1);

            client.call(3, path(ONE));
            client.data(3, FrameClient.framed(new byte[] {-1}));
            client.call(5, path(ONE));
            client.data(5, new byte[] {0, 1, 0, 0, 0}); // announces 16 MiB
            assertNoStatus(client);
        }
    }

    @Test
    void expandsACompressedRequestBeyondItsLimit() throws Exception {
        var compressed = new ByteArrayOutputStream();
        try (var gzip = new GZIPOutputStream(compressed)) {
            StringValue.of("a".repeat(2 * MESSAGE_MAX_BYTES)).writeTo(gzip);
        }
        byte[] message = FrameClient.framed(compressed.toByteArray());
        message[0] = 1;
        var length = new CompletableFuture<Integer>();
        var service = TestService.one((text, _) -> length.complete(text.getValue().length()));
        try (var server = new PlainHelidon(service);
                var client = new FrameClient(server.address())) {
            client.call(1, path(ONE), "grpc-encoding", "gzip");
            client.data(1, message);
            assertEquals(2 * MESSAGE_MAX_BYTES, length.get());
        }
    }

    @Test
    void queuesMessagesThatWereNotRequested() throws Exception {
        Received<StringValue, StringValue> requests = Received.all();
        var service =
                TestService.both(responses -> {
                    ((ServerCallStreamObserver<StringValue>) responses).disableAutoRequest();
                    return requests;
                });
        try (var server = new PlainHelidon(service);
                var client = new FrameClient(server.address())) {
            client.call(1, path(BOTH));
            byte[] message = framed("a".repeat(16_000));
            for (int i = 0; i < 1_000; i++) { // 16 MB, far beyond every window
                client.send(DATA, 0, 1, message);
            }
            client.data(1, message);
            assertTrue(requests.status().isOk(), "Helidon has read to the end");
            assertEquals(0, requests.waiting());
        }
    }

    @Test
    void doesNotNotifyACallOfALostConnection() throws Exception {
        var call = new CompletableFuture<ServerCallStreamObserver<StringValue>>();
        var service =
                TestService.many((_, responses) ->
                        call.complete((ServerCallStreamObserver<StringValue>) responses));
        try (var server = new PlainHelidon(service);
                var client = new FrameClient(server.address())) {
            client.call(1, path(MANY));
            client.data(1, framed("a"));
            call.get();
            client.finish();
            client.readToTheEnd();
            assertFalse(call.get().isCancelled());
        }
    }

    @Test
    void failsAStreamWhoseReaderPauses() throws Exception {
        var failure = new CompletableFuture<RuntimeException>();
        var service =
                TestService.many((_, responses) -> {
                    try {
                        responses.onNext(StringValue.of("a".repeat(100_000)));
                    } catch (RuntimeException e) {
                        failure.complete(e);
                    }
                });
        var impatient = Http2Config.builder().flowControlTimeout(Duration.ofMillis(50)).build();
        try (var server = new PlainHelidon(service, impatient);
                var client = new FrameClient(server.address())) {
            client.call(1, path(MANY));
            client.data(1, framed("a"));
            assertInstanceOf(Http2Exception.class, failure.get());
        }
    }

    @Test
    void keepsTheThreadOfACallThatIsAnsweredLater() throws Exception {
        var thread = new CompletableFuture<Thread>();
        var answer = new CompletableFuture<Runnable>();
        var service =
                TestService.one((request, response) -> {
                    thread.complete(Thread.currentThread());
                    answer.complete(() -> TestService.echo(request, response));
                });
        try (var server = new PlainHelidon(service);
                var client = new FrameClient(server.address())) {
            client.call(1, path(ONE));
            client.data(1, framed("a"));
            Thread stream = thread.get();
            Await.until("the method returns", () -> stream.getState() == Thread.State.WAITING);
            answer.get().run();
            client.body(1);
            assertFalse(stream.join(Duration.ofMillis(SILENCE_MILLIS)));
        }
    }

    @Test
    void reflectionMissesTheMessagesOfImportedFiles() throws Exception {
        // Its feature would also add the v1alpha service, whose classes are not linked.
        var constructor =
                Class.forName("io.helidon.webserver.grpc.GrpcReflectionService")
                        .getDeclaredConstructor(List.class);
        constructor.setAccessible(true);
        var described = PlainHelidon.routing(TestService.one(TestService::echo)).build();
        try (var server =
                new PlainHelidon((GrpcService) constructor.newInstance(List.of(described)))) {
            ManagedChannel channel = CallServer.builder(server.address()).usePlaintext().build();
            Received<ServerReflectionRequest, ServerReflectionResponse> received = Received.all();
            var requests = ServerReflectionGrpc.newStub(channel).serverReflectionInfo(received);
            var request = ServerReflectionRequest.newBuilder();
            requests.onNext(request.setFileContainingSymbol("test.Texts").build());
            assertTrue(received.next().hasFileDescriptorResponse());
            requests.onNext(request.setFileContainingSymbol("google.protobuf.StringValue").build());
            assertTrue(received.next().hasErrorResponse());
            channel.shutdownNow();
        }
    }
}
