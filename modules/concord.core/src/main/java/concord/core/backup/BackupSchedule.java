package concord.core.backup;

import concord.core.Backup;
import concord.core.Role;
import concord.core.Settings;
import concord.core.spi.Engine;
import concord.core.spi.Event;
import concord.core.spi.Surroundings;
import concord.core.spi.VitalThreads;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs scheduled backups on the leader: creates one when the newest is older than the interval,
/// then applies retention. A new leader without a backup creates one immediately.
public final class BackupSchedule implements AutoCloseable {

    /// Bounds each sleep, because clocks jump and leaders change.
    private static final long LONGEST_SLEEP_MILLIS = 1_000;

    /// The delay after a failed backup.
    private static final long PAUSE_MILLIS = 30_000;

    private final LocalBackups backups;
    private final Engine engine;
    private final Settings settings;
    private final Consumer<Event> events;
    private final InstantSource clock;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final @Nullable Thread thread;

    /// Starts the schedule if an interval is configured.
    public BackupSchedule(
            LocalBackups backups,
            Engine engine,
            Settings settings,
            Consumer<Event> events,
            Surroundings surroundings) {
        this.backups = backups;
        this.engine = engine;
        this.settings = settings;
        this.events = events;
        this.clock = surroundings.wallClock();
        Duration interval = settings.get(Settings.BACKUP_INTERVAL);
        this.thread =
                interval.isZero()
                        ? null
                        : new VitalThreads(engine::stop)
                                .thread("concord-backup")
                                .start(() -> run(interval));
    }

    private void run(Duration interval) {
        Instant due = Instant.MIN;
        long sleep = 0;
        while (!isClosedWithin(sleep)) {
            sleep = LONGEST_SLEEP_MILLIS;
            try {
                if (clock.instant().isBefore(due) || engine.status().role() != Role.LEADER) {
                    continue;
                }
                due = newest().plus(interval);
                if (!clock.instant().isBefore(due)) {
                    due = backups.create().createdAt().plus(interval);
                    backups.cleanup();
                }
            } catch (RuntimeException e) { // a bug must not silently end the schedule
                if (closed.getCount() > 0) {
                    events.accept(new Event.BackupFailed(settings.get(Settings.NODE_ID), e));
                }
                sleep = PAUSE_MILLIS;
            }
        }
    }

    /// Returns the creation time of the cluster's newest readable backup. Future timestamps from
    /// skewed clocks are ignored, so they cannot suspend the schedule.
    private Instant newest() {
        Instant now = clock.instant();
        return backups.own().stream()
                .map(Backup::createdAt)
                .filter(time -> !time.isAfter(now))
                .findFirst()
                .orElse(Instant.EPOCH);
    }

    private boolean isClosedWithin(long millis) {
        try {
            return closed.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /// Stops the schedule and aborts a running backup.
    @Override
    public void close() {
        closed.countDown();
        Thread running = thread;
        if (running == null) {
            return;
        }
        running.interrupt();
        try {
            running.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
