package concord.raft.tls;

import concord.tls.KeyedCertificate;
import concord.tls.SharedSecret;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.security.TlsConf;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/// Mutual TLS between members from `cluster.secret` alone. It trusts the certificates that a
/// [SharedSecret] admits, whatever the host and the date.
public final class SecretTls extends X509ExtendedTrustManager {

    private static final String REFUSAL = "has another cluster.secret or cluster.name";
    private static final long WARN_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final SharedSecret secret;
    private final System.Logger log;
    private volatile long quietUntilNanos = System.nanoTime();

    private SecretTls(SharedSecret secret, System.Logger log) {
        this.secret = secret;
        this.log = log;
    }

    /// The configuration for Ratis' gRPC, of servers and clients alike.
    ///
    /// @param log is told of members with another secret
    public static GrpcTlsConfig forGrpc(SharedSecret secret, System.Logger log) {
        KeyedCertificate own = secret.issue();
        return GrpcTlsConfig.newBuilder()
                .setPrivateKey(new TlsConf.PrivateKeyConf(own.key()))
                .setKeyCertificates(new TlsConf.CertificatesConf(own.certificate()))
                .setTrustManager(new SecretTls(secret, log))
                .setMutualTls(true)
                .setSslProvider(SslProvider.JDK)
                .setProtocols("TLSv1.3")
                .build();
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        if (!secret.admits(chain[0])) {
            throw new CertificateException("the other member " + REFUSAL);
        }
    }

    /// The client checks first, so it is the side that learns of a wrong secret.
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        try {
            check(chain);
        } catch (CertificateException e) {
            long now = System.nanoTime();
            if (now - quietUntilNanos >= 0) {
                quietUntilNanos = now + WARN_AGAIN_NANOS;
                log.log(
                        System.Logger.Level.WARNING,
                        "The member at %s:%s %s; both must be the same on all members."
                                .formatted(engine.getPeerHost(), engine.getPeerPort(), REFUSAL));
            }
            throw e;
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
            throws CertificateException {
        check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
