package concord.core.backup;

import static concord.core.WriteOutcome.NOT_APPLIED;

import concord.core.Backup;
import concord.core.BackupDownload;
import concord.core.Backups;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Restored;
import concord.core.Settings;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.engine.MemoryBounds;
import concord.core.engine.Surviving;
import concord.core.log.QueuedLogger;
import concord.core.machine.BackupFormat;
import concord.core.machine.BackupImage;
import concord.core.machine.BackupSurvey;
import concord.core.machine.StoreMachine;
import concord.core.request.Context;
import concord.core.spi.Event;
import concord.core.store.Calls;
import concord.core.value.DiskReserve;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The backups of the local member.
public final class LocalBackups implements Backups {

    private static final Duration LONGEST_KEPT = Duration.ofDays(36_500);

    private final Calls calls;
    private final Context context;
    private final StoreMachine machine;
    private final Settings settings;
    private final String release;
    private final Consumer<Event> events;
    private final InstantSource clock;
    private final BackupDirectory directory;

    /// Held while a [Salvage] may keep a copy of the state. It guards no field.
    private final ReentrantLock salvaging = new ReentrantLock();

    /// Backups in the directory of the settings.
    public LocalBackups(
            Calls calls,
            Context context,
            StoreMachine machine,
            Settings settings,
            String release,
            Consumer<Event> events,
            InstantSource clock) {
        this.calls = calls;
        this.context = context;
        this.machine = machine;
        this.settings = settings;
        this.release = release;
        this.events = events;
        this.clock = clock;
        this.directory = new BackupDirectory(settings.backupDirectory(), DiskReserve.of(settings));
    }

    /// Deletes the files of killed writers and closes the rest to other users, when a durable
    /// member starts.
    public void deleteLeftovers() {
        try {
            directory.deleteLeftovers(clock.instant());
            directory.protect();
        } catch (ConcordException.Unavailable e) {
            // The store works without the directory, and the first backup reports it.
        }
    }

    /// Whether no other member uses the directory.
    boolean isPrivate() {
        return directory.isPrivate();
    }

    @Override
    public Backup create() {
        return made(
                true,
                (image, about) -> {
                    if (about.mayBeIncomplete()) {
                        requireNewest(about.revision());
                    }
                    return directory.keep(about, out -> BackupFormat.write(image, about, out));
                });
    }

    /// The stored backup with the latest name is the one that is restored.
    private void requireNewest(long revision) {
        for (Backup stored : own()) {
            if (stored.revision() > revision) {
                throw new ConcordException.Unavailable(
                        "this member has no majority, and "
                                + stored.name()
                                + " is ahead of its revision "
                                + revision
                                + ". Nothing was stored; use that backup, or download this member's");
            }
        }
    }

    @Override
    public BackupDownload download() {
        BackupDirectory.Written[] written = new BackupDirectory.Written[1];
        Backup backup =
                made(
                        false,
                        (image, about) -> {
                            written[0] =
                                    directory.write(out -> BackupFormat.write(image, about, out));
                            return named(written[0].whole());
                        });
        return new Download(backup, written[0]);
    }

    private record Download(Backup backup, BackupDirectory.Written written)
            implements BackupDownload {

        @Override
        public InputStream stream() {
            return written.stream();
        }

        @Override
        public void close() {
            written.close();
        }
    }

