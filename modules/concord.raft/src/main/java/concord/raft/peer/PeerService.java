package concord.raft.peer;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/// The server side of each [PeerCall].
public final class PeerService {

    /// Handles requests from other members.
    public interface Handler {

        /// Handles a call without blocking. A failure is returned to the caller with its message.
        CompletionStage<byte[]> answer(PeerCall call, Request request);

        /// Accepts a forwarded entry. Called in the sender's order.
        ///
        /// @param broken called if the entry failed or its outcome is unknown
        void propose(Request entry, Consumer<Throwable> broken);

        /// Whether the next message of this call can be handled without waiting for anything.
        default boolean isQuick(PeerCall call) {
            return false;
        }
    }

    private final Handler handler;

    /// Creates a service that delegates to the handler.
    public PeerService(Handler handler) {
        this.handler = handler;
    }

    /// The gRPC service definition.
    public ServerServiceDefinition definition() {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(PeerCall.SERVICE);
        for (PeerCall call : PeerCall.values()) {
            service.addMethod(
                    call.method(),
                    switch (call) {
                        case PROPOSE -> ServerCalls.asyncBidiStreamingCall(Entries::new);
                        case QUESTIONS ->
                                ServerCalls.asyncBidiStreamingCall(
                                        back -> new MultiplexedServer(handler, back));
                        default ->
                                ServerCalls.asyncUnaryCall(
                                        (request, observer) -> answer(call, request, observer));
                    });
        }
        return service.build();
    }

    /// Tells for each message of a method whether the [NetworkLoop] may handle it.
    public BooleanSupplier isQuick(MethodDescriptor<?, ?> method) {
        for (PeerCall call : PeerCall.values()) {
            if (call.method().getFullMethodName().equals(method.getFullMethodName())) {
                return () -> handler.isQuick(call);
            }
        }
        return () -> false;
    }

    private void answer(PeerCall call, byte[] request, StreamObserver<byte[]> observer) {
        try {
            handler.answer(call, Request.read(request))
                    .whenComplete((answer, failure) -> {
                        if (failure == null) {
                            observer.onNext(answer);
                            observer.onCompleted();
                        } else {
                            observer.onError(refusal(failure));
                        }
                    });
        } catch (RuntimeException e) {
            observer.onError(refusal(e));
        }
    }

    private static Throwable refusal(Throwable failure) {
        return Status.UNAVAILABLE.withDescription(reason(failure)).asRuntimeException();
    }

    /// The message of a failure, without the wrapper that a future adds.
    public static String reason(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        return String.valueOf(cause.getMessage());
    }

    /// One member's entry stream. The first failure closes it, and the sender resends all
    /// unconfirmed entries.
    private final class Entries implements StreamObserver<byte[]> {
        private final StreamObserver<byte[]> back;
        private boolean ended;

        Entries(StreamObserver<byte[]> back) {
            this.back = back;
        }

        @Override
        public void onNext(byte[] entry) {
            if (hasEnded()) {
                return; // entries after a rejected one are resent with it
            }
            try {
                handler.propose(Request.read(entry), this::end);
            } catch (RuntimeException e) {
                end(e);
            }
        }

        private synchronized boolean hasEnded() {
            return ended;
        }

        private synchronized void end(@Nullable Throwable failure) {
            if (!ended) {
                ended = true;
                if (failure == null) {
                    back.onCompleted();
                } else {
                    RefusedEntry.in(failure).ifPresent(entry -> back.onNext(entry.encoded()));
                    back.onError(refusal(failure));
                }
            }
        }

        @Override
        public void onError(Throwable failure) {
            end(failure);
        }

        @Override
        public void onCompleted() {
            end(null);
        }
    }
}
