package concord.web.grpc.wire;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.helidon.common.buffers.BufferData;
import io.helidon.grpc.core.GrpcHeadersUtil;
import io.helidon.http.Headers;
import io.helidon.http.WritableHeaders;
import io.helidon.http.http2.FlowControl;
import io.helidon.http.http2.Http2Flag.HeaderFlags;
import io.helidon.http.http2.Http2FrameData;
import io.helidon.http.http2.Http2Headers;
import io.helidon.http.http2.Http2StreamWriter;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/// Takes the frames of Helidon's gRPC handler, and passes on their messages and their status. The
/// response headers are left to [Outgoing]; a service cannot add any.
///
/// @param messages receives each message with its prefix
/// @param end receives the status, which may be `OK`
record HelidonOutput(Consumer<BufferData> messages, Consumer<Refusal> end)
        implements Http2StreamWriter {

    /// Clients fail the call if a header block exceeds 8 KiB, and the message may take 2.
    private static final int TRAILERS_MAX_BYTES = 4 << 10;

    /// The overhead of a field in that count (RFC 9113 §6.5.2).
    private static final int FIELD_BYTES = 32;

    private static final Set<String> RESERVED =
            Set.of(":status", "content-type", "grpc-status", "grpc-message");

    @Override
    public void write(Http2FrameData frame) {
        messages.accept(frame.data());
    }

    @Override
    public void writeData(Http2FrameData frame, FlowControl.Outbound window) {
        write(frame);
    }

    @Override
    public int writeHeaders(
            Http2Headers headers, int stream, HeaderFlags flags, FlowControl.Outbound window) {
        if (flags.endOfStream()) {
            Map<String, String> fields = fields(headers.httpHeaders());
            int code = Integer.parseInt(fields.getOrDefault("grpc-status", ""));
            end.accept(
                    status(
                            Status.fromCodeValue(code).withDescription(fields.get("grpc-message")),
                            fields));
        }
        return 0;
    }

    @Override
    public int writeHeaders(
            Http2Headers headers,
            int stream,
            HeaderFlags flags,
            Http2FrameData frame,
            FlowControl.Outbound window) {
        write(frame);
        return writeHeaders(headers, stream, flags, window);
    }

    /// Converts the status that a service has thrown.
    static Refusal status(StatusRuntimeException thrown) {
        WritableHeaders<?> trailers = WritableHeaders.create();
        if (thrown.getTrailers() != null) {
            GrpcHeadersUtil.updateHeaders(trailers, thrown.getTrailers());
        }
        return status(thrown.getStatus(), fields(trailers));
    }

    private static Map<String, String> fields(Headers headers) {
        Map<String, String> fields = new HashMap<>();
        headers.forEach(it -> fields.put(it.headerName().lowerCase(), it.values()));
        return fields;
    }

    private static Refusal status(Status status, Map<String, String> trailers) {
        trailers.keySet().removeAll(RESERVED);
        long bytes =
                trailers.entrySet().stream()
                        .mapToLong(
                                it -> FIELD_BYTES + it.getKey().length() + it.getValue().length())
                        .sum();
        String message = Objects.requireNonNullElse(status.getDescription(), "");
        if (bytes > TRAILERS_MAX_BYTES) {
            return Refusal.of(
                    status.getCode(),
                    "(trailers of over " + TRAILERS_MAX_BYTES + " bytes were dropped) " + message);
        }
        return new Refusal(status.getCode(), message, trailers);
    }
}
