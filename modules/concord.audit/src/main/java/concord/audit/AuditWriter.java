package concord.audit;

import static java.lang.System.Logger.Level.ERROR;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import concord.audit.AuditQueue.Slot;
import concord.core.ConcordException;
import concord.core.audit.AuditAnchor;
import concord.core.log.QueuedLogger;
import concord.core.request.Footprint;
import concord.core.spi.OperationEnd;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The single thread that formats queued events, appends them in batches and syncs them to disk.
///
/// A failed write is retried every second, with the same bytes at the same offset. Until it
/// succeeds, no slots are freed and [#failure()] gives the reason.
final class AuditWriter implements Runnable {

    private static final int BATCH_BYTES = 1 << 18;

    private static final long IDLE_NANOS = 60_000_000_000L;
    private static final long RETRY_NANOS = 1_000_000_000L;

    /// How often a caller that waits for its line looks whether the disk has failed.
    private static final long FAILURE_LOOK_NANOS = 100_000_000L;

    /// How long the writer retries during shutdown. A server has less than five seconds to stop,
    /// and lost lines must still be logged.
    private static final Duration CLOSE_LIMIT = Duration.ofMillis(2500);

    private final System.Logger log = QueuedLogger.named("concord.audit");
    private final AuditQueue queue;
    private final LineWriter lines;
    private final Journal journal;
    private final InstantSource clock;
    private final long syncNanos;
    private final int retentionDays;
    private final LongAdder dropped = new LongAdder();
    private final Thread thread;

    private final AtomicLong written = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();
    private volatile @Nullable String failure;
    private volatile boolean closing;
    private volatile boolean ended;
    private volatile boolean died;
    private volatile long closeBy;

    /// The files that retention has deleted, until a line records them.
    private final List<TrailFile> deletedUntold = new ArrayList<>();

    /// The files that were taken from the trail, until a line records them.
    private final Queue<TrailFile> displacedUntold = new ArrayDeque<>();

    /// The operations whose lines are formatted but not yet written.
    private final List<AuditEvent.Asked> unwritten = new ArrayList<>();

    private long droppedTold;
    private long syncedAt = System.nanoTime();

    /// The number of lines formatted but not yet written.
    private int pending;

    /// The number of slots to free once they are written.
    private int pendingSlots;

    AuditWriter(
            AuditQueue queue,
            LineWriter lines,
            Journal journal,
            InstantSource clock,
            Duration syncInterval,
            int retentionDays) {
        this.queue = queue;
        this.lines = lines;
        this.journal = journal;
        this.clock = clock;
        this.syncNanos = syncInterval.toNanos();
        this.retentionDays = retentionDays;
        this.thread = Thread.ofPlatform().name("concord-audit").daemon().unstarted(this);
    }

    void start() {
        thread.start();
    }

    /// Returns the number of lines written since startup.
    long written() {
        return written.get();
    }

    /// Returns the number of lines lost.
    long dropped() {
        return dropped.sum();
    }

    /// Returns the number of I/O failures.
    long failures() {
        return failures.get();
    }

    /// Returns why writing currently fails, or null if it works.
    @Nullable String failure() {
        return failure;
    }

    /// Whether the thread has ended with a failure, so that nothing more is written.
    boolean hasDied() {
        return died;
    }

    /// Returns whether the writer has terminated.
    boolean isEnded() {
        return ended;
    }

    /// Queues the line of an operation, without blocking.
    AuditEvent.Asked add(Slot slot, Caller caller, OperationEnd end, Footprint footprint) {
        var line = new AuditEvent.Asked(caller, end, footprint, now(), System.nanoTime());
        if (queue.take(slot)) {
            queue.add(line);
        } else {
            dropped.increment();
        }
        return line;
    }

