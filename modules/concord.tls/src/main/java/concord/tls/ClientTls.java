package concord.tls;

import concord.core.spi.Surroundings;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/// Configures a client's TLS from PEM files. New connections pick up changes to the files.
public final class ClientTls {

    /// A client's credentials for mutual TLS.
    ///
    /// @param certificate the certificate followed by its intermediates
    /// @param key its private key
    public record Own(TlsFile certificate, TlsFile key) {}

    private ClientTls() {}

    /// Creates a TLS context from the given files.
    ///
    /// @param authority the CAs trusted for servers; defaults to the JDK's trust store
    /// @param own the credentials for servers that request a client certificate
    /// @param log receives reload failures
    /// @throws concord.core.ConcordException.OpenFailed if a file is unusable
    public static SSLContext context(
            Optional<TlsFile> authority, Optional<Own> own, System.Logger log) {
        TlsFiles files =
                new TlsFiles(
                        "the client",
                        own.map(Own::certificate),
                        own.map(Own::key),
                        authority,
                        false);
        return new ReloadingFiles(files, Surroundings.REAL, log).context();
    }
}
