package concord.audit;

import static concord.audit.Trails.lines;
import static concord.audit.Trails.member;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Setting;
import concord.core.Settings;
import concord.core.Value;
import concord.core.WriteOutcome;
import concord.core.audit.AuditCounts;
import concord.core.audit.AuditQuery;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests operations while the disk is full, failing or stalled.
class FullTest {

    private static final InstantSource CLOCK = InstantSource.system();

    @TempDir Path directory;

    private final Faulty disk = new Faulty();

    /// Writes half of what it should, and fails.
    private static final class Faulty implements Disk {
        private volatile boolean full;
        private volatile CountDownLatch still = new CountDownLatch(0);
        private volatile boolean syncFails;

        @Override
        public File open(Path path, OpenOption... options) throws IOException {
            File real = REAL.open(path, options);
            return new File() {
                @Override
                public void write(ByteBuffer bytes, long position) throws IOException {
                    try {
                        still.await();
                    } catch (InterruptedException e) {
                        throw new IOException(e);
                    }
                    if (full) {
                        real.write(bytes.slice(0, bytes.remaining() / 2), position);
                        throw new IOException("No space left on device");
                    }
                    real.write(bytes, position);
                }

                @Override
                public void force() throws IOException {
                    if (syncFails && !path.endsWith(Head.NAME)) {
                        throw new IOException("Input/output error");
                    }
                    real.force();
                }

                @Override
                public void close() throws IOException {
                    real.close();
                }
            };
        }
    }

    private Concord open(String... more) {
        return Trails.member(directory, CLOCK, disk, more);
    }

    private static void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static AuditCounts counts(Concord concord) {
        return concord.spi().vitals().audit().orElseThrow();
    }

