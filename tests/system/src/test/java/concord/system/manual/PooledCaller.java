package concord.system.manual;

import static java.net.http.HttpResponse.BodyHandlers.ofString;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Value;
import concord.testkit.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// An HTTP caller that keeps its connection, gives up before a member does, and writes each key
/// once.
final class PooledCaller implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(200);

    private final String address;
    private final HttpClient http;
    private int keys;

    PooledCaller(String address, Path certificate, HttpClient.Version version)
            throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream in = Files.newInputStream(certificate)) {
            trusted.setCertificateEntry(
                    "proxy", CertificateFactory.getInstance("X.509").generateCertificate(in));
        }
        var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        this.address = address;
        this.http = HttpClient.newBuilder().version(version).sslContext(tls).build();
    }

    /// Returns the name of the member that answers.
    String member() throws IOException, InterruptedException {
        String status = http.send(to("/status").build(), ofString()).body();
        return Value.json(status).json().at("/data/node").asText();
    }

    /// Writes until ten writes in a row have succeeded.
    void awaitSteadyWrites() throws InterruptedException {
        long end = System.nanoTime() + Await.PATIENCE.multipliedBy(2).toNanos();
        for (int row = 0; row < 10; row = writes() ? row + 1 : 0) {
            assertTrue(
                    System.nanoTime() - end < 0,
                    "the writes over " + http.version() + " keep failing");
            Thread.sleep(PAUSE);
        }
    }

    private boolean writes() throws InterruptedException {
        String txn =
                "{\"success\":[{\"put\":{\"key\":\"%s/%d\",\"value\":1}}]}"
                        .formatted(http.version(), keys++);
        var request =
                to("/txn")
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(txn));
        try {
            return http.send(request.build(), ofString()).statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create(address + "/api/v1" + path)).timeout(TIMEOUT);
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
