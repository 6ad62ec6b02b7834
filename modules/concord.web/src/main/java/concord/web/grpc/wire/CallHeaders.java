package concord.web.grpc.wire;

import concord.core.ErrorCode;
import io.grpc.Status;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the request headers defined by gRPC over HTTP/2.
final class CallHeaders {

    static final String TYPE = "application/grpc";
    private static final String GZIP = "gzip";
    private static final HeaderName TIMEOUT = HeaderNames.create("grpc-timeout");
    private static final HeaderName ENCODING = HeaderNames.create("grpc-encoding");
    private static final Pattern TIMEOUT_FORM = Pattern.compile("([0-9]{1,8})([HMSmun])");

    private CallHeaders() {}

    /// Whether the request is a gRPC call.
    static boolean isCall(Headers headers) {
        String type = type(headers);
        return type.equals(TYPE) || type.startsWith(TYPE + "+") || type.startsWith(TYPE + ";");
    }

    private static String type(Headers headers) {
        return headers.first(HeaderNames.CONTENT_TYPE).orElse("");
    }

    /// Rejects calls that do not use Protocol Buffers, either uncompressed or with gzip.
    static void check(Headers headers) {
        String type = type(headers);
        if (type.startsWith(TYPE + "+") && !type.startsWith(TYPE + "+proto")) {
            throw Refusal.of(
                            Status.Code.UNIMPLEMENTED,
                            "content-type is '" + type + "'; it must be application/grpc+proto")
                    .exception();
        }
        String encoding = headers.first(ENCODING).orElse("identity");
        if (!encoding.equals("identity") && !encoding.equals(GZIP)) {
            throw Refusal.of(
                            Status.Code.UNIMPLEMENTED,
                            "grpc-encoding is '" + encoding + "'; use gzip or no compression")
                    .with("grpc-accept-encoding", "identity,gzip")
                    .exception();
        }
    }

    /// Whether messages may be gzip-compressed.
    static boolean isGzip(Headers headers) {
        return headers.first(ENCODING).filter(GZIP::equals).isPresent();
    }

    /// Parses `grpc-timeout`.
    static Optional<Duration> timeout(Headers headers) {
        return headers.first(TIMEOUT).map(CallHeaders::timeout);
    }

    private static Duration timeout(String text) {
        Matcher matcher = TIMEOUT_FORM.matcher(text);
        if (!matcher.matches()) {
            throw Refusal.of(
                            ErrorCode.INVALID_REQUEST,
                            "grpc-timeout is '"
                                    + text
                                    + "'; it must be up to eight digits and one of H M S m u n")
                    .exception();
        }
        return Duration.of(Long.parseLong(matcher.group(1)), unit(matcher.group(2)));
    }

    private static ChronoUnit unit(String letter) {
        return switch (letter) {
            case "H" -> ChronoUnit.HOURS;
            case "M" -> ChronoUnit.MINUTES;
            case "S" -> ChronoUnit.SECONDS;
            case "m" -> ChronoUnit.MILLIS;
            case "u" -> ChronoUnit.MICROS;
            default -> ChronoUnit.NANOS;
        };
    }
}
