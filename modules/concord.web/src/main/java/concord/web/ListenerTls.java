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

/// Configures TLS on a listener from its settings `cert`, `key`, `client-ca` and `client-auth`.
///
/// Allows TLS 1.2 and 1.3, and only cipher suites with forward secrecy and authenticated
/// encryption.
public final class ListenerTls {

    /// The settings of the HTTP port.
    static final ListenerTls HTTP = new ListenerTls("tls", "HTTP");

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

    private final String prefix;
    private final Setting<Path> cert;
    private final Setting<Path> key;
    private final Setting<Path> clientCa;
    private final Setting<String> clientAuthMode;

    /// @param prefix the start of the settings' names, such as `tls`
    /// @param protocol names the server in their descriptions
    public ListenerTls(String prefix, String protocol) {
        this.prefix = prefix;
        this.cert =
                Setting.optionalPath(
                        prefix + ".cert",
                        "Certificate of the "
                                + protocol
                                + " server (PEM), followed by any intermediate certificates."
                                + " With this and "
                                + prefix
                                + ".key set, the server accepts only TLS.");
        this.key =
                Setting.optionalPath(
                        prefix + ".key", "Unencrypted private key of " + cert + " (PEM).");
        this.clientCa =
                Setting.optionalPath(
                        prefix + ".client-ca",
                        "CA certificates (PEM) used to verify %s client certificates."
                                .formatted(protocol));
        this.clientAuthMode =
                Setting.text(
                        prefix + ".client-auth",
                        "",
                        Pattern.compile("(?:none|optional|required)?"),
                        "one of none, optional, required; if empty, required when "
                                + clientCa
                                + " is set and none otherwise",
                        "Whether a certificate is requested or required from %s clients."
                                .formatted(protocol));
    }

    /// Returns the four settings.
    public List<Setting<?>> settings() {
        return List.of(cert, key, clientCa, clientAuthMode);
    }

    /// Builds the TLS configuration.
    ///
    /// @return empty if TLS is not configured
    /// @throws ConcordException.InvalidRequest if the settings are inconsistent
    /// @throws ConcordException.OpenFailed if a file is unusable; the message names the file and a
    ///   fix
    Optional<Tls> of(Settings settings) {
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
    private Optional<TlsFiles> files(Settings settings) {
        boolean hasCert = isSet(settings, cert);
        if (hasCert != isSet(settings, key)) {
            throw new ConcordException.InvalidRequest(
                    "%s is set and %s is not; set both for TLS, or neither"
                            .formatted(hasCert ? cert : key, hasCert ? key : cert));
        }
        String clientAuth = clientAuth(settings);
        if (!hasCert) {
            if (isSet(settings, clientCa) || !clientAuth.equals("none")) {
                throw new ConcordException.InvalidRequest(
                        "%s is set and %s and %s are not; client certificates require a"
                                        .formatted(
                                                isSet(settings, clientCa)
                                                        ? clientCa
                                                        : clientAuthMode,
                                                cert,
                                                key)
                                + " server certificate; set those two as well, or none");
            }
            return Optional.empty();
        }
        if (!clientAuth.equals("none") && !isSet(settings, clientCa)) {
            throw new ConcordException.InvalidRequest(
                    "%s is '%s' and %s is not set; set it to the"
                                    .formatted(clientAuthMode, clientAuth, clientCa)
                            + " CA certificate (PEM) that signs client certificates, or set "
                            + clientAuthMode
                            + " to none");
        }
        Optional<TlsFile> authority =
                clientAuth.equals("none")
                        ? Optional.empty()
                        : Optional.of(file(settings, clientCa));
        return Optional.of(
                new TlsFiles(prefix, file(settings, cert), file(settings, key), authority, false));
    }

    private String clientAuth(Settings settings) {
        String set = settings.get(clientAuthMode);
        if (!set.isEmpty()) {
            return set;
        }
        return isSet(settings, clientCa) ? "required" : "none";
    }

    private static boolean isSet(Settings settings, Setting<Path> setting) {
        return !settings.get(setting).toString().isEmpty();
    }

    private static TlsFile file(Settings settings, Setting<Path> setting) {
        return new TlsFile(setting.name(), settings.get(setting));
    }
}
