package concord.web;

import concord.core.ConcordException;
import concord.core.Setting;
import concord.core.Settings;
import concord.core.spi.Surroundings;
import concord.tls.ReloadingFiles;
import concord.tls.TlsFile;
import concord.tls.TlsFiles;
import io.helidon.common.tls.Tls;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLParameters;

/// Configures TLS on the listener from `tls.cert`, `tls.key`, `tls.client-ca` and
/// `tls.client-auth`.
///
/// Allows TLS 1.2 and 1.3, and only cipher suites with forward secrecy and authenticated
/// encryption.
final class ListenerTls {

    private static final Setting<Path> CERT =
            Setting.optionalPath(
                    "tls.cert",
                    "Certificate of the HTTP server (PEM), followed by any intermediate"
                            + " certificates. With this and tls.key set, the server accepts only"
                            + " TLS.");

    private static final Setting<Path> KEY =
            Setting.optionalPath("tls.key", "Unencrypted private key of tls.cert (PEM).");

    private static final Setting<Path> CLIENT_CA =
            Setting.optionalPath(
                    "tls.client-ca",
                    "CA certificates (PEM) used to verify HTTP client certificates.");

    private static final Setting<String> CLIENT_AUTH =
            Setting.text(
                    "tls.client-auth",
                    "",
                    Pattern.compile("(?:none|optional|required)?"),
                    "one of none, optional, required; if empty, required when tls.client-ca is set"
                            + " and none otherwise",
                    "Whether a certificate is requested or required from HTTP clients.");

    /// The TLS settings of the listener.
    static final List<Setting<?>> SETTINGS = List.of(CERT, KEY, CLIENT_CA, CLIENT_AUTH);

    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    private static final String[] SUITES = {
        "TLS_AES_256_GCM_SHA384",
        "TLS_AES_128_GCM_SHA256",
        "TLS_CHACHA20_POLY1305_SHA256",
        "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
        "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
        "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256",
        "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
        "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
        "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
    };

    private ListenerTls() {}

    /// Builds the TLS configuration.
    ///
    /// @return empty if TLS is not configured
    /// @throws ConcordException.InvalidRequest if the settings are inconsistent
    /// @throws ConcordException.OpenFailed if a file is unusable; the message names the file and a
    ///   fix
    static Optional<Tls> of(Settings settings) {
        return files(settings).map(files -> tls(files, clientAuth(settings)));
    }

    private static Tls tls(TlsFiles files, String clientAuth) {
        SSLParameters parameters = new SSLParameters(SUITES, PROTOCOLS);
        parameters.setUseCipherSuitesOrder(true);
        parameters.setEndpointIdentificationAlgorithm(""); // a client is known by its certificate
        switch (clientAuth) {
            case "required" -> parameters.setNeedClientAuth(true);
            case "optional" -> parameters.setWantClientAuth(true);
            default -> parameters.setNeedClientAuth(false);
        }
        ReloadingFiles reloading =
                new ReloadingFiles(files, Surroundings.REAL, System.getLogger("concord.web"));
        return Tls.builder().sslContext(reloading.context()).sslParameters(parameters).build();
    }

    /// Returns the configured files, after checking the settings for consistency.
    private static Optional<TlsFiles> files(Settings settings) {
        boolean hasCert = isSet(settings, CERT);
        if (hasCert != isSet(settings, KEY)) {
            throw new ConcordException.InvalidRequest(
                    "%s is set and %s is not; set both for TLS, or neither"
                            .formatted(hasCert ? CERT : KEY, hasCert ? KEY : CERT));
        }
        String clientAuth = clientAuth(settings);
        if (!hasCert) {
            if (isSet(settings, CLIENT_CA) || !clientAuth.equals("none")) {
                throw new ConcordException.InvalidRequest(
                        "%s is set and %s and %s are not; client certificates require a"
                                        .formatted(
                                                isSet(settings, CLIENT_CA)
                                                        ? CLIENT_CA
                                                        : CLIENT_AUTH,
                                                CERT,
                                                KEY)
                                + " server certificate; set those two as well, or none");
            }
            return Optional.empty();
        }
        if (!clientAuth.equals("none") && !isSet(settings, CLIENT_CA)) {
            throw new ConcordException.InvalidRequest(
                    "tls.client-auth is '%s' and tls.client-ca is not set; set it to the"
                                    .formatted(clientAuth)
                            + " CA certificate (PEM) that signs client certificates, or set"
                            + " tls.client-auth to none");
        }
        Optional<TlsFile> authority =
                clientAuth.equals("none")
                        ? Optional.empty()
                        : Optional.of(file(settings, CLIENT_CA));
        return Optional.of(
                new TlsFiles("tls", file(settings, CERT), file(settings, KEY), authority, false));
    }

    private static String clientAuth(Settings settings) {
        String set = settings.get(CLIENT_AUTH);
        if (!set.isEmpty()) {
            return set;
        }
        return isSet(settings, CLIENT_CA) ? "required" : "none";
    }

    private static boolean isSet(Settings settings, Setting<Path> setting) {
        return !settings.get(setting).toString().isEmpty();
    }

    private static TlsFile file(Settings settings, Setting<Path> setting) {
        return new TlsFile(setting.name(), settings.get(setting));
    }
}
