package concord.audit;

import concord.core.Setting;
import concord.core.Settings;
import concord.core.spi.Observer;
import concord.core.spi.ObserverProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;

/// Brings what writes the audit trail.
public final class AuditProvider implements ObserverProvider {

    /// What becomes of an operation that cannot be written down.
    enum WhenFull {
        /// It waits for room, and is refused when there is none in time.
        WAIT,
        /// It is carried out, and its line is dropped and counted.
        DROP
    }

    /// `audit.enabled`: whether there is a trail.
    static final Setting<Boolean> ENABLED =
            Setting.flag(
                    "audit.enabled",
                    false,
                    "Whether the member records operations, their callers and their results.");

    /// `audit.dir`: where it is.
    static final Setting<Path> DIR =
            Setting.optionalPath(
                    "audit.dir",
                    "The directory of the audit trail, created if missing; defaults to 'audit' in"
                            + " data.dir.");

    /// `audit.reads`: whether reads are in it.
    static final Setting<Boolean> READS =
            Setting.flag(
                    "audit.reads",
                    false,
                    "Whether reads are recorded too. Refused reads are always recorded.");

    /// `audit.keys`: whether keys are in it.
    static final Setting<Boolean> KEYS =
            Setting.flag(
                    "audit.keys",
                    false,
                    "Whether keys are recorded in clear text in addition to their hashes.");

    /// `audit.when-full`: what happens when it cannot keep up.
    static final Setting<WhenFull> WHEN_FULL =
            Setting.choice(
                    "audit.when-full",
                    WhenFull.WAIT,
                    "What happens when the audit queue is full: the operation waits and is refused"
                            + " after a timeout, or its line is dropped and counted.");

    /// `audit.queue-max-events`: how much may wait to be written.
    static final Setting<Integer> QUEUE_MAX =
            Setting.number(
                    "audit.queue-max-events",
                    32_768,
                    16,
                    10_000_000,
                    "The capacity of the audit queue in lines, including operations in progress.");

    /// `audit.sync-interval`: how often it is forced to the disk.
    static final Setting<Duration> SYNC_INTERVAL =
            Setting.duration(
                    "audit.sync-interval",
                    Duration.ofMillis(100),
                    Duration.ZERO,
                    Duration.ofMinutes(1),
                    "How long written lines may go without an fsync, and so be lost in a power"
                            + " failure; 0s syncs every batch.");

    /// `audit.file-max-bytes`: how large a file becomes.
    static final Setting<Long> FILE_MAX_BYTES =
            Setting.size(
                    "audit.file-max-bytes",
                    100L << 20,
                    1L << 10,
                    4L << 30,
                    "The file size at which the audit trail is rotated.");

    /// `audit.retention-days`: how long it is kept.
    static final Setting<Integer> RETENTION_DAYS =
            Setting.number(
                    "audit.retention-days",
                    90,
                    1,
                    36_500,
                    "How many days the files of the audit trail are kept.");

    private static final List<Setting<?>> ALL =
            List.of(
                    ENABLED,
                    DIR,
                    READS,
                    KEYS,
                    WHEN_FULL,
                    QUEUE_MAX,
                    SYNC_INTERVAL,
                    FILE_MAX_BYTES,
                    RETENTION_DAYS);

    /// Made by the service loader.
    public AuditProvider() {}

    @Override
    public List<Setting<?>> settings() {
        return ALL;
    }

    @Override
    public Observer open(Settings settings) {
        return settings.get(ENABLED)
                ? AuditObserver.open(settings, InstantSource.system(), Disk.REAL)
                : _ -> {};
    }

    /// Where the trail of a member with these settings is.
    static Path directory(Settings settings) {
        Path chosen = settings.get(DIR);
        Path directory =
                chosen.toString().isEmpty()
                        ? settings.get(Settings.DATA_DIR).resolve("audit")
                        : chosen;
        return directory.toAbsolutePath().normalize();
    }
}
