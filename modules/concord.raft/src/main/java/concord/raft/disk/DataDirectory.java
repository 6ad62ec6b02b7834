package concord.raft.disk;

import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.file.Sync;
import concord.core.spi.ProcessLock;
import concord.raft.bootstrap.Participant;
import concord.raft.message.ClusterId;
import concord.raft.message.ClusterProposal;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A member's data directory, locked by one process at a time.
///
/// | file | content |
/// |---|---|
/// | `lock`, `lock.owner` | see [ProcessLock] |
/// | `format` | see [FormatFile] |
/// | `identity` | see [Identity] |
/// | `cluster` | the id of the member's cluster |
/// | `formation` | the initial members, or the member that added this one; absent if it started standalone |
/// | `diverged` | see [RefusalMark] |
/// | `aside/` | see [SetAside] |
/// | `raft/` | Ratis' log, metadata and snapshots |
/// | `restored/`, `reunion` | see [RestoredDirectory] |
/// | `repaired/` | copies of log segments from before their torn tail was truncated |
/// | `recovering/`, `replaced/` | see [GroupReplacement] |
public final class DataDirectory implements AutoCloseable, Participant.Disk {

    /// The version of the directory layout.
    public static final String FORMAT = "1";

    /// The key in the `format` file that names the cluster whose Raft group has files here.
    /// Releases that do not know the key preserve it.
    private static final String GROUP_NOTE = "group";

    private static final String RAFT = "raft";

    /// The name Ratis gives a group's directory.
    private static final Pattern GROUP =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private final Path root;
    private final ProcessLock lock;

    private DataDirectory(Path root, ProcessLock lock) {
        this.root = root;
        this.lock = lock;
    }

    /// Opens a directory, creating it if it is missing.
    ///
    /// @throws ConcordException.OpenFailed if it is in use, is not writable, or belongs to another
    ///   member or a newer version
    public static DataDirectory open(Path path, String node, String cluster) {
        return open(path, node, cluster, () -> {});
    }

    /// @param check runs under the lock, before anything is changed
    static DataDirectory open(Path path, String node, String cluster, Runnable check) {
        Path root = path.toAbsolutePath().normalize();
        @Nullable ProcessLock lock = null;
        try {
            makeDirectory(root);
            lock = lock(root);
            check.run();
            new RefusalMark(root).requireNone();
            DataDirectory directory = new DataDirectory(root, lock);
            directory.requireFormatUnlessNew();
            RestoredDirectory.adopt(directory, node, cluster);
            new FormatFile(root).require(FORMAT, node, cluster);
            new GroupReplacement(directory).settle();
            return directory;
        } catch (IOException e) {
            release(lock);
            throw new ConcordException.OpenFailed(
                    "data.dir " + root + " cannot be used: " + reason(e), e);
        } catch (ConcordException e) {
            release(lock);
            throw e;
        }
    }

