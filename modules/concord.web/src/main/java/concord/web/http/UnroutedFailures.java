package concord.web.http;

import concord.core.ConcordException;
import io.helidon.http.DirectHandler;
import io.helidon.http.ServerResponseHeaders;
import io.helidon.http.Status;
import io.helidon.webserver.http.DirectHandlers;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Responds to errors that occur before routing or while a body is read: malformed HTTP, and
/// oversized headers or bodies.
public final class UnroutedFailures implements DirectHandler {

    /// The request line limit, which fits a fully percent-encoded key and a query.
    public static final int REQUEST_LINE_MAX_BYTES = 8 << 10;

    /// The limit on the total size of the headers.
    public static final int HEADERS_MAX_BYTES = 16 << 10;

    private static final String NOT_HTTP = "malformed HTTP/1.1 request";

    /// Prefixes of Helidon error messages that have no distinct status.
    private static final String HEADERS_TOO_LONG = "Header size exceeded";

    private static final Status HEADERS_TOO_LARGE =
            Status.create(431, "Request Header Fields Too Large");

    private static final String ENCODED = "Content-Encoding header present";

    private final long bodyMaxBytes;

    /// @param bodyMaxBytes the listener's body size limit
    public UnroutedFailures(long bodyMaxBytes) {
        this.bodyMaxBytes = bodyMaxBytes;
    }

    /// Registers this handler for every event type.
    public DirectHandlers handlers() {
        var builder = DirectHandlers.builder();
        Arrays.stream(EventType.values()).forEach(type -> builder.addHandler(type, this));
        return builder.build();
    }

    @Override
    public TransportResponse handle(
            TransportRequest request,
            EventType type,
            Status status,
            ServerResponseHeaders headers,
            @Nullable String message) {
        // Exceptions from routes never reach this point, so an internal error means input that
        // Helidon's parser did not expect, such as a non-ASCII method.
        Answer answer =
                type == EventType.INTERNAL_ERROR
                        ? notHttp("").answer(true)
                        : failure(status, message).answer(true);
        answer.headers().forEach(headers::set);
        headers.set(RequestId.HEADER, RequestId.next());
        headers.set(HttpDate.now());
        return TransportResponse.builder()
                .status(answer.status())
                .headers(headers)
                .entity(((Body.Whole) answer.body()).bytes())
                .keepAlive(type.keepAlive())
                .build();
    }

    /// Converts a Helidon status to a failure.
    Failure failure(Status status, @Nullable String message) {
        if (status.code() == Status.REQUEST_ENTITY_TOO_LARGE_413.code()) {
            return Failure.bodyTooLarge(bodyMaxBytes);
        }
        if (status.code() == Status.REQUEST_URI_TOO_LONG_414.code()) {
            return Failure.tooLong(
                    Status.REQUEST_URI_TOO_LONG_414,
                    "the request line exceeds the limit of "
                            + REQUEST_LINE_MAX_BYTES
                            + " bytes; send long input in a body, such as with POST /query or POST"
                            + " /kv/bulk/get");
        }
        if (status.code() == Status.INTERNAL_SERVER_ERROR_500.code()) {
            return Failure.internal();
        }
        if (message != null && message.startsWith(HEADERS_TOO_LONG)) {
            return Failure.tooLong(
                    HEADERS_TOO_LARGE,
                    "the headers exceed the limit of "
                            + HEADERS_MAX_BYTES
                            + " bytes in total; omit those this server does not need, such as"
                            + " cookies");
        }
        if (message != null && message.startsWith(ENCODED)) {
            return Failure.encoded();
        }
        return notHttp(details(message));
    }

    private static Failure notHttp(String details) {
        return Failure.of(new ConcordException.InvalidRequest(NOT_HTTP + details), false);
    }

    /// Drops Helidon's reference to the server log, which does not help a client.
    private static String details(@Nullable String message) {
        return message == null || message.isBlank() || message.contains("see server log")
                ? ""
                : ": " + message;
    }
}
