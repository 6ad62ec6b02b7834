package concord.raft.apply;

import concord.core.spi.Image;
import concord.core.spi.Machine;
import concord.core.value.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Hashes the state when the log requests it: SHA-256 of the snapshot as it would be written at
/// that index. The state is captured in constant time and hashed while writes continue.
///
/// Requests can arrive faster than hashing completes, so only the newest capture is queued: each
/// capture keeps the store from discarding the versions that it references.
public final class StateCheck implements AutoCloseable {

    /// The number of recent hashes retained.
    private static final int KEPT = 8;

    private record Captured(long index, Image image) {}

    private final Machine machine;
    private final ConcurrentSkipListMap<Long, CompletableFuture<String>> hashes =
            new ConcurrentSkipListMap<>();
    private final AtomicReference<@Nullable Captured> next = new AtomicReference<>();
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("concord-check").factory());

    public StateCheck(Machine machine) {
        this.machine = machine;
    }

    /// Hashes the state, which is at this index. Called on the apply thread.
    public void at(long index) {
        Captured overtaken = next.getAndSet(new Captured(index, machine.capture()));
        if (overtaken == null) {
            thread.execute(this::hashNext);
        } else {
            drop(overtaken);
        }
        trim();
    }

    /// Skips a replayed check, which was compared before this member restarted.
    public void skip(long index) {
        refuse(index);
        trim();
    }

    private void hashNext() {
        Captured captured = next.getAndSet(null);
        if (captured == null) {
            return;
        }
        CompletableFuture<String> hash = of(captured.index);
        try (Image image = captured.image) {
            hash.complete(hash(image));
        } catch (IOException | RuntimeException e) {
            hash.completeExceptionally(e);
        }
    }

    private void drop(Captured captured) {
        captured.image.close();
        refuse(captured.index);
    }

    private void refuse(long index) {
        of(index)
                .completeExceptionally(
                        new IllegalStateException("the state at " + index + " was not hashed"));
    }

    private void trim() {
        while (hashes.size() > KEPT) {
            hashes.pollFirstEntry();
        }
    }

    /// The hash at an index; completes after this member reaches it.
    public CompletableFuture<String> of(long index) {
        return hashes.computeIfAbsent(index, absent -> new CompletableFuture<>());
    }

    private static String hash(Image image) throws IOException {
        MessageDigest digest = Sha256.digest();
        try (OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
            image.writeTo(out);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    @Override
    public void close() {
        thread.shutdownNow();
        Captured left = next.getAndSet(null);
        if (left != null) {
            drop(left);
        }
    }
}
