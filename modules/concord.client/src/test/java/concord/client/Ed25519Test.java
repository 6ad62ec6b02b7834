package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.checks.Served;
import concord.core.Concord;
import concord.tls.Authority;
import concord.tls.CertificatePlan;
import concord.tls.KeyedCertificate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class Ed25519Test {

    @Test
    void aServerAndAClientAuthenticateEachOther(@TempDir Path directory) throws Exception {
        Instant until = Instant.now().plus(Duration.ofDays(1));
        Authority authority = new Authority("CA", Instant.EPOCH, until);
        KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        var plan =
                new CertificatePlan("both", List.of("127.0.0.1"), true, true, Instant.EPOCH, until);
        var own = new KeyedCertificate(authority.sign(plan, keys.getPublic()), keys.getPrivate());
        Path ca = Files.writeString(directory.resolve("ca"), authority.own().certificatePem());
        Path pem = Files.writeString(directory.resolve("own"), own.certificatePem() + own.keyPem());
        var settings =
                Map.of(
                        "tls.cert",
                        pem.toString(),
                        "tls.key",
                        pem.toString(),
                        "tls.client-ca",
                        ca.toString());

        try (Concord concord = Concord.inMemory();
                Served served = Served.over(concord, settings);
                Client client =
                        Clients.patient(served.address())
                                .authority(ca)
                                .certificate(pem, pem)
                                .connect()) {
            assertEquals("n1", client.status().node());
        }
    }
}
