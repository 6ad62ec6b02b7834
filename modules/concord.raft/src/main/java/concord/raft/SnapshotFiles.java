package concord.raft;

import concord.core.spi.Image;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/// The snapshots of a group on disk. Each has its MD5 sum beside it, by which another member checks
/// what it receives.
///
/// Ratis takes a directory that it cannot read in full for one without snapshots, and its clean-up
/// deletes the sum of one that is just being written. So both are done here, and what cannot be
/// read is an error.
final class SnapshotFiles extends SimpleStateMachineStorage {

    private static final System.Logger LOG = System.getLogger("concord.raft");
    private static final String TEMPORARY = ".tmp";

    private volatile Path directory = Path.of("");
    private volatile @Nullable SingleFileSnapshotInfo latest;

    /// A snapshot.
    ///
    /// @param at where it stands in the log
    record Found(Path path, TermIndex at) {}

    /// Takes a group's directory, and deletes what was never finished there.
    @Override
    public void init(RaftStorage storage) throws IOException {
        super.init(storage);
        directory = storage.getStorageDir().getStateMachineDir().toPath();
        Files.createDirectories(directory);
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                if (file.toString().endsWith(TEMPORARY) || isSumOfNothing(file)) {
                    Files.delete(file);
                }
            }
        }
    }

    private static boolean isSumOfNothing(Path file) {
        Matcher name = SNAPSHOT_MD5_REGEX.matcher(file.getFileName().toString());
        return name.matches()
                && !Files.exists(
                        file.resolveSibling(
                                getSnapshotFileName(
                                        Long.parseLong(name.group(1)),
                                        Long.parseLong(name.group(2)))));
    }

    /// The snapshots that are there, the newest first.
    List<Found> all() throws IOException {
        return in(directory);
    }

    /// The snapshots in a directory, the newest first.
    static List<Found> in(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.flatMap(SnapshotFiles::read)
                    .sorted(Comparator.comparing(Found::at).reversed())
                    .toList();
        }
    }

    private static Stream<Found> read(Path path) {
        Matcher name = SNAPSHOT_REGEX.matcher(path.getFileName().toString());
        return name.matches()
                ? Stream.of(
                        new Found(
                                path,
                                TermIndex.valueOf(
                                        Long.parseLong(name.group(1)),
                                        Long.parseLong(name.group(2)))))
                : Stream.empty();
    }

    /// Tells Ratis of a snapshot that is whole and durable.
    void tell(Found snapshot, MD5Hash sum) {
        updateLatestSnapshot(
                new SingleFileSnapshotInfo(
                        new FileInfo(snapshot.path, sum),
                        snapshot.at.getTerm(),
                        snapshot.at.getIndex()));
    }

    /// Ratis' own looks into the directory each time that it is asked and there is none, which is
    /// for every message between members.
    @Override
    public @Nullable SingleFileSnapshotInfo getLatestSnapshot() {
        return latest;
    }

    @Override
    public synchronized @Nullable SingleFileSnapshotInfo updateLatestSnapshot(
            @Nullable SingleFileSnapshotInfo info) {
        latest = info == null ? latest : super.updateLatestSnapshot(info);
        return latest;
    }

    /// Deletes all but the newest.
    void deleteOld(int kept) throws IOException {
        for (Found old : all().stream().skip(kept).toList()) {
            Files.deleteIfExists(old.path);
            Files.deleteIfExists(MD5FileUtil.getDigestFileForFile(old.path.toFile()).toPath());
        }
    }

    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) {
        // see deleteOld
    }

    /// Writes an image to a file and its sum beside it, both durable; or nothing when it throws.
    ///
    /// @param around wraps what is written to
    static MD5Hash write(Image image, Path file, UnaryOperator<OutputStream> around)
            throws IOException {
        Path temporary = file.resolveSibling(file.getFileName() + TEMPORARY);
        try {
            MessageDigest md5 = MD5FileUtil.newMD5();
            try (OutputStream out =
                    new DigestOutputStream(around.apply(Files.newOutputStream(temporary)), md5)) {
                image.writeTo(out);
            }
            MD5Hash sum = MD5Hash.newInstance(md5.digest());
            DataDirectory.force(temporary);
            MD5FileUtil.saveMD5File(file.toFile(), sum);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            DataDirectory.force(file.resolveSibling("."));
            return sum;
        } catch (IOException | RuntimeException e) {
            deleteQuietly(temporary);
            throw e;
        }
    }

    /// Writes the sum of a snapshot that is whole, unless it is there. Without it the snapshot is
    /// good all the same, so it is no error when there is no room for it.
    static void keepSum(Path snapshot, MD5Hash sum) {
        try {
            if (!sum.equals(readSum(snapshot))) {
                LOG.log(System.Logger.Level.INFO, "Rewriting the checksum of {0}.", snapshot);
                MD5FileUtil.saveMD5File(snapshot.toFile(), sum);
            }
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "the checksum of " + snapshot + " cannot be rewritten",
                    e);
        }
    }

    private static @Nullable MD5Hash readSum(Path snapshot) {
        try {
            return MD5FileUtil.readStoredMd5ForFile(snapshot.toFile());
        } catch (IOException e) {
            return null; // it cannot be read, so it is not there
        }
    }

    private static void deleteQuietly(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.WARNING, "cannot delete " + file, e);
        }
    }
}
