package concord.core.backup;

import concord.core.Backup;
import concord.core.ConcordException;
import concord.core.file.BackupName;
import concord.core.file.HeldFiles;
import concord.core.file.OwnerOnly;
import concord.core.file.PrivateFiles;
import concord.core.file.Sync;
import concord.core.machine.BackupFormat;
import concord.core.value.BackupFiles;
import concord.core.value.DiskReserve;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

/// A directory of backups. Files appear atomically and durably, and are never overwritten.
///
/// A file's temporary name derives from its final name, so concurrent writers in the same second,
/// even in different processes, cannot choose the same one. Files are readable only by their owner,
/// because a backup exposes every key.
///
/// @param path the directory, created on the first write
/// @param reserve the space that a member's files leave free
public record BackupDirectory(Path path, DiskReserve reserve) {

    /// Matches only the files of [#keep] and [BackupFiles#temporary], since the directory may be
    /// shared.
    private static final Pattern TEMPORARY_NAME =
            Pattern.compile(
                    "(" + BackupName.PATTERN + "|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})\\.tmp");

    private static final Duration TEMPORARY_AGE = Duration.ofDays(1);
    private static final int BUFFER = 1 << 16;

    /// Writes a backup and returns its metadata.
    @FunctionalInterface
    public interface Source {

        /// Writes the file.
        BackupFormat.Whole writeTo(OutputStream target) throws IOException;
    }

