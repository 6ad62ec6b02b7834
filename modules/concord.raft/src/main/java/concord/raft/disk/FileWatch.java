package concord.raft.disk;

import concord.raft.disk.Segments.Segment;
import concord.raft.message.ClusterId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.apache.ratis.server.storage.RaftStorageDirectory;

/// Notices that the files of a running member were deleted or replaced. Writes and syncs go to open
/// descriptors, and succeed whether or not a path still leads to them.
///
/// One thread checks.
public final class FileWatch {

    /// The member renames and deletes files while they are listed, so one finding proves nothing.
    private static final int FINDINGS_IN_A_ROW = 3;

    private final DataDirectory directory;
    private final Identity identity;
    private final SegmentFollower follower = new SegmentFollower();

    /// The small files that were there.
    private final Set<Path> seen = new ConcurrentSkipListSet<>();

    private volatile int findings;

    /// Watches a directory from the first [#check] on.
    public FileWatch(DataDirectory directory, Identity identity) {
        this.directory = directory;
        this.identity = identity;
    }

    /// Whether the last check has found something that is yet to be confirmed.
    public boolean isSuspicious() {
        return findings > 0;
    }

    /// Forgets a finding that cannot be confirmed now.
    public void pause() {
        findings = 0;
    }

    /// Returns what is wrong, once that is certain. No snapshot may be in installation.
    public Optional<String> check(ClusterId cluster, SyncedIndex synced) throws IOException {
        Optional<String> finding;
        try {
            finding = find(directory.group(cluster), synced);
        } catch (NoSuchFileException e) {
            finding = Optional.of(e.getFile() + " is gone");
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        int inARow = finding.isPresent() ? findings + 1 : 0;
        findings = inARow;
        return finding.filter(it -> inARow >= FINDINGS_IN_A_ROW);
    }

    /// Names a file that the member never deletes, if one is gone. Any thread may ask.
    public Optional<String> vanished() {
        return seen.stream().filter(Files::notExists).findFirst().map(it -> it + " is gone");
    }

    private Optional<String> find(Path group, SyncedIndex synced) throws IOException {
        Path root = directory.root();
        Stream.of(
                        root.resolve("format"),
                        root.resolve("cluster"),
                        StoredVote.path(group),
                        StoredMembership.path(group))
                .filter(Files::exists)
                .forEach(seen::add);
        Optional<String> vanished = vanished();
        if (vanished.isPresent()) {
            return vanished;
        }
        int lowerings = synced.lowerings();
        long index = synced.index();
        if (!identity.isInPlace()) {
            return Optional.of(root.resolve(Identity.FILE) + " was replaced");
        } else if (!synced.isInPlace()) {
            return Optional.of(group.resolve(SyncedIndex.FILE) + " was replaced");
        }
        return findInLog(group, index, lowerings);
    }

    private Optional<String> findInLog(Path group, long synced, int lowerings) throws IOException {
        Segments segments = Segments.in(group.resolve(RaftStorageDirectory.CURRENT_DIR_NAME));
        long end =
                SnapshotFiles.in(group.resolve(RaftStorageDirectory.STATE_MACHINE_DIR_NAME))
                        .stream()
                        .mapToLong(it -> it.at().getIndex())
                        .max()
                        .orElse(-1);
        for (Segment segment : segments.all()) {
            if (segment.first() - 1 <= end && segment.first() <= synced) {
                end =
                        Math.max(
                                end,
                                segment.isOpen()
                                        ? follower.follow(segment, synced, lowerings)
                                        : segment.last());
            }
        }
        return end < synced
                ? Optional.of("the files in " + group + " lack entry " + (end + 1))
                : Optional.empty();
    }
}
