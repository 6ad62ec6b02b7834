package concord.core.backup;

import concord.core.Backup;
import concord.core.ConcordException;
import concord.core.Role;
import concord.core.Settings;
import concord.core.engine.Engine;
import concord.core.machine.StoreMachine;
import concord.core.spi.Event;
import concord.core.store.Calls;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Runs scheduled backups on the leader: creates one when the newest is older than the interval. A
/// new leader without a backup creates one immediately, and a follower [steps in][BackupTurns] for
/// a leader with other settings. Retention runs before a backup, which may need the room, and after
/// it. A store that is unwritten or has [lost data][LostData] gets neither.
///
/// It reads only the wall clock, which also dates the backups. Once it is started, only the thread
/// `concord-backup` changes its state.
public final class BackupSchedule implements AutoCloseable {

    /// Bounds each sleep, because clocks jump and leaders change.
    private static final long LONGEST_SLEEP_MILLIS = 1_000;

    /// The delay after a failed backup, in ticks, between which the schedule sleeps.
    private static final int RETRY_TICKS = 30;

    /// A time without a step. It has a beginning, so that a clock that is set back ends it.
    private record Pause(Instant from, Instant until) {

        static final Pause NONE = new Pause(Instant.EPOCH, Instant.EPOCH);

        boolean covers(Instant now) {
            return !now.isBefore(from) && now.isBefore(until);
        }
    }

    private final LocalBackups backups;
    private final LostData lost;
    private final BackupTurns turns;
    private final Engine engine;
    private final Settings settings;
    private final Consumer<Event> events;
    private final InstantSource clock;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Duration interval;
    private final Thread thread =
            Thread.ofPlatform().daemon().name("concord-backup").unstarted(this::run);

    private Pause untilDue = Pause.NONE;
    private int ticksToSkip;
    private boolean hadTurn;

    /// Creates a schedule that has yet to be [started][#start].
    public BackupSchedule(
            LocalBackups backups,
            Calls calls,
            StoreMachine machine,
            Settings settings,
            Consumer<Event> events,
            InstantSource clock) {
        this.backups = backups;
        this.lost = new LostData(backups, calls, machine, settings);
        this.engine = calls.engine();
        this.settings = settings;
        this.events = events;
        this.clock = clock;
        this.interval = settings.get(Settings.BACKUP_INTERVAL);
        this.turns =
                new BackupTurns(calls, machine, interval, settings.get(Settings.OPERATION_TIMEOUT));
    }

    /// Starts the schedule if an interval is configured.
    public void start() {
        if (interval.isZero()) {
            return;
        }
        if (lost.isUnwritten()) {
            quietly(lost::requireNone); // before the first writes can overtake the backups
        }
        thread.start();
    }

    private void run() {
        for (long sleep = 0; !isClosedWithin(sleep); sleep = LONGEST_SLEEP_MILLIS) {
            tick();
        }
    }

    private void tick() {
        boolean isLeader = engine.status().role() == Role.LEADER;
        boolean hasTurn = isLeader || (hasLeader() && turns.isOpen());
        if (hasTurn != hadTurn) {
            hadTurn = hasTurn;
            untilDue = Pause.NONE;
        }
        // A former leader has backups of its own to delete.
        boolean hasWork = hasTurn || (backups.isPrivate() && hasLeader());
        ticksToSkip = Math.max(0, ticksToSkip - 1);
        try {
            quietly(lost::save);
            Instant now = clock.instant();
            if (hasWork && ticksToSkip == 0 && !untilDue.covers(now)) {
                untilDue = new Pause(now, step(hasTurn, isLeader, now));
            }
        } catch (Throwable e) { // neither a bug nor a full heap ends the schedule
            ticksToSkip = RETRY_TICKS;
            failed(e);
        }
    }

    /// @return when the next step is due
    private Instant step(boolean hasTurn, boolean isLeader, Instant now) {
        lost.requireNone();
        if (lost.isUnwritten()) {
            return now;
        }
        try {
            backups.cleanup();
        } catch (ConcordException e) { // a file that cannot be deleted must not prevent a backup
            failed(e);
        }
        Instant due = (hasTurn ? newest() : now).plus(interval);
        if (hasTurn && !now.isBefore(due) && turns.take(isLeader)) {
            due = backups.create().createdAt().plus(interval);
            turns.done();
            backups.cleanup();
        }
        return due;
    }

    private boolean hasLeader() {
        return engine.status().leader().isPresent();
    }

    private void quietly(Runnable check) {
        try {
            if (hasLeader()) {
                check.run();
            }
        } catch (ConcordException e) {
            // The leader's next step repeats it, and reports a failure.
        }
    }

    private void failed(Throwable e) {
        if (closed.getCount() > 0) {
            events.accept(new Event.BackupFailed(settings.get(Settings.NODE_ID), e));
        }
    }

    /// Returns the creation time of the cluster's newest complete backup. Future timestamps from
    /// skewed clocks are ignored, so they cannot suspend the schedule.
    private Instant newest() {
        Instant now = clock.instant();
        return backups.own().stream()
                .filter(backup -> backup.warning().isEmpty())
                .map(Backup::createdAt)
                .filter(time -> !time.isAfter(now))
                .findFirst()
                .orElse(Instant.EPOCH);
    }

    private boolean isClosedWithin(long millis) {
        try {
            return closed.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            return closed.getCount() == 0; // otherwise it is the application's
        }
    }

    /// Stops the schedule and aborts a running backup.
    @Override
    public void close() {
        closed.countDown();
        if (interval.isZero()) {
            return;
        }
        thread.interrupt();
        try {
            thread.join();
            quietly(lost::save);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
