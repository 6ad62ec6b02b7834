package concord.cli.command;

import concord.client.Endpoint;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where a browser or an HTTP client finds a server.
public final class WebAddress {

    private static final Pattern BEHIND_PROXY = Pattern.compile("([^/]*//[^/]*)/[^?#\\s]+");

    private WebAddress() {}

    /// Returns the URL of an endpoint, without a final slash. An endpoint with a path is a proxy's,
    /// and keeps the default port of its scheme.
    ///
    /// @throws concord.core.ConcordException.InvalidRequest if it is malformed
    public static String of(String endpoint) {
        String url = endpoint.replaceFirst("/+$", "");
        Matcher proxied = BEHIND_PROXY.matcher(url);
        boolean hasPath = proxied.matches();
        Endpoint server = Endpoint.of(hasPath ? proxied.group(1) : url, Endpoint.DEFAULT_PORT);
        return hasPath ? url : server.toString();
    }
}
