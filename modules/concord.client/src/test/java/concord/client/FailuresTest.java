package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import concord.checks.Served;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.ErrorCode;
import concord.core.Store;
import concord.core.Value;
import concord.core.WriteOutcome;
import concord.proto.v1.BackupGrpc;
import concord.proto.v1.ClusterGrpc;
import concord.proto.v1.CreateBackupRequest;
import concord.proto.v1.CreateBackupResponse;
import concord.proto.v1.Entry;
import concord.proto.v1.GetRequest;
import concord.proto.v1.GetResponse;
import concord.proto.v1.KvGrpc;
import concord.proto.v1.LeaseGrpc;
import concord.proto.v1.OpenSessionRequest;
import concord.proto.v1.OpenSessionResponse;
import concord.proto.v1.PipelineRequest;
import concord.proto.v1.PipelineResponse;
import concord.proto.v1.RestoreBackupRequest;
import concord.proto.v1.RestoreBackupResponse;
import concord.proto.v1.RevokeRequest;
import concord.proto.v1.RevokeResponse;
import concord.proto.v1.SessionGrpc;
import concord.proto.v1.StatusRequest;
import concord.proto.v1.StatusResponse;
import concord.proto.v1.TxnRequest;
import concord.proto.v1.TxnResponse;
import concord.testkit.FreePorts;
import io.grpc.BindableService;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;

/// Server errors and unreachable servers.
@Timeout(300)
@ExtendWith(Clients.Loaded.class)
class FailuresTest {

    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private static final Entry ENTRY =
            Entry.newBuilder()
                    .setKey(ByteString.copyFromUtf8("key"))
                    .setValue(concord.proto.v1.Value.newBuilder().setJson("1"))
                    .build();

    private static <E extends ConcordException> E fails(
            Class<E> type, String message, Executable call) {
        E failure = assertThrows(type, call);
        assertTrue(String.valueOf(failure.getMessage()).contains(message), failure::toString);
        return failure;
    }

    /// Every error code maps to the exception that an embedded store throws.
    @Test
    void eachCodeHasItsException() {
        Map<ErrorCode, Class<?>> classes =
                Map.ofEntries(
                        Map.entry(ErrorCode.INVALID_KEY, ConcordException.InvalidKey.class),
                        Map.entry(ErrorCode.INVALID_REQUEST, ConcordException.InvalidRequest.class),
                        Map.entry(ErrorCode.UNAUTHORIZED, ConcordException.Unauthorized.class),
                        Map.entry(ErrorCode.FORBIDDEN, ConcordException.Forbidden.class),
                        Map.entry(ErrorCode.NOT_FOUND, ConcordException.NotFound.class),
                        Map.entry(
                                ErrorCode.CONDITION_FAILED, ConcordException.ConditionFailed.class),
                        Map.entry(ErrorCode.COMPACTED, ConcordException.Compacted.class),
                        Map.entry(ErrorCode.BATCH_TOO_LARGE, ConcordException.BatchTooLarge.class),
                        Map.entry(ErrorCode.VALUE_TOO_LARGE, ConcordException.ValueTooLarge.class),
                        Map.entry(ErrorCode.OVERLOADED, ConcordException.Overloaded.class),
                        Map.entry(
                                ErrorCode.CLUSTER_UNAVAILABLE, ConcordException.Unavailable.class),
                        Map.entry(ErrorCode.TIMEOUT, ConcordException.Timeout.class),
                        Map.entry(ErrorCode.INTERNAL, ConcordException.Internal.class));
        for (ErrorCode code : ErrorCode.values()) {
            Metadata trailers = new Metadata();
            trailers.put(
                    Metadata.Key.of("concord-code", Metadata.ASCII_STRING_MARSHALLER), code.name());
            trailers.put(
                    Metadata.Key.of("concord-oldest-revision", Metadata.ASCII_STRING_MARSHALLER),
                    "7");
            ConcordException failure =
                    Failures.of(Status.ABORTED.withDescription("as it was said"), trailers);
            assertEquals(code, failure.code());
            assertEquals(classes.get(code), failure.getClass());
            assertEquals("as it was said", failure.getMessage());
            if (failure instanceof ConcordException.Compacted compacted) {
                assertEquals(7, compacted.oldestRevision());
            }
        }
    }