    @Override
    public BackupDownload download(String name) {
        Backup backup = verify(name);
        Path file = directory.find(name);
        try {
            return new Stored(backup, Files.newInputStream(file));
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private record Stored(Backup backup, InputStream stream) implements BackupDownload {

        @Override
        public void close() {
            try {
                stream.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @FunctionalInterface
    private interface Making {
        Backup make(BackupImage image, BackupFormat.About about);
    }

    private Backup made(boolean kept, Making making) {
        long start = System.nanoTime();
        Backup backup = calls.awaitMajority(context) ? complete(making) : salvaged(making);
        events.accept(
                new Event.BackupMade(
                        settings.get(Settings.NODE_ID),
                        backup.name(),
                        backup.revision(),
                        backup.keys(),
                        backup.bytes(),
                        Duration.ofNanos(System.nanoTime() - start),
                        kept));
        return backup;
    }

    private Backup complete(Making making) {
        try (BackupImage image = image()) {
            return making.make(image, about(image, false));
        }
    }

    private Backup salvaged(Making making) {
        salvaging.lock();
        try (BackupImage image =
                Salvage.capture((Surviving) calls.engine(), machine, MemoryBounds.of(settings))) {
            Backup backup = making.make(image, about(image, true));
            backup.warning()
                    .ifPresent(it ->
                            QueuedLogger.named("concord").log(System.Logger.Level.WARNING, it));
            return backup;
        } finally {
            salvaging.unlock();
        }
    }

    /// Captures a state that includes all acknowledged writes, after a log entry of its own.
    private BackupImage image() {
        CompletableFuture<BackupImage> asked = machine.backup();
        try {
            calls.write(new Command.Tick(0), reply -> reply, context.timeout());
            return asked.join(); // the entry has been applied here
        } catch (Throwable e) {
            if (!asked.cancel(false)) {
                asked.join().close();
            }
            throw e;
        }
    }

    /// Returns a backup of a store that is small enough to need no file.
    byte[] bytes() throws IOException {
        calls.awaitBarrier(context.reading(Consistency.STRONG));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (BackupImage image = image()) {
            BackupFormat.write(image, about(image, false), out);
        }
        return out.toByteArray();
    }

    private BackupFormat.About about(BackupImage image, boolean mayBeIncomplete) {
        return new BackupFormat.About(
                clock.instant().truncatedTo(ChronoUnit.MILLIS),
                settings.get(Settings.CLUSTER_NAME),
                settings.get(Settings.NODE_ID),
                release,
                image.revision(),
                Instant.ofEpochMilli(image.timeMillis()),
                image.keys(),
                mayBeIncomplete);
    }

    @Override
    public List<Backup> list() {
        return directory.list();
    }

    /// Returns this cluster's readable backups, newest first.
    List<Backup> own() {
        return directory.list(settings.get(Settings.CLUSTER_NAME));
    }

    @Override
    public Backup verify(String name) {
        Path file = directory.find(name);
        try {
            return named(name, BackupDirectory.check(file));
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    @Override
    public Backup verify(InputStream file) {
        try {
            return named(BackupDirectory.check(file));
        } catch (IOException e) {
            throw new ConcordException.Unavailable("the backup cannot be read: " + e, e);
        }
    }

    private static Backup named(BackupFormat.Whole whole) {
        return named(BackupDirectory.name(whole.about()), whole);
    }

    private static Backup named(String name, BackupFormat.Whole whole) {
        return whole.about().named(name, whole.bytes(), whole.stateHash());
    }

    private static ConcordException.Unavailable unreadable(Path file, IOException e) {
        return new ConcordException.Unavailable("cannot read " + file + ": " + e, e);
    }

    @Override
    public Restored restore(String name) {
        Path file = directory.find(name);
        try {
            return restore(file, named(name, BackupDirectory.check(file)));
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    /// Spools the stream to disk, so that nothing is proposed until it is fully verified.
    @Override
    public Restored restore(InputStream file) {
        return directory.borrow(file, (copy, whole) -> restore(copy, named(whole)));
    }

    private Restored restore(Path file, Backup backup) throws IOException {
        requireRoom(file);
        return send(file, backup, OptionalLong::empty);
    }

    /// Restores a verified file for which there is room.
    ///
    /// @param check as for [Restoration#run]
    Restored send(Path file, Backup backup, Supplier<OptionalLong> check) throws IOException {
        requireFormat(file);
        long start = System.nanoTime();
        Reply.Counted done;
        try (InputStream in = Files.newInputStream(file)) {
            done = new Restoration(calls, backup.bytes()).run(in, check);
        }
        events.accept(
                new Event.BackupRestored(
                        settings.get(Settings.NODE_ID),
                        backup.name(),
                        backup.revision(),
                        done.revision(),
                        done.count(),
                        Duration.ofNanos(System.nanoTime() - start)));
        return new Restored(done.revision(), done.count(), backup);
    }

    /// The state machine would refuse a backup that is newer than the entries which carry it.
    private void requireFormat(Path file) throws IOException {
        int written = calls.engine().commandFormat();
        try (InputStream in = Files.newInputStream(file)) {
            if (written != 0 && written < BackupFormat.commandFormat(in)) {
                throw new ConcordException.Unavailable(
                                "not every member is known to read this backup: one has not answered yet,"
                                        + " or needs an upgrade. Start, upgrade or remove that member")
                        .withOutcome(NOT_APPLIED);
            }
        }
    }

    /// Refuses a backup that was dated by a fast clock, since later ones would seem older.
    void requirePast(Backup backup) {
        if (backup.createdAt().isAfter(clock.instant().plus(Duration.ofHours(1)))) {
            throw new ConcordException.InvalidRequest(
                    "it is dated "
                            + backup.createdAt()
                            + ", so its clock or this member's is wrong");
        }
    }

    /// @throws ConcordException.Overloaded if the restore would exceed the store's memory limit
    void requireRoom(Path file) throws IOException {
        MemoryBounds bounds = calls.engine().bounds(MemoryBounds.of(settings));
        long bytes;
        try {
            bytes =
                    BackupSurvey.heldBytes(
                            () -> new BufferedInputStream(Files.newInputStream(file)),
                            Math.max(calls.limits().own(), Runtime.getRuntime().maxMemory() / 4));
        } catch (ConcordException.Damaged e) {
            throw BackupDirectory.refused(e);
        }
        // The replaced state is freed afterwards, so half is charged, up to half of the limit.
        bounds.check(
                machine.heldBytes(bounds.historyBytes()),
                bytes - Math.min(bytes, bounds.storeBytes()) / 2);
    }

    @Override
    public List<Backup> cleanup() {
        return cleanup(
                settings.get(Settings.BACKUP_KEEP_COUNT),
                Duration.ofDays(settings.get(Settings.BACKUP_KEEP_DAYS)));
    }

    @Override
    public List<Backup> cleanup(int keepCount, Duration keepAge) {
        if (keepCount < 0 || keepAge.isNegative() || keepAge.compareTo(LONGEST_KEPT) > 0) {
            throw new ConcordException.InvalidRequest(
                    "keep_count is "
                            + keepCount
                            + " and the retention age is "
                            + keepAge
                            + "; neither may be negative, and the age must not exceed "
                            + LONGEST_KEPT.toDays()
                            + " days");
        }
        List<Backup> deleted =
                directory.cleanup(
                        settings.get(Settings.CLUSTER_NAME), keepCount, keepAge, clock.instant());
        if (!deleted.isEmpty()) {
            events.accept(
                    new Event.BackupsDeleted(
                            settings.get(Settings.NODE_ID),
                            deleted.stream().map(Backup::name).toList()));
        }
        return deleted;
    }
}
