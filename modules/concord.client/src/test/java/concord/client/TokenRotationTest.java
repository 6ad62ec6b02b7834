package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Lease;
import concord.core.Put;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.recipe.Lock;
import concord.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A client goes on when its access token is replaced and the old one is revoked.
@Timeout(300)
class TokenRotationTest {

    private final Concord member =
            Concord.inMemory(Settings.builder().set(Settings.AUTH_ENABLED, true).build());
    private final Served served = Served.over(member);
    private final Client.Builder builder = Clients.patient(served.address());
    private volatile String secret = issue();

    @TempDir Path directory;

    @AfterEach
    void stop() {
        served.close();
        member.close();
    }

    private String issue() {
        return member.access().tokens().create("app", List.of("editor")).secret();
    }

    private void revoke(String old) {
        assertTrue(member.access().tokens().revoke(old));
    }

    /// Mounts the token as Kubernetes does: behind a link to a directory, which it swaps.
    private Path mount() throws IOException {
        Path version = Files.createTempDirectory(directory, "version");
        Files.writeString(version.resolve("token"), secret + "\n");
        Path link = Files.createSymbolicLink(directory.resolve("new"), version);
        return Files.move(link, directory.resolve("data"), StandardCopyOption.ATOMIC_MOVE)
                .resolve("token");
    }

    private void rotate() throws IOException {
        String old = secret;
        secret = issue();
        mount();
        revoke(old);
    }

    @Test
    @Tag("long")
    void aLockOutlivesItsTokenAndPassesToItsWaiter() throws Exception {
        Duration ttl = Duration.ofSeconds(12);
        try (Client client = builder.tokenFile(mount()).connect()) {
            Lock lock = client.store().lock("job", ttl);
            Lock.Held held = lock.acquire(Await.PATIENCE).orElseThrow();
            var waiter =
                    CompletableFuture.supplyAsync(
                            () -> lock.acquire(Await.PATIENCE), Thread::startVirtualThread);
            Await.until("the waiter's place", () -> member.store().leases().list().size() == 2);

            rotate();
            List<Lease> before = member.store().leases().list();
            Await.until(
                    "a renewal of both leases",
                    () -> member.store().leases().list().stream().noneMatch(before::contains));

            assertTrue(held.isHeld());
            held.close();
            waiter.get().orElseThrow().close();
        }
    }

    @Test
    @Tag("long")
    void pipelinedWritesApplyOnceAndInOrderAndAWatchSeesEach() throws Exception {
        int writes = 600;
        try (Client client = builder.tokenFile(mount()).connect();
                Watcher watcher = client.store().watch(Watch.key("k"))) {
            List<CompletableFuture<?>> answers = new ArrayList<>();
            for (int i = 0; i < writes; i++) {
                answers.add(client.store().async().put(Put.of("k", Value.of(i))));
                if (i % 50 == 49) { // more often than the server's limit on failed logins
                    answers.get(i - 40).get();
                    rotate();
                }
            }
            answers.forEach(CompletableFuture::join);
            long revision = 0;
            for (int i = 0; i < writes; i++) {
                long next = watcher.next().revision();
                assertTrue(next > revision);
                revision = next;
            }
            var last = client.store().get("k").orElseThrow();
            assertEquals(Value.of(writes - 1), last.value());
            assertEquals(writes, last.version());
            assertEquals(revision, last.modRevision());
        }
    }

    @Test
    @Tag("long")
    void aStreamGoesOn() throws IOException {
        int entries = 200;
        for (int i = 0; i < entries; i++) {
            member.store().put("k/" + i, Value.raw(new byte[100_000]));
        }
        try (Client client = builder.tokenFile(mount()).connect();
                var stream = client.store().stream(Range.prefix("k/"))) {
            rotate();
            assertEquals(entries, stream.count());
        }
    }

    @Test
    void aWatchWaitsForATokenThatComesLateAndInParts() throws IOException {
        Path file = mount();
        try (Client client = builder.tokenFile(file).connect();
                Watcher watcher = client.store().watch(Watch.key("k"))) {
            Files.delete(file);
            revoke(secret);
            long revision = member.store().put("k", 1).revision();
            secret = issue();
            Await.until(
                    "the limit on failed logins",
                    () ->
                            assertThrows(ConcordException.class, () -> client.store().get("k"))
                                    instanceof ConcordException.Overloaded);
            for (String part : List.of("", secret.substring(0, 10))) {
                Files.writeString(file, part);
                assertEquals(Optional.empty(), watcher.poll(Duration.ofMillis(300)));
            }

            Files.writeString(file, secret);

            assertTrue(client.store().get("k").isPresent());
            assertEquals(revision, watcher.next().revision());
        }
    }

    @Test
    void aWatchEndsIfNoTokenComes() {
        var now = new AtomicReference<>(Instant.now());
        try (Client client = builder.token(() -> secret).wall(now::get).connect();
                Watcher watcher = client.store().watch(Watch.all())) {
            revoke(secret);
            assertThrows(
                    ConcordException.Unauthorized.class,
                    () -> {
                        while (watcher.poll(Duration.ofMillis(10)).isEmpty()) {
                            now.updateAndGet(it -> it.plusSeconds(60));
                        }
                    });
        }
    }

    @Test
    void aSupplierIsFollowedAndMayFail() {
        var supplied = new AtomicReference<>(Optional.of(secret));
        try (Client client = builder.token(() -> supplied.get().orElseThrow()).connect()) {
            Store store = client.store();
            supplied.set(Optional.empty());
            store.put("k", 1);
            supplied.set(Optional.of(issue()));
            revoke(secret);
            store.put("k", 2);
            assertEquals(2, store.get("k").orElseThrow().version());
        }
    }
}
