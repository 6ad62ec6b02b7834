package concord.web.http;

import concord.core.ConcordException;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;

/// Refuses a header that limits what a request does, where the route would ignore it.
final class UnheededHeaders {

    private static final String ONLY_ON_KEYS =
            "only the routes of a single key evaluate it. To guard other writes of keys, use"
                    + " compare in POST /txn";

    private UnheededHeaders() {}

    /// @throws ConcordException.InvalidRequest if the request has such a header
    static void refuse(Headers headers, Route route) {
        if (!route.isConditional()) { // RFC 9110, §13.1
            refuse(headers, HeaderNames.IF_MATCH, ONLY_ON_KEYS);
            // A cache's ETag matches nothing here, so the full answer to a read is right.
            if (!route.onlyReads()
                    || headers.first(HeaderNames.IF_NONE_MATCH).filter("*"::equals).isPresent()) {
                refuse(headers, HeaderNames.IF_NONE_MATCH, ONLY_ON_KEYS);
            }
        }
        if (!route.onlyReads()) {
            refuse(
                    headers,
                    HeaderNames.IF_UNMODIFIED_SINCE,
                    "the store keeps no modification times. Use If-Match with the key's ETag");
            refuse(headers, HeaderNames.CONTENT_RANGE, "send the whole body"); // §14.5
        }
    }

    private static void refuse(Headers headers, HeaderName name, String cure) {
        if (headers.contains(name)) {
            throw new ConcordException.InvalidRequest(
                    name.defaultCase() + " is not supported here; " + cure);
        }
    }
}
