package concord.raft.config;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.Value;
import concord.raft.Calm;
import concord.raft.RaftEngineProvider;
import concord.raft.cluster.Endpoint;
import concord.raft.message.Handshake;
import concord.raft.peer.Links;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Fixed members use their secret, and speak plaintext only in a cluster that has run without it.
@Tag("long")
@Timeout(300)
class OpenClusterTest {

    private static final String SECRET = "cluster.secret=7c41e0b95ad2486f93b1";
    private static final String CLOSE = "raft.tls.self-signed=true";
    private static final String INSECURE = "raft.insecure=true";
    private static final String JOIN = "cluster.join-only=true";
    private static final String BRIEFLY = "cluster.open-timeout=2s";

    private final List<Integer> ports = FreePorts.find(3);
    private final Map<Integer, Concord> running = new ConcurrentHashMap<>();
    private final ExecutorService starts = Executors.newCachedThreadPool();

    @TempDir Path directory;

    @AfterEach
    void stopAll() {
        starts.shutdownNow();
        starts.close();
        running.values().forEach(Concord::close);
    }

    @Test
    void aNewClusterRefusesAMemberWithoutTheSecret() {
        form(SECRET);
        assertStaysOut(settings(2, BRIEFLY));

        add(SECRET, JOIN, "cluster.initial-only=true");
        restart(1, SECRET);
        assertClosed();
    }

    @Test
    void aClosedMemberStartsInPlaintextOnlyAfterADeliberateStep() throws IOException {
        form(SECRET);
        stop(0);
        stop(1);
        Path format = settings(0).get(Settings.DATA_DIR).resolve("format");

        assertStaysOut(settings(0, BRIEFLY));
        Files.delete(format);
        var lost = assertThrows(ConcordException.OpenFailed.class, () -> Concord.open(settings(0)));
        String advice = lost.toString().replaceFirst("(?s).*write these lines into \\S+: ", "");
        Files.write(format, List.of(advice.replaceFirst("\\. Leave.*", "").split(", ", -1)));
        assertStaysOut(settings(0, BRIEFLY));

        for (int number = 0; number < 2; number++) {
            Path file = settings(number).get(Settings.DATA_DIR).resolve("format");
            Files.writeString(file, Files.readString(file).replace("requires-tls=true\n", ""));
        }
        form();
        assertTrue(answersPlaintext(0));
    }

    @Test
    void aClusterWithoutTheSecretGetsNoPlaintextFromANewMember() {
        form();
        assertStaysOut(settings(2, SECRET, JOIN, BRIEFLY));
    }

    @Test
    void aNewMemberFormsNoClusterBesideOneThatIgnoresTheSecret() {
        form();
        Settings newcomer =
                settings(
                        2,
                        SECRET,
                        BRIEFLY,
                        "cluster.members=none",
                        "cluster.discovery=dns",
                        "cluster.dns-name=localhost:" + ports.get(0),
                        "cluster.bootstrap-expect=1",
                        "raft.host=127.0.0.1");

        var refused =
                assertThrows(
                        ConcordException.OpenFailed.class, () -> Concord.open(newcomer).close());
        assertTrue(refused.toString().contains("may be there"), refused::toString);
    }

    @Test
    void anOpenClusterGrowsAndIsClosedOneMemberAtATime() {
        form();
        restart(0, SECRET);
        add(SECRET);
        restart(2, SECRET);
        assertTrue(answersPlaintext(2), "n1 has no secret yet");

        restart(1, SECRET);
        for (int number = 0; number < 3; number++) {
            restart(number, SECRET, CLOSE, INSECURE);
            assertFalse(answersPlaintext(number));
        }
        restart(0, SECRET);
        restart(1, SECRET, INSECURE);
        assertClosed();
    }