    /// The lock files of a running member may have been deleted, so its log is asked too.
    static ProcessLock lock(Path root) throws IOException {
        ProcessLock lock = ProcessLock.acquire(root, "lock", holder -> inUse(root, holder));
        try {
            for (ClusterId group : groups(root)) {
                if (SyncedIndex.isInUse(root.resolve(RAFT).resolve(group.toString()))) {
                    throw inUse(root, Optional.of(0L));
                }
            }
            return lock;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /// A member's first file is `format`. Without it, an `identity` is that of a deleted member.
    private void requireFormatUnlessNew() throws IOException {
        if (isUsed(root)) {
            return;
        } else if (!groups(root).isEmpty()
                || Stream.of("cluster", "formation", "restored")
                        .map(root::resolve)
                        .anyMatch(Files::exists)) {
            throw RepairAdvice.damaged(root.resolve("format"), "it is missing");
        }
        Files.deleteIfExists(root.resolve(Identity.FILE));
    }

    private static ConcordException inUse(Path root, Optional<Long> holder) {
        return new ConcordException.OpenFailed(
                "data.dir %s is in use by another member%s, or give this one its own data.dir"
                        .formatted(
                                root,
                                holder.map(pid ->
                                                (pid == 0 ? "" : " (process " + pid + ")")
                                                        + ": stop that one")
                                        .orElse(" in this process: share or close that Concord")));
    }

    /// Whether a member has used a directory.
    public static boolean isUsed(Path path) {
        return Files.exists(path.resolve("format"));
    }

    /// The name of the member that has used a directory, if one has.
    public static Optional<String> owner(Path path) throws IOException {
        return isUsed(path) ? new FormatFile(path).get("node.id") : Optional.empty();
    }

    /// Whether the member that has used a directory has been in a cluster, if only alone.
    public static boolean hasJoined(Path path) {
        return Files.exists(path.resolve("cluster"));
    }

    /// The `cluster.name` with which a directory was first used, if it was.
    public static Optional<String> clusterName(Path path) throws IOException {
        return isUsed(path) ? new FormatFile(path).get("cluster.name") : Optional.empty();
    }

    private static void makeDirectory(Path root) throws IOException {
        for (Path path = root; path != null; path = path.getParent()) {
            if (Files.exists(path) && !Files.isDirectory(path)) {
                throw new ConcordException.OpenFailed(
                        "data.dir "
                                + root
                                + " cannot be used: "
                                + path
                                + " is a file, not a directory; choose another data.dir");
            }
        }
        Files.createDirectories(root);
    }

    public Path root() {
        return root;
    }

    /// The cluster that the member belongs to, if it belongs to one.
    ///
    /// @throws ConcordException.OpenFailed if the record disagrees with the log
    public Optional<ClusterId> cluster() throws IOException {
        Path path = root.resolve("cluster");
        Optional<ClusterId> recorded = read(path, text -> ClusterId.parse(text.strip()));
        List<ClusterId> groups = groups(root);
        if (recorded.isPresent()) {
            ClusterId id = recorded.get();
            // Otherwise the member would start an empty log next to its real one.
            if (!groups.isEmpty()
                    && !groups.contains(id)
                    && !Files.isDirectory(new GroupReplacement(this).staged(id))) {
                throw RepairAdvice.damaged(
                        path,
                        "it names the cluster " + id + ", but the log is of " + groups.getFirst());
            }
            return recorded;
        }
        // A directory without this file has a single Raft group, named after its cluster.
        if (groups.size() > 1) {
            throw new ConcordException.OpenFailed(
                    "data.dir "
                            + root
                            + " has logs of several clusters and no record of which one it"
                            + " belongs to ("
                            + groups
                            + "): restore the file 'cluster' from a backup of the directory");
        }
        if (groups.isEmpty()
                && new FormatFile(root).get(GROUP_NOTE).filter(it -> !it.isEmpty()).isPresent()) {
            throw RepairAdvice.damaged(path, "it is missing, and so is the log");
        }
        return groups.stream().findFirst();
    }

    /// The clusters of which a directory has a log, whatever the state of its other files.
    public static List<ClusterId> groups(Path root) throws IOException {
        Path raft = root.resolve(RAFT);
        if (!Files.isDirectory(raft)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(raft)) {
            return files.filter(Files::isDirectory)
                    .map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> GROUP.matcher(name).matches())
                    .map(ClusterId::parse)
                    .toList();
        }
    }

    /// Durably records the cluster that the member belongs to.
    public void join(ClusterId cluster) throws IOException {
        writeDurably(root.resolve("cluster"), cluster + "\n");
    }

    /// Durably undoes [#join].
    void forgetCluster() throws IOException {
        forgetGroup();
        Files.deleteIfExists(root.resolve("cluster"));
        Sync.force(root);
    }

    @Override
    public Optional<ClusterProposal> formation() throws IOException {
        return read(
                root.resolve("formation"), it -> ClusterProposal.read(SummedLine.readOrPlain(it)));
    }

    @Override
    public void keepFormation(String text) throws IOException {
        writeDurably(root.resolve("formation"), SummedLine.of(text));
    }

    @Override
    public void dropFormation() throws IOException {
        Files.deleteIfExists(root.resolve("formation"));
        Sync.force(root);
    }

    /// Returns the settings for stored and replicated data. The value limit is raised to the
    /// largest this directory has ever had, since the log may hold such values, and at least to the
    /// default, which other members may use.
    public Settings withStoredLimits(Settings settings) throws IOException {
        FormatFile format = new FormatFile(root);
        String name = Settings.VALUE_MAX_BYTES.name();
        long now = settings.get(Settings.VALUE_MAX_BYTES);
        long largest = format.number(name);
        if (now > largest) {
            format.put(name, Long.toString(now));
        }
        long usual = Settings.VALUE_MAX_BYTES.defaultValue();
        return settings.toBuilder()
                .set(Settings.VALUE_MAX_BYTES, Math.max(usual, Math.max(now, largest)))
                .build();
    }

    /// Whether the files of this cluster's Raft group were recorded as durably created.
    boolean hasHad(ClusterId group) throws IOException {
        return new FormatFile(root).get(GROUP_NOTE).filter(group.toString()::equals).isPresent();
    }

    /// Durably records that the group's files exist.
    void noteGroup(ClusterId group) throws IOException {
        if (!hasHad(group)) {
            new FormatFile(root).put(GROUP_NOTE, group.toString());
        }
    }

    /// Durably records that the group's files are not expected to exist.
    void forgetGroup() throws IOException {
        new FormatFile(root).put(GROUP_NOTE, "");
    }

    public Path raft() {
        return root.resolve(RAFT);
    }

    /// The directory of a cluster's Raft group.
    public Path group(ClusterId cluster) {
        return Files.isDirectory(restored()) ? restored() : raft().resolve(cluster.toString());
    }

    /// Holds a restored group until its cluster has an id, since Ratis starts all in [#raft].
    Path restored() {
        return root.resolve("restored");
    }

    /// The directory of a cluster's log segments.
    public Path segments(ClusterId cluster) {
        return group(cluster).resolve("current");
    }

    public Path repaired() {
        return root.resolve("repaired");
    }

    /// Parses a small text file, if it exists.
    ///
    /// @throws ConcordException.OpenFailed if the parser rejects it
    static <T> Optional<T> read(Path path, Function<String, T> parser) throws IOException {
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        try {
            return Optional.of(parser.apply(Files.readString(path)));
        } catch (CharacterCodingException e) {
            throw RepairAdvice.damaged(path, "it is not UTF-8");
        } catch (IllegalArgumentException | ConcordException e) {
            throw RepairAdvice.damaged(path, String.valueOf(e.getMessage()));
        }
    }

    /// Replaces a file atomically and durably.
    static void writeDurably(Path path, CharSequence text) throws IOException {
        Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
        Files.writeString(temporary, text);
        Sync.replace(temporary, path);
    }

    private static String reason(IOException e) {
        return switch (e) {
            case AccessDeniedException denied ->
                    "no permission to write " + denied.getFile() + "; change its owner or mode";
            case FileSystemException other ->
                    other.getReason() == null ? other.toString() : other.getReason();
            default -> String.valueOf(e.getMessage());
        };
    }

    private static void release(@Nullable ProcessLock lock) {
        if (lock != null) {
            lock.close();
        }
    }

    @Override
    public void close() {
        lock.close();
    }

    /// Deletes a file, or a directory with all in it, if it exists.
    static void deleteTree(Path root) throws IOException {
        for (Path path : tree(root).reversed()) {
            Files.delete(path);
        }
    }

    /// A directory and all its descendants, parents first.
    public static List<Path> tree(Path root) throws IOException {
        if (!Files.exists(root)) {
            return List.of();
        }
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.toList();
        }
    }
}
