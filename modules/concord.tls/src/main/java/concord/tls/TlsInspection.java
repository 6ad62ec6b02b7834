package concord.tls;

import concord.core.ConcordException;
import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Inspects the TLS files of an endpoint before they are used.
public final class TlsInspection {

    private static final int DNS_NAME = 2;
    private static final int ADDRESS = 7;

    private final TlsMaterial material;

    private TlsInspection(TlsMaterial material) {
        this.material = material;
    }

    /// Reads the files.
    ///
    /// @throws ConcordException.OpenFailed if a file is unusable, or the key does not match the
    ///   certificate
    public static TlsInspection of(TlsFiles files) {
        return new TlsInspection(TlsMaterial.read(files));
    }

    /// Returns the problems for which peers will reject the certificates: validity dates and
    /// mismatched CAs.
    public List<String> warnings(Instant now) {
        return material.warnings(now);
    }

    /// Returns the earliest expiry of any certificate in the files.
    public Instant until() {
        return firstToExpire().getNotAfter().toInstant();
    }

    /// Returns the subject of the certificate that expires first.
    public String nameOfFirst() {
        return TlsMaterial.name(firstToExpire());
    }

    private X509Certificate certificate() {
        return material.chain().getFirst();
    }

    private X509Certificate firstToExpire() {
        return Stream.concat(material.chain().stream(), material.authorities().stream())
                .min(Comparator.comparing(X509Certificate::getNotAfter))
                .orElseThrow();
    }

    /// Returns the host names and IP addresses in the certificate.
    public List<String> hosts() {
        return Stream.concat(named(DNS_NAME).stream(), named(ADDRESS).stream()).toList();
    }

    /// Returns whether the certificate is valid for a host name or IP address.
    public boolean covers(String host) {
        Optional<InetAddress> address = IpLiteral.parse(host);
        if (address.isPresent()) {
            return named(ADDRESS).stream().anyMatch(each -> IpLiteral.parse(each).equals(address));
        }
        String name = host.toLowerCase(Locale.ROOT);
        String anyBeside = name.replaceFirst("^[^.]+", "*");
        return named(DNS_NAME).stream()
                .map(each -> each.toLowerCase(Locale.ROOT))
                .anyMatch(each -> each.equals(name) || each.equals(anyBeside));
    }

    private List<String> named(int kind) {
        List<String> named = new ArrayList<>();
        try {
            Collection<List<?>> all = certificate().getSubjectAlternativeNames();
            if (all != null) {
                for (List<?> each : all) {
                    if (each.getFirst().equals(kind)) {
                        named.add(String.valueOf(each.get(1)));
                    }
                }
            }
            return named;
        } catch (CertificateParsingException e) {
            throw new ConcordException.OpenFailed(
                    material.files().certificate().orElseThrow()
                            + " has malformed subject alternative names",
                    e);
        }
    }
}
