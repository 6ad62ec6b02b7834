package concord.web;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Settings;
import concord.core.Store;
import concord.json.JsonFields;
import concord.web.http.Exchange;
import concord.web.http.Failure;
import concord.web.http.Route;
import java.time.Duration;
import java.util.Set;

/// Applies the options common to all requests: consistency, timeout and body size limit. Routes
/// obtain their store only through this class.
final class RequestResolver {

    /// The query parameter for the read consistency.
    static final String CONSISTENCY = Route.CONSISTENCY;

    /// The query parameter for the operation timeout.
    static final String TIMEOUT = "timeout";

    private final long valueMaxBytes;

    RequestResolver(Concord concord) {
        this.valueMaxBytes = concord.settings().get(Settings.VALUE_MAX_BYTES);
    }

    /// Returns the caller's view of the store, with the request's `consistency` and `timeout`.
    ///
    /// @throws ConcordException.InvalidRequest if either parameter is invalid
    Store store(Exchange exchange) {
        Store asked = exchange.access().store();
        var level = exchange.query().text(CONSISTENCY);
        if (level.isPresent()) {
            asked = asked.reading(Consistency.of(level.get()));
        }
        var limit = exchange.query().text(TIMEOUT);
        if (limit.isPresent()) {
            asked = asked.timeout(duration(limit.get()));
        }
        return asked;
    }

    private static Duration duration(String text) {
        try {
            return Settings.OPERATION_TIMEOUT.parse(text);
        } catch (ConcordException.InvalidRequest e) {
            throw new ConcordException.InvalidRequest(
                    "timeout is '"
                            + text
                            + "'; it must be a duration from 1ms to 1h, such as 500ms or 5s");
        }
    }

    long valueMaxBytes() {
        return valueMaxBytes;
    }

    /// Parses a JSON body.
    ///
    /// @param form the expected shape, for error messages
    JsonFields json(Exchange exchange, String form) {
        String type = exchange.contentType().orElse("");
        if (!type.equals("application/json")) {
            throw Failure.unsupportedMediaType(type, "application/json").exception();
        }
        return body(exchange, form);
    }

    /// Parses a body of the form `{"ttl": seconds}`.
    Duration ttl(Exchange exchange) {
        return json(exchange, "{\"ttl\": seconds}").only(Set.of("ttl")).required("ttl").ttl();
    }

    /// Parses a JSON body whose content type has already been checked.
    JsonFields body(Exchange exchange, String form) {
        return JsonFields.request(exchange.body(valueMaxBytes + HttpEndpoint.ENVELOPE_BYTES), form);
    }
}
