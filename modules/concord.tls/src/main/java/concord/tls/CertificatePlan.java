package concord.tls;

import concord.core.ConcordException;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;

/// The specification of a certificate to issue.
///
/// @param name the common name: letters, digits, spaces, '_', '.' and '-'
/// @param hosts the host names and IP addresses of a server; empty for a client
/// @param server whether it is valid for server authentication
/// @param client whether it is valid for client authentication; a cluster member needs both
/// @param from the start of validity
/// @param until the end of validity
public record CertificatePlan(
        String name,
        List<String> hosts,
        boolean server,
        boolean client,
        Instant from,
        Instant until) {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_.-][A-Za-z0-9 _.-]{0,62}");
    private static final String LABEL = "[A-Za-z0-9_](?:[A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?";
    private static final Pattern HOST =
            Pattern.compile(
                    "(?=.{1,253}$)(?!(?:.*\\.)?\\d+$)(?:\\*\\.)?"
                            + LABEL
                            + "(?:\\."
                            + LABEL
                            + ")*");

    /// Validates the name and the hosts.
    ///
    /// @throws ConcordException.InvalidRequest if any of them is invalid
    public CertificatePlan {
        hosts = List.copyOf(hosts);
        if (!NAME.matcher(name).matches()) {
            throw new ConcordException.InvalidRequest(
                    "'" + name + "' cannot be the name of a certificate");
        }
        for (String host : hosts) {
            if (IpLiteral.parse(host).isEmpty() && !HOST.matcher(host).matches()) {
                throw new ConcordException.InvalidRequest(
                        "'"
                                + host
                                + "' is neither a host name nor an IP address; it must be one, such"
                                + " as db.example.com, *.example.com, 10.0.0.7 or fd00::7");
            }
        }
    }
}
