package concord.system.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import concord.core.Concord;
import concord.core.Key;
import concord.core.Store;
import concord.core.Value;
import concord.core.recipe.Lock;
import concord.proto.v1.AcquireRequest;
import concord.proto.v1.AcquireResponse;
import concord.proto.v1.HoldsRequest;
import concord.proto.v1.LocksGrpc;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.MethodDescriptor;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/// The ways to take a lock. Each waits for as long as its TTL.
enum LockProtocol {
    JAVA {
        @Override
        Grant acquire(Member at, String name, Duration ttl) throws IOException {
            return ofRecipe(at.concord.store(), name, ttl);
        }
    },
    /// Through an application's own implementation of `Store`.
    WRAPPED {
        @Override
        Grant acquire(Member at, String name, Duration ttl) throws IOException {
            InvocationHandler forwards =
                    (_, method, arguments) -> {
                        try {
                            return method.invoke(at.concord.store(), arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getTargetException();
                        }
                    };
            Object wrapper =
                    Proxy.newProxyInstance(
                            Store.class.getClassLoader(), new Class<?>[] {Store.class}, forwards);
            return ofRecipe((Store) wrapper, name, ttl);
        }
    },
    HTTP {
        @Override
        Grant acquire(Member at, String name, Duration ttl)
                throws IOException, InterruptedException {
            long sent = System.nanoTime();
            JsonNode grant =
                    at.post(
                            "/locks/" + name,
                            "{\"ttl\": %d, \"wait\": %<d}".formatted(ttl.toSeconds()),
                            ttl);
            return new Grant(
                    grant.path("token").asLong(),
                    until(sent, grant.path("valid_for_ms").asLong()),
                    () ->
                            at.post(
                                    "/holds/release",
                                    "{\"holds\": [" + grant.path("hold") + "]}",
                                    ttl));
        }
    },
    GRPC {
        @Override
        Grant acquire(Member at, String name, Duration ttl) {
            long sent = System.nanoTime();
            var locks = LocksGrpc.newBlockingStub(at.grpc).withDeadlineAfter(ttl.plusSeconds(7));
            AcquireResponse grant =
                    locks.acquire(
                            AcquireRequest.newBuilder()
                                    .setLock(name)
                                    .setTtlMillis(ttl.toMillis())
                                    .setWaitMillis(ttl.toMillis())
                                    .build());
            HoldsRequest hold = HoldsRequest.newBuilder().addHolds(grant.getHold()).build();
            return new Grant(
                    grant.getToken(),
                    until(sent, grant.getValidForMillis()),
                    () -> {
                        var _ = locks.release(hold);
                    });
        }
    },
    ETCD {
        @Override
        Grant acquire(Member at, String name, Duration ttl) throws IOException {
            long sent = System.nanoTime();
            Store store = at.concord.store();
            long lease = store.leases().grant(ttl).id();
            Field queue =
                    Field.newBuilder()
                            .addLengthDelimited(ByteString.copyFromUtf8("locks/" + name))
                            .build();
            UnknownFieldSet request =
                    UnknownFieldSet.newBuilder()
                            .addField(1, queue)
                            .addField(2, Field.newBuilder().addVarint(lease).build())
                            .build();
            Field key = at.callEtcd("Lock", request, ttl).getField(2);
            long token =
                    store.get(Key.of(key.getLengthDelimitedList().getFirst().toByteArray()))
                            .orElseThrow(() -> new IOException("expired"))
                            .createRevision();
            return new Grant(
                    token,
                    until(sent, ttl.toMillis() * 99 / 100),
                    () ->
                            at.callEtcd(
                                    "Unlock",
                                    UnknownFieldSet.newBuilder().addField(1, key).build(),
                                    ttl));
        }
    };

    /// @throws IOException if it gets no lock, unless the protocol has an exception of its own
    abstract Grant acquire(Member at, String name, Duration ttl)
            throws IOException, InterruptedException;

    record Grant(long token, BooleanSupplier isValid, AutoCloseable release) {}

    private static Grant ofRecipe(Store store, String name, Duration ttl) throws IOException {
        Lock.Held held =
                new Lock(store, name, ttl)
                        .acquire(ttl)
                        .orElseThrow(() -> new IOException("not granted"));
        return new Grant(held.token(), held::isHeld, held);
    }

    private static BooleanSupplier until(long sentNanos, long millis) {
        return () -> System.nanoTime() - sentNanos < millis * 1_000_000;
    }

    /// A member that serves all protocols, and the connections to it.
    record Member(
            Concord concord, URI api, HttpClient http, ManagedChannel grpc, ManagedChannel etcd) {

        static Member serving(Concord concord) {
            List<URI> addresses = concord.serve().stream().map(URI::create).toList();
            URI api = addresses.getFirst();
            return new Member(
                    concord,
                    api,
                    HttpClient.newHttpClient(),
                    channel(api),
                    channel(addresses.getLast()));
        }

        private static ManagedChannel channel(URI to) {
            return ManagedChannelBuilder.forAddress(to.getHost(), to.getPort())
                    .usePlaintext()
                    .build();
        }

        JsonNode post(String path, String body, Duration wait)
                throws IOException, InterruptedException {
            HttpRequest request =
                    HttpRequest.newBuilder(api.resolve("/api/v1" + path))
                            .header("Content-Type", "application/json")
                            .timeout(wait.plusSeconds(7))
                            .POST(BodyPublishers.ofString(body))
                            .build();
            var response = http.send(request, BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                throw new IOException(response.body());
            }
            return Value.json(response.body()).json().path("data");
        }

        UnknownFieldSet callEtcd(String name, UnknownFieldSet request, Duration timeout) {
            var any = ProtoUtils.marshaller(Empty.getDefaultInstance());
            MethodDescriptor<Empty, Empty> method =
                    MethodDescriptor.newBuilder(any, any)
                            .setType(MethodDescriptor.MethodType.UNARY)
                            .setFullMethodName("v3lockpb.Lock/" + name)
                            .build();
            return ClientCalls.blockingUnaryCall(
                            etcd,
                            method,
                            CallOptions.DEFAULT.withDeadlineAfter(timeout),
                            Empty.newBuilder().setUnknownFields(request).build())
                    .getUnknownFields();
        }

        void close() {
            http.shutdownNow();
            grpc.shutdownNow();
            etcd.shutdownNow();
        }
    }
}
