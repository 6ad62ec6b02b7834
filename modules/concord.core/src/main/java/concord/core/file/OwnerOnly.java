package concord.core.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/// File permissions for secrets: read and write for the owner only, regardless of the umask.
public final class OwnerOnly {

    private OwnerOnly() {}

    /// Returns the attributes for a new file in a directory; empty without POSIX permissions.
    public static FileAttribute<?>[] in(Path directory) throws IOException {
        return Files.getFileStore(directory).supportsFileAttributeView("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
    }
}