    /// Writes and stores a new backup.
    ///
    /// @param about has the timestamp for its name, advanced to a free second if taken
    public Backup keep(BackupFormat.About about, Source source) {
        Instant second = about.createdAt().truncatedTo(ChronoUnit.SECONDS);
        try {
            PrivateFiles.createRoot(path);
            while (true) {
                String name = BackupName.of(second, about.mayBeIncomplete());
                Path temporary = path.resolve(name + BackupFiles.TEMPORARY);
                if (reserve(temporary, path.resolve(name))) {
                    return move(temporary, name, source);
                }
                second = second.plusSeconds(1);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private boolean reserve(Path temporary, Path file) throws IOException {
        try {
            OwnerOnly.create(temporary);
        } catch (FileAlreadyExistsException e) {
            return false;
        }
        // An earlier writer releases the temporary name only once the final file exists.
        if (Files.exists(file)) {
            HeldFiles.delete(temporary);
            return false;
        }
        return true;
    }

    private Backup move(Path temporary, String name, Source source) throws IOException {
        try {
            BackupFormat.Whole whole = write(temporary, source, true);
            HeldFiles.move(temporary, path.resolve(name), StandardCopyOption.ATOMIC_MOVE);
            files().forceDirectory();
            return whole.about().named(name, whole.bytes(), whole.stateHash());
        } catch (Throwable e) {
            HeldFiles.deleteIfExists(temporary);
            throw e;
        }
    }

    private BackupFormat.Whole write(Path file, Source source, boolean isKept) throws IOException {
        BackupFormat.Whole whole;
        try (OutputStream plain = HeldFiles.newOutputStream(file);
                OutputStream out = guarded(plain, isKept)) {
            whole = source.writeTo(out);
        }
        Sync.force(file);
        return whole;
    }

    private OutputStream guarded(OutputStream file, boolean isKept) throws IOException {
        return new BufferedOutputStream(new ReserveGuard(file, path, reserve, isKept), BUFFER);
    }

    /// Writes a temporary backup, which is deleted on close.
    public Written write(Source source) {
        try {
            Path temporary = files().temporary();
            try {
                BackupFormat.Whole whole = write(temporary, source, false);
                return new Written(whole, temporary, Files.newInputStream(temporary));
            } catch (Throwable e) {
                HeldFiles.deleteIfExists(temporary);
                throw e;
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /// A temporary backup.
    ///
    /// @param whole its metadata
    /// @param file its path
    /// @param stream its content
    public record Written(BackupFormat.Whole whole, Path file, InputStream stream)
            implements AutoCloseable {

        @Override
        public void close() {
            try {
                stream.close();
                HeldFiles.deleteIfExists(file);
            } catch (IOException e) {
                // The next cleanup deletes it.
            }
        }
    }

    /// Spools a stream to a temporary file, verifies it, passes it to `use` and deletes it.
    public <T> T borrow(InputStream source, Use<T> use) {
        try {
            return files().temporarily(temporary -> {
                try (OutputStream plain = HeldFiles.newOutputStream(temporary);
                        OutputStream out = guarded(plain, false)) {
                    source.transferTo(out);
                }
                return use.of(temporary, check(temporary));
            });
        } catch (IOException e) {
            throw failed(e);
        }
    }

    /// An action on a verified backup file.
    @FunctionalInterface
    public interface Use<T> {

        /// Runs the action.
        T of(Path file, BackupFormat.Whole whole) throws IOException;
    }

    /// Returns the file name of a backup.
    public static String name(BackupFormat.About about) {
        return BackupName.of(about.createdAt(), about.mayBeIncomplete());
    }

    /// Resolves a stored backup.
    ///
    /// @throws ConcordException.InvalidRequest if the name is malformed
    /// @throws ConcordException.NotFound if there is no such backup
    public Path find(String name) {
        Path file = path.resolve(BackupFiles.checked(name));
        if (!Files.isRegularFile(file)) {
            throw new ConcordException.NotFound("there is no backup " + name + " on this member");
        }
        return file;
    }

    /// Verifies the checksums of a backup file.
    ///
    /// @throws ConcordException.InvalidRequest if it is damaged
    public static BackupFormat.Whole check(Path file) throws IOException {
        try (InputStream in = new BufferedInputStream(Files.newInputStream(file), BUFFER)) {
            return check(in);
        }
    }

    /// Verifies the checksums of a backup stream.
    ///
    /// @throws ConcordException.InvalidRequest if it is damaged
    public static BackupFormat.Whole check(InputStream file) throws IOException {
        try {
            return BackupFormat.check(file);
        } catch (ConcordException.Damaged e) {
            throw refused(e);
        }
    }

    /// The failure of a call whose backup is damaged.
    public static ConcordException.InvalidRequest refused(ConcordException.Damaged damage) {
        return new ConcordException.InvalidRequest(
                "the backup is refused, and nothing was changed: " + damage.getMessage());
    }

    /// Lists the stored backups, newest first.
    public List<Backup> list() {
        List<Backup> found = new ArrayList<>();
        eachFile(BackupName.PATTERN, file -> found.add(look(file, file.getFileName().toString())));
        found.sort(Comparator.comparing(Backup::createdAt).thenComparing(Backup::name).reversed());
        return found;
    }

    @FunctionalInterface
    private interface Look {
        void at(Path file) throws IOException;
    }

    /// Visits the matching files, skipping those that another member deletes concurrently on shared
    /// storage.
    private void eachFile(Pattern name, Look look) {
        if (!Files.isDirectory(path)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (Path file : files) {
                if (name.matcher(file.getFileName().toString()).matches()
                        && Files.isRegularFile(file)) {
                    try {
                        look.at(file);
                    } catch (NoSuchFileException e) {
                        // Deleted concurrently.
                    }
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            throw failed(e);
        }
    }

    private static Backup look(Path file, String name) throws IOException {
        long bytes = Files.size(file);
        try (FileChannel channel = FileChannel.open(file);
                InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
            BackupFormat.About about = BackupFormat.readAbout(in);
            byte[] trailer = BackupFormat.readTrailer(channel);
            return about.named(name, bytes, HexFormat.of().formatHex(trailer, 0, 32));
        } catch (ConcordException.Damaged e) {
            return unreadable(file, bytes, String.valueOf(e.getMessage()));
        } catch (AccessDeniedException e) {
            return unreadable(file, bytes, "this user may not read it");
        }
    }

    private static Backup unreadable(Path file, long bytes, String problem) throws IOException {
        return Backup.unreadable(
                file.getFileName().toString(),
                bytes,
                Files.getLastModifiedTime(file).toInstant(),
                problem);
    }

    /// Lists a cluster's readable backups, newest first.
    public List<Backup> list(String cluster) {
        return list().stream()
                .filter(backup -> backup.problem().isEmpty() && backup.cluster().equals(cluster))
                .toList();
    }

    /// Applies the retention policy to a cluster's backups and removes temporary files left by
    /// killed writers. Incomplete backups displace no complete ones.
    ///
    /// @return the deleted backups
    public List<Backup> cleanup(String cluster, int keepCount, Duration keepAge, Instant now) {
        List<Backup> all = list(cluster);
        List<Backup> complete =
                all.stream().filter(backup -> backup.warning().isEmpty()).limit(keepCount).toList();
        List<Backup> old =
                all.stream()
                        .skip(keepCount)
                        .filter(backup -> !complete.contains(backup))
                        .filter(backup -> backup.createdAt().isBefore(now.minus(keepAge)))
                        .toList();
        try {
            for (Backup backup : old) {
                HeldFiles.deleteIfExists(path.resolve(backup.name()));
            }
        } catch (IOException e) {
            throw failed(e);
        }
        deleteTemporary(now.minus(TEMPORARY_AGE));
        return old;
    }

    /// Whether the directory is in `data.dir`, so that no other member uses it.
    boolean isPrivate() {
        return path.toAbsolutePath()
                .normalize()
                .startsWith(reserve.data().toAbsolutePath().normalize());
    }

    /// Deletes the temporary files of backups whose process was killed. The member calls this once
    /// it has locked `data.dir` and before it begins a backup, so in a private directory every such
    /// file is a leftover. In a shared directory, only old ones are.
    void deleteLeftovers(Instant now) {
        deleteTemporary(isPrivate() ? Instant.MAX : now.minus(TEMPORARY_AGE));
    }

    /// Closes the backups to other users, as far as this user may: a copy may have any mode. A
    /// directory outside `data.dir` keeps its own, since members of other users may write there.
    void protect() {
        eachFile(
                BackupName.PATTERN,
                file -> {
                    if (!Files.isSymbolicLink(file)) {
                        PrivateFiles.close(file);
                    }
                });
        try {
            if (isPrivate() && Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                PrivateFiles.protect(path, name -> false, BackupName::isValid);
            }
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private void deleteTemporary(Instant before) {
        eachFile(
                TEMPORARY_NAME,
                file -> {
                    if (Files.getLastModifiedTime(file).toInstant().isBefore(before)) {
                        HeldFiles.deleteIfExists(file);
                    }
                });
    }

    private ConcordException.Unavailable failed(Exception e) {
        return files().failed(e);
    }

    private BackupFiles files() {
        return new BackupFiles(path);
    }
}
