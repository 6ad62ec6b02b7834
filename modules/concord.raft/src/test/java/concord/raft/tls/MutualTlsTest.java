package concord.raft.tls;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.spi.Surroundings;
import concord.raft.RecordedLog;
import concord.raft.config.NetworkSettings;
import concord.testkit.ManualClock;
import concord.testkit.TestSurroundings;
import concord.tls.KeyedCertificate;
import concord.tls.ReloadingFiles;
import concord.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Real handshakes of Ratis' gRPC: authentication and certificate reloading.
class MutualTlsTest {

    private static final Authority OURS = new Authority("Concord test");
    private static final Authority STRANGE = new Authority("Stranger");

    private final ManualClock clock = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));

    /// The monotonic clock is about to overflow.
    private final Surroundings surroundings =
            new TestSurroundings(
                    clock,
                    () -> Long.MAX_VALUE - 1_000_000 + clock.nanoTime(),
                    Surroundings.Wire.OPEN);

    private final RecordedLog log = new RecordedLog();
    private final KeyedCertificate one = OURS.sign("n1");
    private final KeyedCertificate two = OURS.sign("n2");

    @TempDir Path directory;

    @ParameterizedTest
    @CsvSource({"EC, JDK", "RSA, JDK", "EC, OPENSSL", "RSA, OPENSSL"})
    void membersMeetWhateverTheirKeysAndLibrary(String algorithm, SslProvider provider)
            throws IOException {
        Instant until = Instant.now().plusSeconds(3600);
        KeyedCertificate signed = OURS.sign("n3", algorithm, until);
        MutualTls three = open("n3", OURS, signed);
        GrpcTlsConfig config =
                GrpcTlsConfig.newBuilder()
                        .setKeyManager(three.keyManager())
                        .setTrustManager(three.trustManager())
                        .setMutualTls(true)
                        .setSslProvider(provider)
                        .build();
        GrpcTlsConfig other = open("n2", OURS, two).forGrpc();
        assertEquals(
                new TlsHandshake.Met(Authority.serial(signed), Authority.serial(two)),
                TlsHandshake.meet(TlsHandshake.server(config), TlsHandshake.client(other)));
        assertEquals(
                new TlsHandshake.Met(Authority.serial(two), Authority.serial(signed)),
                TlsHandshake.meet(TlsHandshake.server(other), TlsHandshake.client(config)));
    }

    private GrpcTlsConfig member(String name, Map<String, String> options) throws IOException {
        TlsFiles files = OURS.write(directory.resolve(name), OURS.sign(name));
        return MutualTls.open(files, Settings.parse(options), surroundings, log).forGrpc();
    }

    private static TlsHandshake.Met meet(GrpcTlsConfig server, GrpcTlsConfig client)
            throws SSLException {
        return TlsHandshake.meet(TlsHandshake.server(server), TlsHandshake.client(client));
    }

    @ParameterizedTest
    @CsvSource({
        "allowed-cn, 'n1,n2', n1",
        "allowed-hosts, localhost, n2",
        "allowed-hosts, 127.0.0.1, 127.0.0.2",
        "min-version, 1.2, 1.3",
        "cipher-suites, TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"
    })
    void optionsHoldInBothDirections(String option, String admits, String refuses)
            throws IOException {
        MutualTls files = open("n2", OURS, two);
        GrpcTlsConfig other =
                GrpcTlsConfig.newBuilder()
                        .setKeyManager(files.keyManager())
                        .setTrustManager(files.trustManager())
                        .setMutualTls(true)
                        .setProtocols("TLSv1.2")
                        .setCipherSuites("TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256")
                        .build();
        GrpcTlsConfig wide = member("n1", Map.of("raft.tls." + option, admits));
        meet(wide, other);
        meet(other, wide);
        GrpcTlsConfig narrow = member("n3", Map.of("raft.tls." + option, refuses));
        assertThrows(SSLException.class, () -> meet(narrow, other));
        assertThrows(SSLException.class, () -> meet(other, narrow));
    }

    @Test
    void suitesForAnotherKindOfKeyLeaveTheNewerVersionUsable() throws IOException {
        GrpcTlsConfig ec =
                member(
                        "n1",
                        Map.of("raft.tls.cipher-suites", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"));
        meet(ec, ec);
    }

    @Test
    void aClientCertificateIsShownOnlyOnOutgoingConnections() throws IOException {
        OURS.write(directory, two);
        GrpcTlsConfig both =
                member(
                        "n1",
                        Map.of(
                                "raft.tls.client-cert",
                                directory + "/cert.pem",
                                "raft.tls.client-key",
                                directory + "/key.pem"));
        TlsHandshake.Met met = meet(both, both);
        assertEquals(Authority.serial(two), met.ofClient());
        assertNotEquals(Authority.serial(two), met.ofServer());
    }

    @Test
    void selfSignedMembersMeetButCannotCheckNames() throws IOException {
        Map<String, String> texts = new HashMap<>(Map.of("raft.tls.self-signed", "true"));
        Supplier<GrpcTlsConfig> member =
                () ->
                        requireNonNull(
                                NetworkSettings.of(Settings.parse(texts))
                                        .tls(surroundings, _ -> {}));
        GrpcTlsConfig anyone = member.get();
        meet(anyone, member.get());
        texts.put("cluster.secret", "the-secret-of-this-test");
        assertThrows(SSLException.class, () -> meet(member.get(), anyone));
        texts.put("raft.tls.client-cert", "unused.pem");
        assertThrows(ConcordException.InvalidRequest.class, member::get);
        texts.remove("raft.tls.client-cert");
        texts.put("raft.tls.allowed-cn", "n1");
        assertThrows(ConcordException.InvalidRequest.class, member::get);
    }

    @Test
    void aClientOfAnotherAuthorityIsRefused() throws IOException {
        MutualTls member = open("n1", OURS, one);
        TlsFiles strange = STRANGE.write(directory.resolve("stranger"), STRANGE.sign("n2"));
        Files.writeString(
                strange.authority().orElseThrow().path(),
                OURS.pem()); // it trusts us, we do not trust it
        SslContext stranger =
                TlsHandshake.client(
                        MutualTls.open(strange, Settings.defaults(), surroundings, log).forGrpc());
        SslContext server = TlsHandshake.server(member.forGrpc());
        assertThrows(SSLException.class, () -> TlsHandshake.meet(server, stranger));
        assertMeets(server);
    }

    @Test
    void aServerOfAnotherAuthorityIsRefused() throws IOException {
        TlsFiles strange = STRANGE.write(directory.resolve("stranger"), STRANGE.sign("n1"));
        Files.writeString(strange.authority().orElseThrow().path(), OURS.pem());
        SslContext server =
                TlsHandshake.server(
                        MutualTls.open(strange, Settings.defaults(), surroundings, log).forGrpc());
        SslContext member = TlsHandshake.client(open("n2", OURS, two).forGrpc());
        assertThrows(SSLException.class, () -> TlsHandshake.meet(server, member));
    }

    @Test
    void aClientWithoutACertificateIsRefused() throws IOException {
        MutualTls member = open("n2", OURS, two);
        SslContext nameless =
                TlsHandshake.client(
                        new GrpcTlsConfig(member.keyManager(), member.trustManager(), false));
        SslContext server = TlsHandshake.server(open("n1", OURS, one).forGrpc());
        assertThrows(SSLException.class, () -> TlsHandshake.meet(server, nameless));
        assertMeets(server);
    }

    @Test
    void aServerThatItsCertificateDoesNotNameIsRefused() throws IOException {
        SslContext client = TlsHandshake.client(open("n2", OURS, two).forGrpc());
        SslContext server = TlsHandshake.server(open("n1", OURS, one).forGrpc());
        assertEquals(
                Authority.serial(one), TlsHandshake.meet(server, client, "localhost").ofServer());
        assertThrows(
                SSLException.class, () -> TlsHandshake.meet(server, client, "one.example.com"));
    }

    @Test
    void anExpiredCertificateIsReportedAndRefusedByOthers() throws IOException {
        Instant until = Instant.parse("2025-03-01T00:00:00Z");
        MutualTls expired = open("n3", OURS, OURS.sign("n3", "EC", until));
        assertEquals(
                "[WARNING raft.tls: certificate CN=n3 expired at 2025-03-01T00:00:00Z]",
                log.lines().toString());
        SslContext server = TlsHandshake.server(open("n1", OURS, one).forGrpc());
        assertThrows(
                SSLException.class,
                () -> TlsHandshake.meet(server, TlsHandshake.client(expired.forGrpc())));
        assertMeets(server);
    }

    @Test
    void newCertificatesAreUsedWithoutARestart() throws IOException {
        MutualTls serving = open("n1", OURS, one);
        MutualTls asking = open("n2", OURS, two);
        SslContext client = TlsHandshake.client(asking.forGrpc());
        SslContext server = TlsHandshake.server(serving.forGrpc());
        assertEquals(
                new TlsHandshake.Met(Authority.serial(one), Authority.serial(two)),
                TlsHandshake.meet(server, client));

        KeyedCertificate newOne = OURS.sign("n1");
        KeyedCertificate newTwo = OURS.sign("n2", "RSA", Instant.now().plusSeconds(3600));
        OURS.write(directory.resolve("n1"), newOne);
        OURS.write(directory.resolve("n2"), newTwo);
        assertEquals(
                new TlsHandshake.Met(Authority.serial(one), Authority.serial(two)),
                TlsHandshake.meet(server, client),
                "the files are looked at once a second");
        clock.advance(ReloadingFiles.PAUSE);
        assertEquals(
                new TlsHandshake.Met(Authority.serial(newOne), Authority.serial(newTwo)),
                TlsHandshake.meet(server, client));
        assertEquals(2, log.lines().size(), log.lines()::toString);
        assertTrue(log.lines().getFirst().startsWith("INFO the files of raft.tls were reloaded"));
    }

    @Test
    void anAuthorityIsReplacedWithoutARestart() throws IOException {
        Path authorityOfOne = directory.resolve("n1/ca.pem");
        SslContext server = TlsHandshake.server(open("n1", OURS, one).forGrpc());
        SslContext member = TlsHandshake.client(open("n3", OURS, two).forGrpc());
        TlsFiles strange = STRANGE.write(directory.resolve("n2"), STRANGE.sign("n2"));
        Files.writeString(strange.authority().orElseThrow().path(), OURS.pem());
        SslContext stranger =
                TlsHandshake.client(
                        MutualTls.open(strange, Settings.defaults(), surroundings, log).forGrpc());
        assertThrows(SSLException.class, () -> TlsHandshake.meet(server, stranger));
        assertEquals(Authority.serial(one), TlsHandshake.meet(server, member).ofServer());

        Files.writeString(authorityOfOne, OURS.pem() + STRANGE.pem());
        clock.advance(ReloadingFiles.PAUSE);
        assertEquals(Authority.serial(one), TlsHandshake.meet(server, stranger).ofServer());
        assertEquals(Authority.serial(one), TlsHandshake.meet(server, member).ofServer());

        Files.writeString(authorityOfOne, STRANGE.pem());
        clock.advance(ReloadingFiles.PAUSE);
        assertEquals(Authority.serial(one), TlsHandshake.meet(server, stranger).ofServer());
        assertThrows(
                SSLException.class,
                () -> TlsHandshake.meet(server, member),
                "nor does it resume a session from before");
    }

    @Test
    void brokenFilesLeaveTheLastGoodOnes() throws IOException {
        MutualTls serving = open("n1", OURS, one);
        SslContext client = TlsHandshake.client(open("n2", OURS, two).forGrpc());
        Path key = directory.resolve("n1/key.pem");
        Path certificate = directory.resolve("n1/cert.pem");
        SslContext server = TlsHandshake.server(serving.forGrpc());
        KeyedCertificate renewed = OURS.sign("n1");
        Files.writeString(certificate, renewed.certificatePem()); // its key comes later
        for (int i = 0; i < 3; i++) {
            clock.advance(ReloadingFiles.PAUSE);
            assertEquals(Authority.serial(one), TlsHandshake.meet(server, client).ofServer());
        }
        assertEquals(List.of(one.certificate()), inUse(serving, "raft.tls.cert"));
        assertEquals(1, log.lines().size(), log.lines()::toString);
        assertTrue(log.lines().getFirst().contains("the previous ones stay in use: raft.tls.key"));

        Files.delete(key);
        clock.advance(ReloadingFiles.PAUSE);
        assertEquals(Authority.serial(one), TlsHandshake.meet(server, client).ofServer());
        assertTrue(log.lines().getLast().contains(key + " does not exist"));

        Path written = Files.writeString(key.resolveSibling("new.pem"), renewed.keyPem());
        Files.move(written, key, StandardCopyOption.ATOMIC_MOVE);
        clock.advance(ReloadingFiles.PAUSE);
        assertEquals(
                List.of(renewed.certificate()),
                inUse(serving, "raft.tls.cert"),
                "without a handshake");
        assertEquals(Authority.serial(renewed), TlsHandshake.meet(server, client).ofServer());
        assertTrue(log.lines().getLast().startsWith("INFO "), log.lines()::toString);
    }

    @Test
    void aHandshakeInProgressKeepsTheKeyOfItsCertificate() throws IOException {
        MutualTls serving = open("n1", OURS, one);
        String alias =
                String.valueOf(serving.keyManager().chooseEngineServerAlias("EC", null, null));
        OURS.write(directory.resolve("n1"), OURS.sign("n1"));
        clock.advance(Duration.ofMinutes(1));
        String next =
                String.valueOf(serving.keyManager().chooseEngineServerAlias("EC", null, null));
        assertTrue(!alias.equals(next), next);
        assertEquals(one.key(), serving.keyManager().getPrivateKey(alias));
        assertEquals(one.certificate(), serving.keyManager().getCertificateChain(alias)[0]);
    }

    private static List<X509Certificate> inUse(MutualTls tls, String setting) {
        return tls.certificates().getFirst().inUse().getOrDefault(setting, List.of());
    }

    private void assertMeets(SslContext server) throws IOException {
        SslContext member = TlsHandshake.client(open("n2-again", OURS, two).forGrpc());
        assertEquals(
                new TlsHandshake.Met(Authority.serial(one), Authority.serial(two)),
                TlsHandshake.meet(server, member));
    }

    private MutualTls open(String folder, Authority authority, KeyedCertificate member)
            throws IOException {
        TlsFiles files = authority.write(directory.resolve(folder), member);
        return MutualTls.open(files, Settings.defaults(), surroundings, log);
    }
}
