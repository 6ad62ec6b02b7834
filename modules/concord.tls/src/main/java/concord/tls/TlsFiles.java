package concord.tls;

import java.util.Optional;
import java.util.stream.Stream;

/// The PEM files of one TLS endpoint.
///
/// @param name the common prefix of their settings, such as `raft.tls`
/// @param certificate the certificate followed by its intermediates; optional for a client
/// @param key its private key: unencrypted RSA, EC or EdDSA
/// @param authority the CAs trusted for peers; if absent, a server requests no client certificate
///   and a client uses the JDK's trust store
/// @param mutual whether peers use the same CAs, which must then trust this certificate too
public record TlsFiles(
        String name,
        Optional<TlsFile> certificate,
        Optional<TlsFile> key,
        Optional<TlsFile> authority,
        boolean mutual) {

    /// Describes an endpoint that presents a certificate.
    public TlsFiles(
            String name,
            TlsFile certificate,
            TlsFile key,
            Optional<TlsFile> authority,
            boolean mutual) {
        this(name, Optional.of(certificate), Optional.of(key), authority, mutual);
    }

    Stream<TlsFile> all() {
        return Stream.of(certificate, key, authority).flatMap(Optional::stream);
    }
}
