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

    /// Parses the URLs of one listener, and drops those that another one covers.
    static List<Url> parseListener(String text) {
        List<Url> urls = parseAll(text).stream().map(Url::bound).distinct().toList();
        Url first = urls.getFirst();
        if (urls.stream().anyMatch(url -> url.tls != first.tls || url.port != first.port)) {
            throw new IllegalArgumentException(
                    "all URLs must have the same scheme and port; remove the others");
        }
        return urls.stream().filter(Url::isWildcard).findFirst().map(List::of).orElse(urls);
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
