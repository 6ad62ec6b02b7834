package concord.cli.doctor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Checks the ownership of a member's data. Files created by another user may be inaccessible to
/// the member.
public final class DataOwner {

    private DataOwner() {}

    /// Returns the data's owner if it differs from the current user. Returns empty if there is no
    /// data or the current user is unknown.
    public static Optional<String> otherOwner(Path data) throws IOException {
        Path self = Path.of("/proc/self");
        return Files.exists(self) ? otherOwner(data, Files.getOwner(self)) : Optional.empty();
    }

    /// Data that this process cannot access.
    ///
    /// @param fault names the file and its owner
    /// @param advice the suggested fix
    public record Closed(String fault, String advice) {}

    /// Finds files that this process cannot access. One start as another user leaves such files.
    public static Optional<Closed> closed(Path data) throws IOException {
        return closed(data, Files::isWritable);
    }

    static Optional<Closed> closed(Path data, Predicate<Path> isWritable) throws IOException {
        Path log = data.resolve("raft");
        if (!Files.isDirectory(log)) {
            return Optional.empty();
        }
        Optional<Path> file;
        try (Stream<Path> files = Files.walk(log)) {
            file = files.filter(it -> !isWritable.test(it)).findFirst();
        } catch (UncheckedIOException e) {
            file = Optional.of(log);
        }
        return file.isEmpty() ? Optional.empty() : Optional.of(closedBy(file.get(), data));
    }

    private static Closed closedBy(Path file, Path data) throws IOException {
        String user = System.getProperty("user.name", "this user");
        return new Closed(
                "%s belongs to %s and is not accessible to %s"
                        .formatted(file, Files.getOwner(file).getName(), user),
                "the member was started as another user; restore the ownership:"
                        + " chown -R %s %s".formatted(user, data));
    }

    /// Returns the data's owner if it is not `self`. A member's file is better evidence than the
    /// directory, which may be a volume created by another user. Without such a file only root is
    /// warned, since any other user can write there only if the owner has allowed it.
    static Optional<String> otherOwner(Path data, UserPrincipal self) throws IOException {
        Path format = data.resolve("format");
        Path told = Files.exists(format) || !self.getName().equals("root") ? format : data;
        if (!Files.exists(told)) {
            return Optional.empty();
        }
        UserPrincipal owner = Files.getOwner(told);
        return owner.equals(self) ? Optional.empty() : Optional.of(owner.getName());
    }
}
