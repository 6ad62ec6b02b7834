package concord.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Message;
import concord.core.ConcordException;
import concord.core.ErrorCode;
import concord.core.Settings;
import concord.etcd.pb.WatchResponse;
import concord.web.grpc.wire.Call;
import concord.web.grpc.wire.Refusal;
import concord.web.grpc.wire.RefusalException;
import concord.web.http.Answer;
import concord.web.http.Body;
import concord.web.http.Exchange;
import concord.web.http.Handler;
import concord.web.http.Route;
import concord.web.http.memory.MemoryBudget;
import io.grpc.MethodDescriptor.MethodType;
import io.helidon.http.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Serves every method as `POST /v3/…` with JSON bodies. A stream has one line for each message.
final class Gateway {

    private static final String TYPE = "application/json";
    private static final List<String> VERSIONS = List.of("/v3/", "/v3beta/", "/v3alpha/");

    /// Ends a lock or election call that waits in silence, since its client may be gone.
    private static final Duration WAIT_MAX = Duration.ofMinutes(10);

    private Gateway() {}

    static Stream<Route> routes(List<Rpc> rpcs, Settings settings) {
        // Leaves room for Base64 and field names.
        long bodyMaxBytes = 2 * settings.get(EtcdSettings.REQUEST_MAX_BYTES) + (64 << 10);
        return rpcs.stream().flatMap(rpc -> routes(rpc, it -> answer(rpc, it, bodyMaxBytes)));
    }

    private static Stream<Route> routes(Rpc rpc, Handler handler) {
        Stream<String> paths =
                rpc.path().startsWith("lease/")
                        ? Stream.of(rpc.path(), "kv/" + rpc.path())
                        : Stream.of(rpc.path());
        return paths.flatMap(path -> VERSIONS.stream().map(version -> version + path))
                .map(path -> Route.action(path, handler));
    }

    static Answer json(JsonNode body) {
        return Answer.text(TYPE, StandardCharsets.UTF_8.encode(body.toString()));
    }

    private static Answer answer(Rpc rpc, Exchange exchange, long bodyMaxBytes) {
        MethodType type = rpc.method().descriptor().getType();
        try {
            List<byte[]> requests = MessageJson.read(exchange.body(bodyMaxBytes), rpc.request());
            if (requests.size() > 1 && type.clientSendsOneMessage()) {
                throw new ConcordException.InvalidRequest("the body has more than one JSON object");
            }
            Call call =
                    Call.of(
                            exchange,
                            type.clientSendsOneMessage()
                                    ? Optional.of(WAIT_MAX)
                                    : Optional.empty());
            if (type != MethodType.UNARY) {
                return stream(call, Responses.start(rpc, call, requests));
            }
            List<Message> response = new ArrayList<>(1);
            rpc.method().run(call, requests, response::add);
            return single(response.getFirst());
        } catch (RefusalException | ConcordException e) {
            Refusal refusal = refusal(e);
            boolean mayWrite = type == MethodType.UNARY && !rpc.path().equals("kv/range");
            return json(type == MethodType.UNARY ? error(refusal) : streamError(refusal))
                    .withStatus(status(refusal, mayWrite));
        }
    }

    private static Answer single(Message message) {
        Body.Writer writer = out -> MessageJson.write(message, Optional.empty(), out);
        return message.getSerializedSize() > MemoryBudget.SMALL_BYTES
                ? Answer.streamedText(TYPE, writer)
                : Answer.text(TYPE, ByteBuffer.wrap(written(writer)));
    }

    private static byte[] written(Body.Writer writer) {
        var bytes = new ByteArrayOutputStream();
        try {
            writer.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
        return bytes.toByteArray();
    }

    /// Waits for the first message, because a failure before it has an HTTP status of its own.
    private static Answer stream(Call call, Responses responses) {
        Optional<Message> first = responses.next();
        if (first.isEmpty()) {
            return Answer.text(TYPE, ByteBuffer.allocate(0));
        }
        return Answer.live(
                TYPE,
                responses,
                new String(written(out -> line(first.get(), out)), StandardCharsets.UTF_8),
                out -> {
                    try {
                        for (Optional<Message> it = responses.next();
                                it.isPresent();
                                it = responses.next()) {
                            line(it.get(), call.counted(out));
                            out.flush();
                        }
                    } catch (RefusalException | ConcordException e) {
                        out.write(
                                (streamError(refusal(e)) + "\n").getBytes(StandardCharsets.UTF_8));
                    }
                });
    }

    private static void line(Message message, OutputStream out) throws IOException {
        // Some clients expect no progress reports, and look for events in them.
        boolean isProgress =
                message instanceof WatchResponse watch
                        && !watch.getCreated()
                        && !watch.getCanceled()
                        && watch.getEventsCount() == 0;
        out.write("{\"result\":".getBytes(StandardCharsets.UTF_8));
        MessageJson.write(message, isProgress ? Optional.of("events") : Optional.empty(), out);
        out.write("}\n".getBytes(StandardCharsets.UTF_8));
    }

    private static Refusal refusal(RuntimeException e) {
        return switch (e) {
            case RefusalException refused -> refused.refusal();
            case ConcordException failed when failed.code() != ErrorCode.INTERNAL ->
                    Refusal.of(failed);
            default -> throw e; // the listener logs it
        };
    }

    private static ObjectNode error(Refusal refusal) {
        return MessageJson.object()
                .put("error", refusal.message())
                .put("code", refusal.status().value())
                .put("message", refusal.message());
    }

    /// Has the fields of both versions of grpc-gateway that etcd is built with.
    private static ObjectNode streamError(Refusal refusal) {
        ObjectNode body = MessageJson.object();
        body.putObject("error")
                .put("code", refusal.status().value())
                .put("grpc_code", refusal.status().value())
                .put("http_code", status(refusal))
                .put("message", refusal.message())
                .put("http_status", Status.create(status(refusal)).reasonPhrase());
        return body;
    }

    /// HTTP clients repeat any request after a 503, so a write that may have taken effect gets 504.
    /// etcd's clients read the body, which stays etcd's.
    static int status(Refusal refusal, boolean mayWrite) {
        boolean mayHaveWritten =
                mayWrite
                        && !refusal.equals(EtcdError.NO_LEADER.exception().refusal())
                        && !"NOT_APPLIED".equals(refusal.trailers().get("concord-outcome"));
        return status(refusal) == 503 && mayHaveWritten ? 504 : status(refusal);
    }

    private static int status(Refusal refusal) {
        return switch (refusal.status()) {
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case CANCELLED -> 408;
            case RESOURCE_EXHAUSTED -> 429;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            case DEADLINE_EXCEEDED -> 504;
            default -> 500;
        };
    }
}