    /// Holds the disk during the put, which would be refused if an earlier line failed first.
    private void fill(Concord concord) {
        disk.still = new CountDownLatch(1);
        var _ = concord.store().async().put("unwritten", Value.of(1));
        disk.full = true;
        disk.still.countDown();
        await(() -> counts(concord).failures() > 0);
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLineThatWaitsKeepsNoValueInTheHeap() {
        try (Concord concord = open("audit.when-full", "drop")) {
            disk.still = new CountDownLatch(1);
            try {
                concord.store().put("a", Value.of(1));
                concord.store().put("a", Value.of(2));
                var value = new WeakReference<>(concord.store().get("a").orElseThrow().value());
                concord.store().put("a", Value.of(3));
                concord.store().compact(concord.store().put("a", Value.of(4)).revision());
                await(() -> {
                    concord.store().put("b", Value.of(1));
                    System.gc();
                    return value.refersTo(null);
                });
            } finally {
                disk.still.countDown();
            }
        }
    }

    @Test
    void aWriteWhoseLineIsNotWrittenIsNotAcknowledged() {
        try (Concord concord = open("limits.operation-timeout", "200ms")) {
            await(() -> counts(concord).waiting() == 0);
            disk.still = new CountDownLatch(1);
            try {
                var blocking =
                        assertThrows(
                                ConcordException.Unavailable.class,
                                () -> Trails.put(concord, 0, 1));
                assertEquals(WriteOutcome.APPLIED, blocking.outcome());
                var later = concord.store().async().put("later", Value.of(1));
                assertInstanceOf(
                        ConcordException.Unavailable.class,
                        assertThrows(CompletionException.class, later::join).getCause());
            } finally {
                disk.still.countDown();
            }
        }
        assertEquals(2, lines(new FileTrail(directory), AuditQuery.ALL.operation("kv.put")).size());
    }

    private long syncedLines() {
        try {
            return Head.read(directory).map(head -> head.last().sequence()).orElse(0L);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aSyncThatFailsRefusesOperationsAndIsRepeated() {
        try (Concord concord = open()) {
            await(() ->
                    counts(concord).waiting() == 0 && syncedLines() == counts(concord).written());
            long synced = syncedLines();
            disk.syncFails = true;
            var _ = concord.store().async().put("unsynced", Value.of(1));
            await(() -> counts(concord).failures() > 0);
            assertThrows(ConcordException.Unavailable.class, () -> Trails.put(concord, 0, 1));
            assertEquals(synced, syncedLines());

            disk.syncFails = false;
            await(() -> syncedLines() > synced);
        }
        assertTrue(Trails.verify(directory).holds());
    }

    @Test
    @Tag("long")
    void theTrailDoesNotUseUpTheReserve() {
        Settings settings =
                Trails.settings(directory).toBuilder()
                        .set(Settings.DATA_DIR, directory)
                        .set(
                                Setting.size("limits.disk-reserve", 1, 1, Long.MAX_VALUE, ""),
                                1L << 60)
                        .set(AuditProvider.ENABLED, true)
                        .build();
        try (Concord concord = Concord.inMemory(settings)) {
            await(() -> counts(concord).failures() > 0 || counts(concord).written() > 0);
            var refused =
                    assertThrows(
                            ConcordException.Unavailable.class, () -> Trails.put(concord, 0, 1));
            assertTrue(refused.toString().contains("limits.disk-reserve"), refused::toString);
        }
    }

    @Test
    @Tag("long")
    void expiredFilesAreDeletedWhileTheDiskIsFull() throws IOException {
        Trails.Clock clock = new Trails.Clock("2026-01-01T12:00:00Z");
        Disk headWritable =
                (path, options) ->
                        (path.endsWith("audit.head") ? Disk.REAL : disk).open(path, options);
        try (Concord concord = member(directory, clock, headWritable)) {
            concord.access().audit().rotate();
            await(() -> counts(concord).waiting() == 0);
            Path old = Trails.files(directory).getFirst();
            Path cut = Files.createFile(Path.of(old + ".cut"));
            fill(concord);
            clock.set("2027-01-01T12:00:00Z");
            long failures = counts(concord).failures();
            await(() -> !Files.exists(old) || counts(concord).failures() > failures + 1);
            assertFalse(Files.exists(old));
            assertFalse(Files.exists(cut));
            disk.full = false;
        }
        assertEquals(
                1,
                lines(new FileTrail(directory), AuditQuery.ALL.operation("audit.retention"))
                        .stream()
                        .filter(it -> it.contains("audit_2026-01-01.jsonl"))
                        .count());
        assertTrue(Trails.verify(directory).holds());
    }

    @Test
    void operationsAreRefusedUntilThereIsRoom() {
        try (Concord concord = open()) {
            concord.store().put("before", Value.of(1));
            fill(concord);
            long revision = concord.status().revision();
            var refused =
                    assertThrows(
                            ConcordException.Unavailable.class,
                            () -> concord.store().put("during", Value.of(1)));
            String message = String.valueOf(refused.getMessage());
            assertTrue(message.contains("No space left on device"), message);
            assertTrue(message.contains("nothing was written"), message);
            assertThrows(
                    ConcordException.Unavailable.class,
                    () -> concord.store().async().put("during", Value.of(1)));
            assertEquals(revision, concord.status().revision());
            assertTrue(concord.store().get("before").isPresent(), "reads go on");

            disk.full = false;
            await(() -> counts(concord).waiting() == 0);
            concord.store().put("after", Value.of(1));
            assertEquals(0, counts(concord).dropped());
        }
        assertEquals(3, lines(new FileTrail(directory), AuditQuery.ALL.operation("kv.put")).size());
        assertTrue(Trails.verify(directory).holds());
    }

    @Test
    void operationsGoOnAndLinesAreDroppedAndCountedWhereThatIsChosen() {
        int places = 16;
        try (Concord concord =
                open("audit.when-full", "drop", "audit.queue-max-events", "" + places)) {
            await(() -> counts(concord).waiting() == 0);
            fill(concord);
            Trails.put(concord, 0, 100);
            assertEquals(101 - places, counts(concord).dropped());
            disk.full = false;
            await(() -> counts(concord).waiting() == 0);
        }
        assertTrue(Trails.verify(directory).holds());
        FileTrail trail = new FileTrail(directory);
        assertEquals(places, lines(trail, AuditQuery.ALL.operation("kv.put")).size());
        String dropped = lines(trail, AuditQuery.ALL.operation("audit.dropped")).getFirst();
        assertEquals(Integer.toString(101 - places), member(dropped, "lines"));
    }

    @Test
    @Tag("long")
    void aCallerThatWaitsTooLongForRoomIsRefused() throws Exception {
        int places = 16;
        try (Concord concord =
                open("audit.queue-max-events", "" + places, "limits.operation-timeout", "1s")) {
            await(() -> counts(concord).waiting() == 0);
            disk.still = new CountDownLatch(1);
            for (int i = 0; i < places; i++) {
                var _ = concord.store().async().put("key-" + i, Value.of(i));
            }
            var refused =
                    assertThrows(
                            ConcordException.Overloaded.class,
                            () -> concord.store().put("more", Value.of(1)));
            assertTrue(String.valueOf(refused.getMessage()).contains("nothing was written"));
            Thread waiting = Thread.startVirtualThread(() -> awaitPut(concord));
            disk.still.countDown();
            waiting.join();
        }
        assertEquals(
                places + 1,
                lines(new FileTrail(directory), AuditQuery.ALL.operation("kv.put")).size());
    }

    private static void awaitPut(Concord concord) {
        while (true) {
            try {
                concord.store().put("patient", Value.of(1));
                return;
            } catch (ConcordException.Overloaded e) {
                LockSupport.parkNanos(1_000_000);
            }
        }
    }

    @Test
    @Tag("long")
    void aMemberClosedOnAFullDiskCountsTheLostLines() {
        Concord concord = open();
        concord.store().put("before", Value.of(1));
        fill(concord);
        var audit = concord.access().audit();
        concord.close();
        disk.full = false;
        // The line of the put, and those of the member's end.
        assertTrue(audit.counts().dropped() >= 1);
        try (Concord again = open()) {
            assertTrue(again.access().audit().verify().holds());
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("long")
    void aMemberClosesOnAFullDiskAfterItsClockHasGoneBack() throws IOException {
        Trails.Clock clock = new Trails.Clock("2026-01-01T12:00:00Z");
        Disk headWritable =
                (path, options) ->
                        (path.endsWith(Head.NAME) ? Disk.REAL : disk).open(path, options);
        try (Concord concord = member(directory, clock, headWritable, "audit.when-full", "drop")) {
            fill(concord);
            clock.forward(-60);
            Trails.put(concord, 0, 3);
        }
        assertEquals(1, Trails.files(directory).size());
    }

    /// On a real file system of 1 MB in memory, which needs root to mount.
    @Test
    @Tag("system")
    void aRealDiskThatIsFullLosesNothing() throws Exception {
        run("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", directory.toString());
        try {
            Path trail = directory.resolve("trail");
            try (Concord concord = Trails.member(trail, CLOCK, Disk.REAL)) {
                Trails.put(concord, 0, 5);
                concord.access().audit().verify();
                Path ballast = directory.resolve("ballast");
                try (OutputStream file = Files.newOutputStream(ballast)) {
                    assertThrows(IOException.class, () -> fill(file));
                }
                ConcordException.Unavailable refused = putUntilRefused(concord);
                assertTrue(
                        String.valueOf(refused.getMessage()).contains("No space left on device"),
                        refused::getMessage);
                Files.delete(ballast);
                await(() -> counts(concord).waiting() == 0);
                Trails.put(concord, 0, 5);
                assertEquals(0, counts(concord).dropped());
            }
            assertTrue(Trails.verify(trail).holds());
            long revisions =
                    lines(new FileTrail(trail), AuditQuery.ALL.operation("kv.put").result("ok"))
                            .stream()
                            .map(line -> member(line, "revision"))
                            .distinct()
                            .count();
            assertEquals(written, revisions - 10);
        } finally {
            run("umount", directory.toString());
        }
    }

    private int written;

    private ConcordException.Unavailable putUntilRefused(Concord concord) {
        while (true) {
            try {
                concord.store().put("k", Value.of(1));
                written++;
            } catch (ConcordException.Unavailable e) {
                written += e.outcome() == WriteOutcome.APPLIED ? 1 : 0;
                return e;
            }
        }
    }

    private static void fill(OutputStream file) throws IOException {
        while (true) {
            file.write(new byte[1 << 12]);
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    @Test
    void aTrailThatCannotBeWrittenAtAllStopsTheStart() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        var refused =
                assertThrows(
                        ConcordException.OpenFailed.class,
                        () -> Trails.member(file.resolve("trail")).close());
        assertFalse(String.valueOf(refused.getMessage()).isEmpty());
        assertTrue(String.valueOf(refused.getMessage()).contains("audit.dir"));
    }
}
