package concord.web.grpc.wire;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import concord.core.ConcordException;
import concord.core.ErrorCode;
import concord.core.request.Receipt;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/// A gRPC method and its handler.
///
/// @param descriptor the method's name, type and message types
/// @param handler handles requests
/// @param stallLimit how long to wait for a stalled client
/// @param <Q> the request type
/// @param <R> the response type
public record Method<Q extends MessageLite, R extends MessageLite>(
        MethodDescriptor<Q, R> descriptor, Logic<Q, R> handler, StallLimit stallLimit) {

    /// The ways to implement a method.
    ///
    /// @param <Q> the request type
    /// @param <R> the response type
    public sealed interface Logic<Q, R> permits Duplex, Handler, HelidonService {}

    /// Serves a call whose two directions are independent. Runs once, on a thread of its own.
    ///
    /// @param <Q> the request type
    /// @param <R> the response type
    @FunctionalInterface
    public non-sealed interface Duplex<Q, R> extends Logic<Q, R> {
        /// Serves the call. It may fail at any time, but returns only after the last request.
        void serve(Call call, Inbox<Q> requests, Consumer<R> answers);
    }

    /// Handles requests. Runs on the call's own thread and may block.
    ///
    /// @param <Q> the request type
    /// @param <R> the response type
    @FunctionalInterface
    public non-sealed interface Handler<Q, R> extends Logic<Q, R> {

        /// Handles one request. Streamed requests are handled sequentially, and the call ends after
        /// the last.
        ///
        /// @param answers sends a response, blocking on flow control
        void answer(Call call, Q request, Consumer<R> answers);
    }

    /// How long to wait for a client that does not read.
    public enum StallLimit {
        /// One minute: the handler holds shared resources, or the client keeps sending and would
        /// block its connection.
        A_MINUTE,
        /// No limit: the handler holds no shared resources.
        ENDLESS
    }

    /// A method with one response for each request.
    public static <Q extends MessageLite, R extends MessageLite> Method<Q, R> single(
            MethodDescriptor<Q, R> descriptor, BiFunction<Call, Q, R> handler) {
        return streamed(
                descriptor,
                StallLimit.A_MINUTE,
                (call, request, answers) -> answers.accept(handler.apply(call, request)));
    }

    /// A method with a stream of responses.
    public static <Q extends MessageLite, R extends MessageLite> Method<Q, R> streamed(
            MethodDescriptor<Q, R> descriptor, StallLimit stallLimit, Handler<Q, R> handler) {
        return new Method<>(descriptor, handler, stallLimit);
    }

    private static Message prototype(MethodDescriptor<?, ?> descriptor) {
        var requests = (MethodDescriptor.PrototypeMarshaller<?>) descriptor.getRequestMarshaller();
        if (!(requests.getMessagePrototype() instanceof Message prototype)) {
            throw new IllegalArgumentException(descriptor + " does not use protobuf messages");
        }
        return prototype;
    }

    boolean clientStreams() {
        return !descriptor.getType().clientSendsOneMessage();
    }

    boolean serverStreams() {
        return !descriptor.getType().serverSendsOneMessage();
    }

    boolean isDuplex() {
        return handler instanceof Duplex;
    }

    /// Serves a call whose requests have all arrived.
    public void run(Call call, List<byte[]> requests, Consumer<R> answers) {
        if (isDuplex()) {
            try (Inbox<Q> inbox = inbox(call)) {
                requests.forEach(inbox::add);
                inbox.finish();
                serve(call, inbox, answers);
            }
        } else {
            requests.forEach(request -> run(call, request, answers));
        }
    }

    /// Parses and handles one request of a method that is not duplex.
    void run(Call call, byte[] request, Consumer<R> answers) {
        try {
            ((Handler<Q, R>) handler).answer(call, parse(request), answers);
        } catch (ConcordException e) {
            Receipt receipt = call.receipt();
            throw receipt == null ? Refusal.toThrow(e) : Refusal.toThrow(e, receipt);
        }
    }

    Inbox<Q> inbox(Call call) {
        return new Inbox<>(call, this::parse);
    }

    void serve(Call call, Inbox<Q> inbox, Consumer<R> answers) {
        call.whenEnded(inbox::signal);
        ((Duplex<Q, R>) handler).serve(call, inbox, answers);
    }

    @SuppressWarnings("unchecked") // the prototype of Q has a parser of Q
    Q parse(byte[] request) {
        return (Q) parse(descriptor, request);
    }

    /// Drops unknown fields, which would take fifty times their size.
    static Message parse(MethodDescriptor<?, ?> descriptor, byte[] request) {
        Message prototype = prototype(descriptor);
        try {
            MessageParts.check(request, prototype);
            return DiscardUnknownFieldsParser.wrap(prototype.getParserForType()).parseFrom(request);
        } catch (IOException e) {
            throw Refusal.of(
                            ErrorCode.INVALID_REQUEST,
                            "malformed request message for "
                                    + descriptor.getFullMethodName()
                                    + ": "
                                    + e.getMessage())
                    .exception();
        }
    }
}