    @Test
    void aTokenIsSentAndItsRefusalReported() throws Exception {
        BlockingQueue<String> shown = new LinkedBlockingQueue<>();
        ServerInterceptor refusing =
                new ServerInterceptor() {
                    @Override
                    public <Q, R> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                        shown.add(String.valueOf(headers.get(AUTHORIZATION)));
                        call.close(
                                Status.UNAUTHENTICATED.withDescription("no such token"),
                                new Metadata());
                        return new ServerCall.Listener<>() {};
                    }
                };
        Server server = server(List.of(new KvGrpc.KvImplBase() {}), refusing);
        try (Client client =
                Clients.patient("http://127.0.0.1:" + server.getPort())
                        .token("ccd_abc")
                        .connect()) {
            fails(
                    ConcordException.Unauthorized.class,
                    "no such token",
                    () -> client.store().get("key"));
            assertEquals("Bearer ccd_abc", shown.take());
            assertTrue(shown.isEmpty());
        } finally {
            server.shutdownNow();
        }
    }

    private static Server server(BindableService... services) throws Exception {
        return server(List.of(services));
    }

    private static Server server(List<BindableService> services, ServerInterceptor... interceptors)
            throws Exception {
        var builder =
                NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        // Opens every session, unless one of the given services replaces it.
        builder.addService(
                new SessionGrpc.SessionImplBase() {
                    @Override
                    public void open(
                            OpenSessionRequest request,
                            StreamObserver<OpenSessionResponse> answer) {
                        answer.onNext(OpenSessionResponse.newBuilder().setId(7).build());
                        answer.onCompleted();
                    }
                });
        services.forEach(builder::addService);
        List.of(interceptors).forEach(builder::intercept);
        return builder.build().start();
    }

    @Test
    @Tag("long")
    void aServerThatNeverAnswersGivesWayToTheNext() throws Exception {
        Server deaf =
                server(
                        new KvGrpc.KvImplBase() {
                            @Override
                            public void get(
                                    GetRequest request, StreamObserver<GetResponse> answer) {}
                        });
        Server other =
                server(
                        new KvGrpc.KvImplBase() {
                            @Override
                            public void get(
                                    GetRequest request, StreamObserver<GetResponse> answer) {
                                answer.onNext(GetResponse.newBuilder().setEntry(ENTRY).build());
                                answer.onCompleted();
                            }
                        });
        String addresses =
                "http://127.0.0.1:" + deaf.getPort() + ",http://127.0.0.1:" + other.getPort();
        try (Client client = Client.connect(addresses)) {
            Store store = client.store().timeout(Duration.ofSeconds(6));
            assertEquals(Value.of(1), store.get("key").orElseThrow().value());
        }
        try (Client client = Client.connect("http://127.0.0.1:" + deaf.getPort())) {
            Store store = client.store().timeout(Duration.ofSeconds(2));
            fails(ConcordException.Timeout.class, "no answer within", () -> store.get("key"));
        } finally {
            deaf.shutdownNow();
            other.shutdownNow();
        }
    }

    @Test
    @Tag("long")
    void aSlowCallIsNotRestartedWhenAnotherTimesOut() throws Exception {
        BlockingQueue<StreamObserver<GetResponse>> asked = new LinkedBlockingQueue<>();
        Server slow =
                server(
                        new KvGrpc.KvImplBase() {
                            @Override
                            public void get(
                                    GetRequest request, StreamObserver<GetResponse> answer) {
                                asked.add(answer);
                            }

                            @Override
                            public void txn(
                                    TxnRequest request, StreamObserver<TxnResponse> answer) {}
                        });
        try (Client client = Clients.patient("http://127.0.0.1:" + slow.getPort()).connect()) {
            assertThrows(ConcordException.InvalidRequest.class, client::status); // connects
            var reading = client.store().timeout(Duration.ofMinutes(1)).async().get("key");
            StreamObserver<GetResponse> first = asked.take();
            Store hurried = client.store().timeout(Duration.ofMillis(2200));
            assertThrows(ConcordException.Timeout.class, () -> hurried.put("key", Value.of(1)));

            assertNull(asked.poll(1500, TimeUnit.MILLISECONDS));
            first.onNext(GetResponse.newBuilder().setEntry(ENTRY).build());
            first.onCompleted();
            assertTrue(reading.join().isPresent());
        } finally {
            slow.shutdownNow();
        }
    }

    /// Nothing is sent before a connection is ready, so even a non-idempotent call can fail over.
    @Test
    @Tag("long")
    void aServerThatNeverConnectsGivesWayToTheNext() throws Exception {
        Server other =
                server(
                        new LeaseGrpc.LeaseImplBase() {
                            @Override
                            public void revoke(
                                    RevokeRequest request, StreamObserver<RevokeResponse> answer) {
                                answer.onNext(RevokeResponse.getDefaultInstance());
                                answer.onCompleted();
                            }
                        });
        // The kernel accepts connections, but nothing responds.
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Client client =
                        Client.builder(
                                        "http://127.0.0.1:"
                                                + silent.getLocalPort()
                                                + ",http://127.0.0.1:"
                                                + other.getPort())
                                .timeout(Duration.ofSeconds(10))
                                .connect()) {
            client.store().leases().revoke(1);
        } finally {
            other.shutdownNow();
        }
    }

    @Test
    void aClientNeverWritesWithoutASession() throws Exception {
        AtomicInteger opened = new AtomicInteger();
        AtomicInteger written = new AtomicInteger();
        Server rerouted =
                server(
                        new SessionGrpc.SessionImplBase() {
                            @Override
                            public void open(
                                    OpenSessionRequest request,
                                    StreamObserver<OpenSessionResponse> answer) {
                                if (opened.incrementAndGet() > 1) {
                                    super.open(request, answer);
                                } else {
                                    answer.onNext(
                                            OpenSessionResponse.newBuilder().setId(7).build());
                                    answer.onCompleted();
                                }
                            }
                        },
                        new KvGrpc.KvImplBase() {
                            @Override
                            public void txn(
                                    TxnRequest request, StreamObserver<TxnResponse> answer) {
                                written.incrementAndGet();
                                Metadata evicted = new Metadata();
                                evicted.put(
                                        Metadata.Key.of(
                                                "concord-session",
                                                Metadata.ASCII_STRING_MARSHALLER),
                                        "unknown");
                                answer.onError(Status.UNAVAILABLE.asRuntimeException(evicted));
                            }
                        });
        try (Client client = Client.connect("http://127.0.0.1:" + rerouted.getPort())) {
            Store store = client.store().timeout(Duration.ofSeconds(30));

            var failure =
                    fails(
                            ConcordException.Unavailable.class,
                            "proxies pass",
                            () -> store.put("key", Value.of(1)));

            assertEquals(WriteOutcome.NOT_APPLIED, failure.outcome());
            assertEquals(1, written.get());
        } finally {
            rerouted.shutdownNow();
        }
    }

    /// One more attempt would be one more backup.
    @Test
    void aBackupIsNotMadeAgainWhenItsAnswerIsLost() throws Exception {
        AtomicInteger made = new AtomicInteger();
        Server losing =
                server(
                        new BackupGrpc.BackupImplBase() {
                            @Override
                            public void create(
                                    CreateBackupRequest request,
                                    StreamObserver<CreateBackupResponse> answer) {
                                made.incrementAndGet();
                                answer.onError(Status.UNAVAILABLE.asRuntimeException());
                            }
                        });
        try (Client client = Clients.patient("http://127.0.0.1:" + losing.getPort()).connect()) {
            fails(
                    ConcordException.Unavailable.class,
                    "may or may not",
                    () -> client.backups().create());
            fails(
                    ConcordException.Unavailable.class,
                    "may or may not",
                    () -> client.backups().download());
            assertEquals(2, made.get());
        } finally {
            losing.shutdownNow();
        }
    }

    /// HAProxy resets a stream in this way after the member has died, perhaps just after the write.
    @Test
    void aRefusedStreamMayHaveTakenEffect() {
        Status reset =
                Status.UNAVAILABLE.withDescription(
                        "RST_STREAM closed stream. HTTP/2 error code: REFUSED_STREAM");

        assertTrue(
                Faults.of(
                                reset.asRuntimeException(),
                                new Traffic(new AtomicLong(), System::nanoTime),
                                false)
                        .mayTakeEffect());
    }

    @Test
    @Tag("long")
    void aServerWithoutTlsIsReportedAsSuch() {
        try (Concord member = Concord.inMemory();
                Served served = Served.over(member);
                Client client = Client.connect(served.address().replace("http://", "https://"))) {
            fails(
                    ConcordException.Unavailable.class,
                    "does not use TLS; use http://",
                    () -> client.store().get("a"));
        }
    }

    @Test
    @Tag("long")
    void withoutAnyServerNothingWasWritten() {
        String nowhere = "http://127.0.0.1:" + FreePorts.find(1).getFirst();
        try (Client client = Client.builder(nowhere).timeout(Duration.ofSeconds(2)).connect()) {
            Store store = client.store();
            fails(
                    ConcordException.Unavailable.class,
                    "nothing was written",
                    () -> store.put("key", Value.of(1)));
            fails(
                    ConcordException.Unavailable.class,
                    "nothing was written",
                    () -> store.leases().grant(Duration.ofSeconds(1)));
            var failure =
                    fails(ConcordException.Unavailable.class, nowhere, () -> store.get("key"));
            assertInstanceOf(ConnectException.class, failure.getCause());
        }
    }

    @Test
    void theTrailerSeparatesAServersReasonFromTheOutcomeOfItsAttempt() {
        Status status = Status.UNAVAILABLE.withDescription("né leader -- in new words, no effect");

        assertEquals("né leader", Failures.reason(status, reasonBytes("10")));
        assertEquals(status.getDescription(), Failures.reason(status, reasonBytes("999")));
        assertEquals(status.getDescription(), Failures.reason(status, reasonBytes("x")));
    }

    private static Metadata reasonBytes(String value) {
        Metadata trailers = new Metadata();
        trailers.put(
                Metadata.Key.of("concord-reason-bytes", Metadata.ASCII_STRING_MARSHALLER), value);
        return trailers;
    }

    @Test
    void aClosedClientSaysSo() {
        Client client = Client.connect("http://127.0.0.1:1");
        Store store = client.store();
        client.close();
        fails(ConcordException.Unavailable.class, "the client is closed", () -> store.get("key"));
        assertThrows(CompletionException.class, () -> store.async().get("key").join());
    }

    @Test
    @Tag("long")
    void aClosedClientReportsTheKnownOutcomeOfAWrite() throws Exception {
        CountDownLatch asked = new CountDownLatch(1);
        Server deaf =
                server(
                        new SessionGrpc.SessionImplBase() {
                            @Override
                            public void open(
                                    OpenSessionRequest request,
                                    StreamObserver<OpenSessionResponse> answer) {
                                answer.onNext(OpenSessionResponse.newBuilder().setId(7).build());
                                answer.onCompleted();
                            }

                            @Override
                            public void pipeline(
                                    PipelineRequest request,
                                    StreamObserver<PipelineResponse> answer) {
                                asked.countDown();
                            }
                        });
        try {
            Client client =
                    Client.builder("http://127.0.0.1:" + deaf.getPort())
                            .timeout(Duration.ofMinutes(1))
                            .connect();
            var writing = client.store().async().put("key", Value.of(1));
            asked.await();
            client.close();
            Throwable failure = assertThrows(CompletionException.class, writing::join).getCause();
            assertInstanceOf(ConcordException.Unavailable.class, failure);
            String message = String.valueOf(failure.getMessage());
            assertTrue(
                    message.startsWith("the client is closed; the write may or may not"), message);
        } finally {
            deaf.shutdownNow();
        }
    }

    @Test
    void aRestoreWhoseAnswerIsLostReportsAnUnknownOutcome() throws Exception {
        Server losing =
                server(
                        new ClusterGrpc.ClusterImplBase() {
                            @Override
                            public void status(
                                    StatusRequest request, StreamObserver<StatusResponse> answer) {
                                answer.onNext(StatusResponse.getDefaultInstance());
                                answer.onCompleted();
                            }
                        },
                        new BackupGrpc.BackupImplBase() {
                            @Override
                            public StreamObserver<RestoreBackupRequest> restore(
                                    StreamObserver<RestoreBackupResponse> answer) {
                                return new StreamObserver<>() {
                                    @Override
                                    public void onNext(RestoreBackupRequest request) {}

                                    @Override
                                    public void onError(Throwable failure) {}

                                    @Override
                                    public void onCompleted() {
                                        answer.onError(Status.UNAVAILABLE.asRuntimeException());
                                    }
                                };
                            }
                        });
        try (Client client = Clients.patient("http://127.0.0.1:" + losing.getPort()).connect()) {
            fails(
                    ConcordException.Unavailable.class,
                    "may or may not take effect",
                    () -> client.backups().restore("any"));
        } finally {
            losing.shutdownNow();
        }
    }

    @Test
    void invalidArgumentsAreRefusedAtOnce() {
        for (String wrong :
                new String[] {
                    "", "h1:4000", "ftp://h1", "http://", "http://h1/api", "http://h 1"
                }) {
            var failure =
                    assertThrows(
                            ConcordException.InvalidRequest.class, () -> Client.connect(wrong));
            assertTrue(String.valueOf(failure.getMessage()).contains("http://"), wrong);
        }
        var builder = Client.builder("http://h1");
        fails(ConcordException.InvalidRequest.class, "token", () -> builder.token("a b"));
        fails(
                ConcordException.InvalidRequest.class,
                "https://",
                () -> builder.authority(Path.of("ca.pem")).connect());
        fails(
                ConcordException.OpenFailed.class,
                "missing.pem",
                () -> Client.builder("https://h1").authority(Path.of("missing.pem")).connect());
        assertInstanceOf(
                ConcordException.InvalidRequest.class,
                assertThrows(
                        ConcordException.class,
                        () -> Client.builder("http://h1").timeout(Duration.ZERO)));
    }
}
