package concord.tls;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Presents the certificate current at the start of each handshake.
///
/// An alias identifies one generation of the files, so the certificate and key match even if a
/// reload intervenes. The peer's accepted issuers are ignored, because there is only one
/// certificate to offer.
final class ReloadingKeyManager extends X509ExtendedKeyManager {

    private static final String SERVER = "server-";
    private static final String CLIENT = "client-";

    private final ReloadingFiles asServer;
    private final ReloadingFiles asClient;

    ReloadingKeyManager(ReloadingFiles asServer, ReloadingFiles asClient) {
        this.asServer = asServer;
        this.asClient = asClient;
    }

    private ReloadingFiles files(String role) {
        return role.equals(SERVER) ? asServer : asClient;
    }

    private @Nullable String alias(String role, @Nullable String... keyTypes) {
        ReloadingFiles.Loaded now = files(role).current();
        if (now.material().key().isEmpty()) {
            return null;
        }
        String algorithm = now.material().key().get().getAlgorithm();
        for (String keyType : keyTypes) {
            // EC_EC and EC_RSA are both EC keys; the suffix is the CA's algorithm
            if (keyType != null
                    && (keyType.equals(algorithm) || keyType.startsWith(algorithm + "_"))) {
                return role + now.generation();
            }
        }
        return null;
    }

    private Optional<TlsMaterial> find(String alias) {
        String role = alias.startsWith(SERVER) ? SERVER : CLIENT;
        return alias.startsWith(role)
                ? files(role)
                        .find(Long.parseLong(alias.substring(role.length())))
                        .map(ReloadingFiles.Loaded::material)
                : Optional.empty();
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        return find(alias).map(it -> it.chain().toArray(X509Certificate[]::new)).orElse(null);
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        return find(alias).flatMap(TlsMaterial::key).orElse(null);
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return alias(CLIENT, keyTypes);
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return alias(CLIENT, keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return alias(SERVER, keyType);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return alias(SERVER, keyType);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return aliases(CLIENT, keyType);
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return aliases(SERVER, keyType);
    }

    private String @Nullable [] aliases(String role, String keyType) {
        @Nullable String alias = alias(role, keyType);
        return alias == null ? null : new String[] {alias};
    }
}
