package concord.web.http;

import concord.core.auth.Secrets;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/// The id that correlates a request with log lines: the client's `X-Request-Id`, or a generated id
/// that is unique within this process. Every response includes it.
public final class RequestId {

    /// The HTTP header and gRPC metadata key.
    public static final HeaderName HEADER = HeaderNames.create("X-Request-Id");

    /// Matches ids that are safe to log verbatim.
    private static final Pattern SAFE = Pattern.compile("[A-Za-z0-9._:/+=@-]{1,128}");

    private static final String PROCESS =
            HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt()) + "-";
    private static final AtomicLong COUNT = new AtomicLong();

    private RequestId() {}

    /// Returns the client's id if it is safe and not a token, otherwise a new one.
    public static String of(Headers headers) {
        return headers.first(HEADER)
                .filter(id -> SAFE.matcher(id).matches() && Secrets.hidden(id).equals(id))
                .orElseGet(RequestId::next);
    }

    /// Generates an id.
    static String next() {
        return PROCESS + COUNT.incrementAndGet();
    }
}
