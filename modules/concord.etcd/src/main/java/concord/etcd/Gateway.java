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
import concord.web.http.Exchange;
import concord.web.http.Handler;
import concord.web.http.Route;
import io.grpc.MethodDescriptor.MethodType;
import io.helidon.http.Status;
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
                return stream(Responses.start(rpc, call, requests));
            }
            List<Message> response = new ArrayList<>(1);
            rpc.method().run(call, requests, response::add);
            return json(MessageJson.write(response.getFirst()));
        } catch (RefusalException | ConcordException e) {
            Refusal refusal = refusal(e);
            return json(type == MethodType.UNARY ? error(refusal) : streamError(refusal))
                    .withStatus(status(refusal));
        }
    }

    /// Waits for the first message, because a failure before it has an HTTP status of its own.
    private static Answer stream(Responses responses) {
        Optional<Message> first = responses.next();
        if (first.isEmpty()) {
            return Answer.text(TYPE, ByteBuffer.allocate(0));
        }
        return Answer.live(
                TYPE,
                responses,
                line(first.get()),
                out -> {
                    try {
                        for (Optional<Message> it = responses.next();
                                it.isPresent();
                                it = responses.next()) {
                            out.write(line(it.get()).getBytes(StandardCharsets.UTF_8));
                            out.flush();
                        }
                    } catch (RefusalException | ConcordException e) {
                        out.write(
                                (streamError(refusal(e)) + "\n").getBytes(StandardCharsets.UTF_8));
                    }
                });
    }

    private static String line(Message message) {
        ObjectNode result = MessageJson.write(message);
        if (message instanceof WatchResponse watch && !watch.getCreated() && !watch.getCanceled()) {
            result.withArrayProperty("events"); // for clients that expect no progress reports
        }
        return "{\"result\":" + result + "}\n";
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

    private static ObjectNode streamError(Refusal refusal) {
        ObjectNode body = MessageJson.object();
        body.putObject("error")
                .put("grpc_code", refusal.status().value())
                .put("http_code", status(refusal))
                .put("message", refusal.message())
                .put("http_status", Status.create(status(refusal)).reasonPhrase());
        return body;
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
