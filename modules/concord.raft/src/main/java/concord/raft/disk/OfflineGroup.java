package concord.raft.disk;

import concord.core.ConcordException;
import concord.core.spi.Machine;
import concord.core.spi.Observer;
import concord.core.spi.Position;
import concord.raft.commit.LogEntry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.util.SizeInBytes;
import org.jspecify.annotations.Nullable;

/// A Raft group on disk, read with Ratis' readers and without an election. All log entries are
/// used, committed or not, because this member alone decides.
public final class OfflineGroup implements AutoCloseable {

    /// A closed segment and its last entry.
    private static final Pattern CLOSED = Pattern.compile("log_\\d+-(\\d+)");

    private final RaftStorageImpl storage;
    private final RaftStorageDirectory directory;
    private final SizeInBytes entryMaxBytes;
    private long lastIndex = -1;

    private OfflineGroup(RaftStorageImpl storage, long entryMaxBytes) {
        this.storage = storage;
        this.directory = storage.getStorageDir();
        this.entryMaxBytes = SizeInBytes.valueOf(entryMaxBytes);
    }

    /// Opens a group, which no server may have open.
    ///
    /// @param entryMaxBytes the largest entry of its log
    public static OfflineGroup open(Path directory, long entryMaxBytes) throws IOException {
        return new OfflineGroup(
                StoredMembership.storage(directory, RaftStorage.StartupOption.RECOVER),
                entryMaxBytes);
    }

    public RaftStorageImpl storage() {
        return storage;
    }

    /// The index of the last entry when the log was last read, or -1.
    public long lastIndex() {
        return lastIndex;
    }

    /// The stored term.
    public long term() throws IOException {
        return storage.getMetadataFile().getMetadata().getTerm();
    }

    /// The newest configuration in the group's files.
    public Optional<RaftConfiguration> configuration() throws IOException {
        Newest newest = new Newest(StoredMembership.members(root()).orElse(null));
        read(newest::see);
        return Optional.ofNullable(newest.configuration);
    }

    /// All configurations in the group's files. Gaps in the log do not matter here.
    List<RaftConfiguration> configurations() throws IOException {
        List<RaftConfiguration> all = new ArrayList<>();
        StoredMembership.members(root()).ifPresent(all::add);
        for (LogSegmentPath segment : segments()) {
            read(
                    segment,
                    entry -> {
                        if (entry.hasConfigurationEntry()) {
                            all.add(LogProtoUtils.toRaftConfiguration(entry));
                        }
                    });
        }
        return all;
    }

    private static final class Newest {
        private @Nullable RaftConfiguration configuration;

        Newest(@Nullable RaftConfiguration kept) {
            this.configuration = kept;
        }

        void see(LogEntryProto entry) {
            RaftConfiguration known = configuration;
            if (entry.hasConfigurationEntry()
                    && (known == null || entry.getIndex() >= known.getLogEntryIndex())) {
                configuration = LogProtoUtils.toRaftConfiguration(entry);
            }
        }
    }

    /// Replays the snapshot and the whole log into a fresh machine.
    ///
    /// @param commands returns the commands to apply for the entry at an index
    /// @return the position of the last entry
    public TermIndex replay(
            Machine machine, Observer observer, BiFunction<Long, LogEntry, ByteBuffer> commands)
            throws IOException {
        Snapshots snapshots =
                new Snapshots(
                        machine,
                        observer,
                        Long.MAX_VALUE,
                        Long.MAX_VALUE,
                        new DiskSpace(root(), 0),
                        () -> {});
        try {
            snapshots.init(storage);
            Snapshots.@Nullable Loaded loaded = snapshots.load();
            Replay replay =
                    new Replay(
                            machine,
                            commands,
                            loaded == null ? TermIndex.INITIAL_VALUE : loaded.at());
            read(replay::take);
            return replay.at;
        } finally {
            snapshots.finish(null, 0, Duration.ZERO);
        }
    }

    /// Applies consecutive entries to a machine that no member serves from.
    public static final class Replay {
        private final Machine machine;
        private final BiFunction<Long, LogEntry, ByteBuffer> commands;
        private TermIndex at;

        public Replay(
                Machine machine, BiFunction<Long, LogEntry, ByteBuffer> commands, TermIndex start) {
            this.commands = commands;
            this.machine = machine;
            this.at = start;
        }

        public void take(LogEntryProto proto) {
            TermIndex next = TermIndex.valueOf(proto);
            if (next.getIndex() <= at.getIndex()) {
                return; // covered by the snapshot
            }
            if (next.getIndex() != at.getIndex() + 1) {
                throw gap(at.getIndex(), next.getIndex());
            }
            at = next;
            if (proto.hasStateMachineLogEntry()) {
                apply(
                        LogEntry.read(
                                proto.getStateMachineLogEntry()
                                        .getLogData()
                                        .asReadOnlyByteBuffer()));
            }
        }

        private void apply(LogEntry entry) {
            Position position = new Position(at.getTerm(), at.getIndex(), entry.logTimeMillis());
            if (machine.admit(entry.origin())) {
                machine.apply(
                        position, entry.commandFormat(), commands.apply(at.getIndex(), entry));
            } else {
                machine.apply(position, List.of());
            }
        }
    }

    /// Reads the log from its first entry to its last.
    public void read(Consumer<LogEntryProto> entries) throws IOException {
        Order order = new Order(entries);
        for (LogSegmentPath segment : segments()) {
            read(segment, order::see);
            Matcher closed = CLOSED.matcher(segment.getPath().getFileName().toString());
            if (closed.matches() && Long.parseLong(closed.group(1)) != order.last) {
                throw gap(order.last, Long.parseLong(closed.group(1)) + 1);
            }
        }
        lastIndex = order.last;
    }

    private void read(LogSegmentPath segment, Consumer<LogEntryProto> entries) throws IOException {
        LogSegment.readSegmentFile(
                segment.getPath().toFile(),
                segment.getStartEnd(),
                entryMaxBytes,
                CorruptionPolicy.EXCEPTION,
                null,
                entries);
    }

    private static final class Order {
        private final Consumer<LogEntryProto> entries;
        private long last = -1;

        Order(Consumer<LogEntryProto> entries) {
            this.entries = entries;
        }

        void see(LogEntryProto entry) {
            if (last >= 0 && entry.getIndex() != last + 1) {
                throw gap(last, entry.getIndex());
            }
            last = entry.getIndex();
            entries.accept(entry);
        }
    }

    static ConcordException.OpenFailed gap(long last, long next) {
        return new ConcordException.OpenFailed(
                "the log is damaged: entry "
                        + next
                        + " follows "
                        + last
                        + ". Nothing was changed. Recover another member, or move data.dir aside,"
                        + " start and restore a backup (concord backup restore)");
    }

    private List<LogSegmentPath> segments() throws IOException {
        List<LogSegmentPath> segments = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(current())) {
            for (Path file : files) {
                @Nullable LogSegmentPath segment = LogSegmentPath.matchLogSegment(file);
                if (segment != null) {
                    segments.add(segment);
                }
            }
        }
        segments.sort(Comparator.comparing(LogSegmentPath::getStartEnd));
        return segments;
    }

    Path root() {
        return directory.getRoot().toPath();
    }

    Path current() {
        return directory.getCurrentDir().toPath();
    }

    @Override
    public void close() throws IOException {
        storage.close();
    }
}
