package concord.raft;

import concord.core.ConcordException;
import concord.core.spi.Event;
import concord.core.spi.Image;
import concord.core.spi.Machine;
import concord.core.spi.Observer;
import concord.core.spi.Position;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/// Makes snapshots durable and finds the last one again.
///
/// Captured while nothing is applied, in constant time, when enough log has gathered; written on a
/// thread of its own. What is durable replaces old snapshots and the log before it.
final class Snapshots {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    /// One may be on its way to a follower while the next two are written.
    private static final int KEPT = 3;

    private final Machine machine;
    private final Observer observer;
    private final long triggerBytes;
    private final long keepBytes;
    private final DiskRoom room;
    private final Runnable onDurable;
    private final SnapshotFiles files = new SnapshotFiles();
    private final ExecutorService writer =
            Executors.newSingleThreadExecutor(
                    Thread.ofPlatform().daemon().name("concord-snapshot").factory());

    private volatile Path log = Path.of("");
    private volatile long logBytes;
    private volatile long lastBytes;
    private volatile long lastNanos;
    private volatile boolean writing;
    private volatile boolean cancelled;
    private volatile long durableIndex = RaftLog.INVALID_LOG_INDEX;

    /// @param triggerBytes how much log makes a snapshot
    /// @param keepBytes how much log stays at least, for followers that are behind; 0 when there
    ///   are none
    /// @param onDurable called when one is durable
    Snapshots(
            Machine machine,
            Observer observer,
            long triggerBytes,
            long keepBytes,
            DiskRoom room,
            Runnable onDurable) {
        this.machine = machine;
        this.observer = observer;
        this.triggerBytes = triggerBytes;
        this.keepBytes = keepBytes;
        this.room = room;
        this.onDurable = onDurable;
    }

    SimpleStateMachineStorage storage() {
        return files;
    }

    /// Takes a directory to write to.
    void init(RaftStorage raftStorage) throws IOException {
        files.init(raftStorage);
        log = raftStorage.getStorageDir().getCurrentDir().toPath();
    }

    /// A snapshot that was loaded.
    ///
    /// @param at where it stands in the log
    /// @param logTimeMillis log time there
    record Loaded(TermIndex at, long logTimeMillis) {}

    /// Restores the machine from the last snapshot.
    ///
    /// @return what it is, or null when there is none
    /// @throws ConcordException.OpenFailed when it is damaged, or cannot be read
    @Nullable Loaded load() {
        try {
            List<SnapshotFiles.Found> all = files.all();
            return all.isEmpty() ? null : load(all.getFirst());
        } catch (IOException | UncheckedIOException e) {
            throw new ConcordException.OpenFailed(
                    "the snapshots of this member cannot be read ("
                            + e
                            + "). Nothing was changed. Check the disk and the file permissions",
                    e);
        }
    }

    private Loaded load(SnapshotFiles.Found snapshot) throws IOException {
        MessageDigest md5 = MD5FileUtil.newMD5();
        Position position;
        try (InputStream in = LoadingInput.open(snapshot.path(), md5)) {
            position = machine.restore(in);
            in.transferTo(OutputStream.nullOutputStream());
        } catch (ConcordException.Damaged e) {
            throw new ConcordException.OpenFailed(
                    "the snapshot "
                            + snapshot.path()
                            + " is damaged: "
                            + e.getMessage()
                            + ". Nothing was changed. Check the disk. "
                            + Remedy.REBUILD,
                    e);
        }
        MD5Hash sum = MD5Hash.newInstance(md5.digest());
        SnapshotFiles.keepSum(snapshot.path(), sum);
        durable(snapshot, sum);
        return new Loaded(snapshot.at(), position.logTimeMillis());
    }

    /// A snapshot is there. Another member's may have come while an older one was written.
    private synchronized void durable(SnapshotFiles.Found snapshot, MD5Hash sum)
            throws IOException {
        if (snapshot.at().getIndex() > durableIndex) {
            files.tell(snapshot, sum);
            lastBytes = Files.size(snapshot.path());
            durableIndex = snapshot.at().getIndex();
        }
    }

    /// Whether there is a snapshot that was not loaded yet.
    boolean isNewerThere() throws IOException {
        List<SnapshotFiles.Found> all = files.all();
        return !all.isEmpty() && all.getFirst().at().getIndex() > durableIndex;
    }

