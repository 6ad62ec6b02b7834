package concord.core.file;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/// Files for secrets: only the owner has access, regardless of the umask and of the directory.
public final class OwnerOnly {

    private OwnerOnly() {}

    /// Creates an empty file, which must not exist. A disk without permissions cannot protect it.
    public static Path create(Path file) throws IOException {
        FileStore disk = Files.getFileStore(file.toAbsolutePath().resolveSibling("."));
        if (disk.supportsFileAttributeView("posix")) {
            var mode = PosixFilePermissions.fromString("rw-------");
            return Files.createFile(file, PosixFilePermissions.asFileAttribute(mode));
        }
        Files.createFile(file);
        if (disk.supportsFileAttributeView("acl")) {
            // Not at creation, when the owner is unknown and Windows adds the inherited entries.
            AclFileAttributeView view =
                    Files.getFileAttributeView(file, AclFileAttributeView.class);
            view.setAcl(
                    List.of(
                            AclEntry.newBuilder()
                                    .setType(AclEntryType.ALLOW)
                                    .setPrincipal(view.getOwner())
                                    .setPermissions(AclEntryPermission.values())
                                    .build()));
        }
        return file;
    }
}