    @Test
    void anOpenMemberBeyondLoopbackNeedsTheWayOutOrIsClosed() {
        form();
        stop(0);
        String far = "raft.host=192.0.2.1";
        var engine = new RaftEngineProvider();
        for (String members : List.of("cluster.initial-only=false", "cluster.members=none")) {
            Settings open = settings(0, SECRET, far, "cluster.initial-only=true", members);
            var refused = assertThrows(ConcordException.OpenFailed.class, () -> Concord.open(open));
            assertTrue(refused.toString().contains("this cluster is open"), refused::toString);
            assertThrows(ConcordException.OpenFailed.class, () -> engine.check(open));
        }
        engine.check(settings(0, SECRET, far, INSECURE));
        engine.check(settings(0, SECRET, far, CLOSE));

        start(0, SECRET).join();
        assertTrue(answersPlaintext(0), "a refusal or a check has closed the member");
    }

    @Test
    void aMemberThatRequiresTlsStaysClosedInAnOpenCluster() {
        form();
        restart(0, SECRET);
        add(SECRET, CLOSE);
        assertFalse(answersPlaintext(2));
    }

    @Test
    void aStandaloneMemberGrowsIntoAClosedCluster() {
        Concord.open(settings(0, "cluster.members=none")).close();
        start(0, SECRET, "cluster.members=n0@" + address(0)).join();
        add(SECRET);
        assertClosed();
    }

    @Test
    void aRecoveryHearsAnOpenClusterAndMakesAClosedOne() {
        form();
        stop(0);
        Settings survivor = settings(0, SECRET);
        var refused =
                assertThrows(
                        ConcordException.ConditionFailed.class,
                        () -> Concord.recover(survivor, Set.of("n1")));
        assertTrue(refused.toString().contains("member n1 answers"), refused::toString);

        stop(1);
        Concord.recover(survivor, Set.of("n1"));
        start(0, SECRET).join();
        assertClosed();
    }

    /// Starts `n0` and `n1`.
    private void form(String... more) {
        CompletableFuture.allOf(start(0, more), start(1, more)).join();
        write(0);
    }

    /// Has `n0` add `n2`.
    private void add(String... more) {
        CompletableFuture<Void> started = start(2, more);
        Await.until("n2 to listen", () -> listens(2));
        member(0).cluster().transfer("n0");
        member(0).cluster().add("n2", address(2).toString());
        started.join();
        write(2);
    }

    private CompletableFuture<Void> start(int number, String... more) {
        return CompletableFuture.runAsync(
                () -> running.put(number, Concord.open(settings(number, more))), starts);
    }

    private void stop(int number) {
        requireNonNull(running.remove(number)).close();
    }

    private void restart(int number, String... more) {
        stop(number);
        start(number, more).join();
        write(number);
    }

    private void write(int number) {
        member(number).store().timeout(Duration.ofSeconds(30)).put("key", Value.of(number));
    }

    private Concord member(int number) {
        return requireNonNull(running.get(number));
    }

    private static void assertStaysOut(Settings settings) {
        var refused = assertThrows(ConcordException.OpenFailed.class, () -> Concord.open(settings));
        assertTrue(refused.toString().contains("cluster.secret"), refused::toString);
    }

    private void assertClosed() {
        running.keySet().forEach(it -> assertFalse(answersPlaintext(it), "n" + it + " is open"));
    }

    private boolean listens(int number) {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), ports.get(number))) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private boolean answersPlaintext(int number) {
        try (Links links = new Links("other", () -> "", null, 1 << 20)) {
            return Handshake.ask(links, address(number), Duration.ofSeconds(20))
                    .handle((_, failure) -> failure == null)
                    .join();
        }
    }

    private Endpoint address(int number) {
        return new Endpoint("127.0.0.1", ports.get(number));
    }

    private Settings settings(int number, String... more) {
        String founders = "n0@" + address(0) + ",n1@" + address(1);
        Map<String, String> texts = new HashMap<>(Calm.SETTINGS);
        texts.put("node.id", "n" + number);
        texts.put("data.dir", directory.resolve("n" + number).toString());
        texts.put("raft.port", ports.get(number).toString());
        texts.put("cluster.members", number < 2 ? founders : founders + ",n2@" + address(2));
        texts.put("cluster.open-timeout", "60s");
        for (String setting : more) {
            String[] parts = setting.split("=", 2);
            texts.put(parts[0], parts[1]);
        }
        return Settings.parse(texts);
    }
}