    /// Looks whether the log goes on where the state is, and cuts it, before Ratis opens it and
    /// needs room for a new segment.
    void joinLog() throws IOException {
        Segments segments = Segments.in(log);
        segments.requireFrom(durableIndex);
        segments.delete(segments.cutIndex(durableIndex, keepBytes()));
    }

    /// Deletes old snapshots.
    ///
    /// @return up to which entry the log can be cut, -1 when it cannot
    long cleanUp() throws IOException {
        if (durableIndex < 0) {
            return -1;
        }
        files.deleteOld(room.isShort() ? 1 : KEPT);
        return Segments.in(log).cutIndex(durableIndex, keepBytes());
    }

    /// What is behind the snapshot, and before it at least as much as it is large: while a follower
    /// gets the one, so much of the other may come, and were it cut, the follower would need the
    /// next snapshot.
    private long keepBytes() throws IOException {
        return keepBytes == 0 || room.isShort() ? 0 : logBytes + Math.max(keepBytes, lastBytes);
    }

    /// The index of the last snapshot that is durable, or Ratis' invalid index.
    long durableIndex() {
        return durableIndex;
    }

    /// How much log there is behind the last snapshot.
    long logBytes() {
        return logBytes;
    }

    /// How large the last snapshot is.
    long lastBytes() {
        return lastBytes;
    }

    boolean isWriting() {
        return writing;
    }

    /// How long it took to write the last one.
    long lastNanos() {
        return lastNanos;
    }

    /// Counts an entry that was applied and captures when it is time. On the thread that applies.
    void applied(TermIndex at, int bytes) {
        long gathered = logBytes + bytes; // nobody else adds
        logBytes = gathered;
        if (gathered >= triggerBytes) {
            make(at);
        }
    }

    /// Captures the state, unless the snapshot before is still being written. Nothing may be
    /// applied meanwhile.
    void make(TermIndex at) {
        if (!writing && !writer.isShutdown()) {
            logBytes = 0;
            writing = true;
            Image image = machine.capture();
            writer.execute(() -> write(image, at));
        }
    }

    /// Writes a last snapshot when more than `minLogBytes` of log have gathered and there is room,
    /// and gives up after that long. Only when nothing is applied any more.
    void finish(@Nullable TermIndex at, long minLogBytes, Duration limit) {
        if (at != null && logBytes >= minLogBytes && hasRoom()) {
            make(at);
        }
        writer.shutdown();
        try {
            if (!writer.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                cancelled = true;
                writer.awaitTermination(1, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            cancelled = true;
            Thread.currentThread().interrupt();
        }
    }

    private boolean hasRoom() {
        try {
            return room.has(Math.max(logBytes, lastBytes));
        } catch (IOException e) {
            return false;
        }
    }

    private void write(Image image, TermIndex at) {
        long start = System.nanoTime();
        Path file = files.getSnapshotFile(at.getTerm(), at.getIndex()).toPath();
        try (image) {
            MD5Hash sum = SnapshotFiles.write(image, file, Guarded::new);
            durable(new SnapshotFiles.Found(file, at), sum);
            observer.on(
                    new Event.SnapshotWritten(
                            file,
                            at.getIndex(),
                            Files.size(file),
                            Duration.ofNanos(System.nanoTime() - start)));
            onDurable.run();
        } catch (IOException | RuntimeException e) {
            if (cancelled) {
                LOG.log(System.Logger.Level.DEBUG, "the final snapshot was cancelled", e);
            } else {
                observer.on(new Event.SnapshotFailed(at.getIndex(), e));
            }
        } finally {
            lastNanos = System.nanoTime() - start;
            writing = false;
        }
    }

    /// Ends a write that a stopping member can no longer wait for, or that there is no room for.
    private final class Guarded extends OutputStream {
        private static final int LOOK_EVERY_BYTES = 1 << 20;

        private final OutputStream target;
        private long unseen;

        Guarded(OutputStream target) {
            this.target = target;
        }

        @Override
        public void write(int b) throws IOException {
            target.write(b);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (cancelled) {
                throw new InterruptedIOException("the member is stopping; all data is in the log");
            }
            unseen += length;
            if (unseen >= LOOK_EVERY_BYTES) {
                unseen = 0;
                if (room.isUsedUp()) {
                    throw new IOException("not enough free space on the disk of data.dir");
                }
            }
            target.write(bytes, offset, length);
        }

        @Override
        public void close() throws IOException {
            target.close();
        }
    }
}
