package concord.raft.tls;

import concord.core.ConcordException;
import concord.core.spi.Surroundings;
import concord.tls.ReloadingFiles;
import concord.tls.TlsFiles;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSsl;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/// Mutual TLS between members.
///
/// Changed files are reloaded at the next handshake; existing connections are unaffected. So
/// certificates can be rotated without a restart, and so can the authority, by listing both the old
/// and the new one for a while.
public final class MutualTls {

    private final X509ExtendedKeyManager keyManager;
    private final X509ExtendedTrustManager trustManager;

    private MutualTls(ReloadingFiles files) {
        this.keyManager = files.keyManager();
        this.trustManager = files.trustManager();
    }

    /// Reads the files. Logs a warning for problems that peers will reject, such as an expired
    /// certificate.
    ///
    /// @throws ConcordException.OpenFailed if a file is unusable, naming it and the fix
    public static MutualTls open(TlsFiles files, Surroundings surroundings) {
        return open(files, surroundings, System.getLogger("concord.raft"));
    }

    static MutualTls open(TlsFiles files, Surroundings surroundings, System.Logger log) {
        return new MutualTls(new ReloadingFiles(files, surroundings, log));
    }

    /// Presents this member's certificate.
    public X509ExtendedKeyManager keyManager() {
        return keyManager;
    }

    /// Verifies the certificates of other members.
    public X509ExtendedTrustManager trustManager() {
        return trustManager;
    }

    /// The configuration for Ratis' gRPC, of servers and clients alike.
    public GrpcTlsConfig forGrpc() {
        return GrpcTlsConfig.newBuilder()
                .setKeyManager(keyManager)
                .setTrustManager(trustManager)
                .setMutualTls(true)
                // Ratis' server insists on OpenSSL otherwise, which is bundled only for Linux.
                .setSslProvider(OpenSsl.isAvailable() ? null : SslProvider.JDK)
                .build();
    }
}
