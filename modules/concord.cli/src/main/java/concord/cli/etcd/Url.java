package concord.cli.etcd;

import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A URL in one of etcd's flags. [java.net.URI] would reject host names with an underscore, which
/// containers have.
///
/// @param host a name or an address, without brackets
record Url(boolean tls, String host, int port) {

    private static final Pattern FORM =
            Pattern.compile("(?i)http(s)?://(?:\\[([^]]+)]|([^:/@\\s]+)):(\\d{1,5})/?");

    static Url parse(String text) {
        Matcher url = FORM.matcher(text.strip());
        if (!url.matches()) {
            throw new IllegalArgumentException(
                    (text.strip().startsWith("unix") ? "Unix sockets are not supported; " : "")
                            + "expected http://HOST:PORT or https://HOST:PORT");
        }
        String host = url.group(2) != null ? url.group(2) : url.group(3);
        return new Url(url.group(1) != null, host, Integer.parseInt(url.group(4)));
    }

    static List<Url> parseAll(String text) {
        return Arrays.stream(text.split(",", -1)).map(Url::parse).toList();
    }

    /// Parses the URLs of one listener.
    static List<Url> parseListener(String text) {
        List<Url> urls = parseListeners(text);
        if (!urls.stream().allMatch(urls.getFirst()::differsOnlyInHost)) {
            throw new IllegalArgumentException(
                    "all URLs must have the same scheme and port; remove the others");
        }
        return urls;
    }

    /// Parses URLs to listen on, and drops those that another one covers.
    static List<Url> parseListeners(String text) {
        List<Url> urls = parseAll(text).stream().map(Url::bound).toList();
        for (Url url : urls) {
            if (url.port != 0
                    && urls.stream().anyMatch(it -> it.tls != url.tls && it.covers(url))) {
                throw new IllegalArgumentException(
                        url.address() + " cannot serve both http and https; give one another port");
            }
        }
        return urls.stream().map(url -> url.widest(urls)).distinct().toList();
    }

    private Url widest(List<Url> urls) {
        return urls.stream()
                .filter(it -> it.isWildcard() && differsOnlyInHost(it))
                .findFirst()
                .orElse(this);
    }

    private boolean covers(Url other) {
        return port == other.port && (isWildcard() || host.equals(other.host));
    }

    boolean differsOnlyInHost(Url other) {
        return tls == other.tls && port == other.port;
    }

    private Url bound() {
        return host.equals("localhost") ? new Url(tls, "127.0.0.1", port) : this;
    }

    private boolean isWildcard() {
        return host.equals("0.0.0.0") || host.equals("::");
    }

    boolean isLoopback() {
        return host.startsWith("127.") || host.equals("::1");
    }

    /// Returns `host:port`.
    String address() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    @Override
    public String toString() {
        return (tls ? "https://" : "http://") + address();
    }
}
