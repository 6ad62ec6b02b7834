package concord.web.http;

import concord.core.ConcordException;
import concord.core.ErrorCode;
import concord.core.WriteOutcome;
import concord.core.auth.Secrets;
import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Status;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;

/// The content of an error envelope. The code and the outcome determine the status.
///
/// @param status the HTTP status
/// @param code an [ErrorCode] name or an HTTP-specific code
/// @param message a human-readable description and remedy
/// @param outcome whether the request's write took effect
/// @param headers headers that the status requires: `Allow`, `Retry-After`, `WWW-Authenticate`
public record Failure(
        Status status, String code, String message, WriteOutcome outcome, List<Header> headers) {

    /// A rejection of the request.
    private Failure(Status status, String code, String message, List<Header> headers) {
        this(status, code, message, WriteOutcome.NOT_APPLIED, headers);
    }

    /// Redacts secrets from input that the message echoes, such as a path.
    public Failure {
        message = Secrets.hidden(message);
    }

    private static final Set<Status> INVITE_A_RETRY =
            Set.of(Status.TOO_MANY_REQUESTS_429, Status.SERVICE_UNAVAILABLE_503);

    /// Long enough for a queue to drain or a leader to be elected.
    private static final Header RETRY_AFTER_A_SECOND =
            HeaderValues.create(HeaderNames.RETRY_AFTER, "1");

    /// The challenge required with a 401 (RFC 9110, §11.6.1).
    private static final Header BEARER =
            HeaderValues.create(HeaderNames.WWW_AUTHENTICATE, "Bearer realm=\"concord\"");

    private static final String NO_DETAILS =
            "internal error; for details, search the server log for the X-Request-Id of this"
                    + " response";

    /// Converts a store exception.
    ///
    /// @param mayWrite whether the request can have written anything
    static Failure of(ConcordException e, boolean mayWrite) {
        ErrorCode code = e.code();
        WriteOutcome outcome = mayWrite ? e.outcome() : WriteOutcome.NOT_APPLIED;
        Status status = status(code);
        // Clients and proxies repeat any request after these statuses, without reading the body.
        if (INVITE_A_RETRY.contains(status) && outcome != WriteOutcome.NOT_APPLIED) {
            status =
                    outcome == WriteOutcome.UNKNOWN
                            ? Status.GATEWAY_TIMEOUT_504
                            : Status.INTERNAL_SERVER_ERROR_500;
        }
        return new Failure(
                status,
                code.name(),
                code == ErrorCode.INTERNAL ? NO_DETAILS : e.getMessage(),
                outcome,
                headers(status));
    }

    /// An internal error. The details are only logged.
    static Failure internal() {
        return of(new ConcordException.Internal(NO_DETAILS, null), true);
    }

    /// An unknown path or key.
    public static Failure notFound(String message) {
        return new Failure(Status.NOT_FOUND_404, "NOT_FOUND", message, List.of());
    }

    /// A method that the path does not support.
    static Failure methodNotAllowed(String method, SortedSet<String> allowed) {
        String list = String.join(", ", allowed);
        return new Failure(
                Status.METHOD_NOT_ALLOWED_405,
                "METHOD_NOT_ALLOWED",
                method + " is not allowed here; allowed: " + list,
                List.of(HeaderValues.create(HeaderNames.ALLOW, list)));
    }

    /// A failed header precondition.
    public static Failure preconditionFailed(String message) {
        return new Failure(
                Status.PRECONDITION_FAILED_412,
                ErrorCode.CONDITION_FAILED.name(),
                message,
                List.of());
    }

    /// A content type that the route does not accept.
    ///
    /// @param type the content type; empty if missing
    /// @param allowed the accepted types, for the message
    public static Failure unsupportedMediaType(String type, String allowed) {
        return unsupportedMediaType(
                (type.isEmpty() ? "Content-Type is missing" : "Content-Type is '" + type + "'")
                        + "; it must be "
                        + allowed);
    }

    /// A body in an unsupported format.
    static Failure unsupportedMediaType(String message) {
        return new Failure(
                Status.UNSUPPORTED_MEDIA_TYPE_415, "UNSUPPORTED_MEDIA_TYPE", message, List.of());
    }

    /// A compressed body.
    static Failure encoded() {
        return unsupportedMediaType(
                "Content-Encoding is not supported here; send the body uncompressed");
    }

    /// An oversized request line or header section.
    static Failure tooLong(Status status, String message) {
        return new Failure(status, ErrorCode.INVALID_REQUEST.name(), message, List.of());
    }

    /// A body over the limit of the route or listener.
    static Failure bodyTooLarge(long limitBytes) {
        return new Failure(
                status(ErrorCode.VALUE_TOO_LARGE),
                ErrorCode.VALUE_TOO_LARGE.name(),
                "the body exceeds the limit of "
                        + limitBytes
                        + " bytes (derived from limits.value-max-bytes)",
                List.of());
    }

    /// Wraps this failure in an exception.
    public FailureException exception() {
        return new FailureException(this);
    }

    /// The error envelope.
    ///
    /// @param mayWrite whether the request can be a write, and so has an outcome
    Answer answer(boolean mayWrite) {
        return Answer.failure(this, mayWrite);
    }

    /// Maps an error code to its HTTP status.
    private static Status status(ErrorCode code) {
        return switch (code) {
            case INVALID_KEY, INVALID_REQUEST -> Status.BAD_REQUEST_400;
            case UNAUTHORIZED -> Status.UNAUTHORIZED_401;
            case FORBIDDEN -> Status.FORBIDDEN_403;
            case NOT_FOUND -> Status.NOT_FOUND_404;
            case CONDITION_FAILED -> Status.CONFLICT_409;
            case COMPACTED -> Status.GONE_410;
            case BATCH_TOO_LARGE, VALUE_TOO_LARGE -> Status.REQUEST_ENTITY_TOO_LARGE_413;
            case OVERLOADED -> Status.TOO_MANY_REQUESTS_429;
            case INTERNAL -> Status.INTERNAL_SERVER_ERROR_500;
            case CLUSTER_UNAVAILABLE -> Status.SERVICE_UNAVAILABLE_503;
            case TIMEOUT -> Status.GATEWAY_TIMEOUT_504;
        };
    }

    private static List<Header> headers(Status status) {
        if (INVITE_A_RETRY.contains(status)) {
            return List.of(RETRY_AFTER_A_SECOND);
        }
        return status.equals(Status.UNAUTHORIZED_401) ? List.of(BEARER) : List.of();
    }
}