    /// Waits until a line is in the file, unless the disk fails. An interrupt does not end the
    /// wait, since the operation has already succeeded.
    ///
    /// @param limit counts from when it was queued, so that one thread can wait for many lines
    /// @return whether it is in the file
    boolean awaitWritten(AuditEvent.Asked line, Duration limit) {
        boolean wasInterrupted = false;
        while (!line.isWritten && failure == null && !ended) {
            long left = limit.toNanos() - (System.nanoTime() - line.nanos);
            if (left <= 0) {
                break;
            }
            line.waiter = Thread.currentThread();
            if (!line.isWritten) {
                LockSupport.parkNanos(line, Math.min(left, FAILURE_LOOK_NANOS));
                wasInterrupted |= Thread.interrupted();
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        return line.isWritten;
    }

    /// Converts an instant to epoch microseconds.
    static long micros(Instant instant) {
        return instant.getEpochSecond() * 1_000_000 + instant.getNano() / 1_000;
    }

    private long now() {
        return micros(clock.instant());
    }

    @Override
    public void run() {
        try {
            begin();
            while (step()) {
                // until it is closed
            }
        } catch (Throwable e) {
            failures.incrementAndGet();
            failure = "the writer has failed: " + e;
            died = true;
            log.log(ERROR, "The audit trail cannot be written any more. Please report this.", e);
        } finally {
            ended = true;
            queue.signal();
            giveUp();
        }
    }

    /// Rotates to today's file if needed, then applies retention so that deletions are recorded
    /// there.
    private void begin() {
        long now = now();
        if (!journal.isOver(now, 0) || rotate(now)) {
            retain();
        }
    }

    private boolean step() {
        Thread.interrupted(); // an application's interrupt would end every wait at once
        TrailFile displaced = displacedUntold.poll();
        if (displaced != null) {
            tell(new AuditEvent.Told("audit.break", "ok", now(), "file", displaced.toString()));
            flush();
        }
        if (!deletedUntold.isEmpty()) {
            tellOfDeleted();
            flush();
        }
        AuditEvent event = queue.drain();
        if (event == null) {
            if (closing) {
                flush();
                sync();
                return false;
            }
            rest();
            return true;
        }
        while (event != null) {
            AuditEvent after = event.next;
            event.next = null; // or a tenured event would keep younger ones from being collected
            take(event);
            event = after;
        }
        tellOfDropped(); // last, since its timestamp is the newest
        flush();
        return true;
    }

    /// Syncs or sleeps while the queue is empty.
    private void rest() {
        if (journal.isDirty()) {
            long left = syncNanos - (System.nanoTime() - syncedAt);
            if (left > 0) {
                queue.await(left);
            } else {
                sync();
            }
        } else {
            queue.await(IDLE_NANOS);
        }
    }

    private void take(AuditEvent event) {
        switch (event) {
            case AuditEvent.Asked asked -> {
                format(asked);
                unwritten.add(asked);
            }
            case AuditEvent.Told told -> tell(told);
            case AuditEvent.Mark mark -> {
                pendingSlots++;
                flush();
                carryOut(mark);
                return;
            }
        }
        pendingSlots++;
    }

    /// Formats as many lines as the changed keys need.
    private void format(AuditEvent.Asked asked) {
        Iterator<Footprint.Step> keys = asked.footprint.keys().iterator();
        for (int part = 1; part == 1 || keys.hasNext(); part++) {
            makeRoom(asked.micros);
            lines.asked(asked, part, keys);
            pending++;
        }
    }

    private void tell(AuditEvent.Told told) {
        makeRoom(told.micros);
        lines.told(told);
        pending++;
    }

    private void carryOut(AuditEvent.Mark mark) {
        if (mark.kind == AuditEvent.Mark.Kind.ROTATE && !rotate(now())) {
            mark.done.completeExceptionally(
                    new ConcordException.Unavailable(
                            "the audit trail could not be rotated: " + failure));
            return;
        }
        mark.done.complete(null);
    }

    private void tellOfDropped() {
        long now = dropped.sum();
        if (now > droppedTold) {
            tell(
                    new AuditEvent.Told(
                            "audit.dropped", "OVERLOADED", now(), "lines", now - droppedTold));
            droppedTold = now;
        }
    }

    /// Writes a full batch, and rotates if the next line belongs in a new file.
    private void makeRoom(long micros) {
        if (lines.text().length() >= BATCH_BYTES) {
            flush();
        }
        while (needsNewFile(micros)) { // again, if the line of a retention is too recent
            flush();
            if (pending > 0 || !rotate(micros)) { // it is closing, and has given up
                return;
            }
            retain();
        }
        if (isAtStartOfFile()) {
            lines.beginFile();
        }
    }

    private boolean needsNewFile(long micros) {
        return journal.isOver(micros, lines.text().length())
                || (lines.isPast(micros) && !isAtStartOfFile());
    }

    private boolean isAtStartOfFile() {
        return journal.isEmpty() && pending == 0;
    }

    private boolean rotate(long micros) {
        return persist(() -> beginFile(micros), "start a new file of the audit trail");
    }

    /// Deletes expired files. Failures are retried at the next rotation.
    private void retain() {
        deleteExpired();
        tellOfDeleted();
    }

    private void deleteExpired() {
        LocalDate oldest = Journal.today(clock).minusDays(retentionDays);
        try {
            List<TrailFile> deleted = journal.deleteBefore(oldest);
            if (deletedUntold.addAll(deleted)) {
                log.log(
                        INFO,
                        "Files of the audit trail older than {0} days were deleted: {1}.",
                        retentionDays,
                        deleted);
            }
        } catch (IOException e) {
            if (failure == null) {
                log.log(WARNING, "Old files of the audit trail could not be deleted.", e);
            }
        }
    }

    private void tellOfDeleted() {
        List<TrailFile> deleted = List.copyOf(deletedUntold);
        deletedUntold.clear();
        if (!deleted.isEmpty()) {
            tell(
                    new AuditEvent.Told(
                            "audit.retention",
                            "ok",
                            now(),
                            "files",
                            deleted.size(),
                            "first",
                            deleted.getFirst().toString(),
                            "last",
                            deleted.getLast().toString()));
        }
    }

    /// Appends the formatted lines and frees their slots.
    private void flush() {
        if (pending > 0) {
            AuditAnchor last = lines.last();
            if (!persist(() -> append(last), "write the audit trail")) {
                return;
            }
            written.addAndGet(pending);
            pending = 0;
            lines.clear();
            if (System.nanoTime() - syncedAt >= syncNanos) {
                sync();
            }
        }
        for (AuditEvent.Asked line : unwritten) {
            line.isWritten = true;
            LockSupport.unpark(line.waiter);
        }
        unwritten.clear();
        queue.free(pendingSlots);
        pendingSlots = 0;
    }

    private void append(AuditAnchor last) throws IOException {
        if (journal.displaced().isPresent()) {
            beginFile(now());
        }
        journal.append(lines.text(), last);
    }

    private void beginFile(long micros) throws IOException {
        Optional<TrailFile> displaced = journal.displaced();
        journal.rotate(micros);
        if (displaced.isPresent()) {
            displacedUntold.add(displaced.get());
            log.log(
                    ERROR,
                    "Another program has moved, replaced or cut {0}. The audit trail goes on in a new file, and ''concord audit verify'' names the lines that are missing. Do not rotate these files; the member does that itself.",
                    displaced.get());
        }
    }

    private void sync() {
        if (journal.isDirty() && persist(journal::sync, "force the audit trail to the disk")) {
            syncedAt = System.nanoTime();
        }
    }

    @FunctionalInterface
    private interface Step {
        void take() throws IOException;
    }

    /// Retries an I/O action until it succeeds or the shutdown deadline passes.
    private boolean persist(Step step, String what) {
        while (true) {
            try {
                step.take();
                if (failure != null) {
                    failure = null;
                    log.log(INFO, "The audit trail is writable again.");
                }
                return true;
            } catch (IOException e) {
                if (failure == null) {
                    log.log(ERROR, "Cannot " + what + "; trying again every second.", e);
                }
                failure = "cannot " + what + ": " + e.getMessage();
                failures.incrementAndGet();
                queue.signal(); // lets waiting producers fail fast
                deleteExpired(); // on a full disk, no rotation would ever get to it
                if (closing && System.nanoTime() - closeBy >= 0) {
                    return false;
                }
                Thread.interrupted();
                LockSupport.parkNanos(this, closing ? RETRY_NANOS / 10 : RETRY_NANOS);
            }
        }
    }

    /// Fails pending marks and counts unwritten lines as lost.
    private void giveUp() {
        int lost = pending;
        for (AuditEvent event = queue.drain(); event != null; event = event.next) {
            if (event instanceof AuditEvent.Mark mark) {
                mark.done.completeExceptionally(
                        new ConcordException.Unavailable("the audit trail is closed"));
            } else {
                lost++;
            }
        }
        if (lost > 0) {
            dropped.add(lost);
            log.log(
                    ERROR,
                    "{0,number,#} lines of the audit trail are lost, because it {1}.",
                    lost,
                    failure);
        }
        try {
            journal.close();
        } catch (IOException e) {
            log.log(WARNING, "The audit trail could not be closed.", e);
        }
    }

    /// Writes all queued events and stops the thread.
    void close() {
        closeBy = System.nanoTime() + CLOSE_LIMIT.toNanos();
        closing = true;
        LockSupport.unpark(thread);
        boolean interrupted = false;
        while (true) {
            try {
                thread.join();
                break;
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
