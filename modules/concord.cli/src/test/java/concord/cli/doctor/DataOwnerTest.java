package concord.cli.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DataOwnerTest {

    @TempDir Path directory;

    private UserPrincipal somebodyElse() throws IOException {
        return directory
                .getFileSystem()
                .getUserPrincipalLookupService()
                .lookupPrincipalByName(
                        Files.getOwner(directory).getName().equals("nobody") ? "root" : "nobody");
    }

    @Test
    void ownDataHasNoOtherOwner() throws IOException {
        assertEquals(Optional.empty(), DataOwner.otherOwner(directory));
        Files.createFile(directory.resolve("format"));
        assertEquals(Optional.empty(), DataOwner.otherOwner(directory));
    }

    @Test
    void dataOfAnotherUserNameHim() throws IOException {
        String owner = Files.getOwner(directory).getName();

        assertEquals(Optional.of(owner), DataOwner.otherOwner(directory, () -> "root"));
        Files.createFile(directory.resolve("format"));
        assertEquals(Optional.of(owner), DataOwner.otherOwner(directory, somebodyElse()));
    }

    @Test
    void aFileThatIsClosedToTheMemberIsNamed() throws IOException {
        Path log = Files.createDirectories(directory.resolve("raft/group/current"));
        Path file = Files.createFile(log.resolve("log_inprogress_0"));
        String owner = Files.getOwner(file).getName();

        assertEquals(Optional.empty(), DataOwner.closed(directory));
        assertEquals(
                Optional.of(file + " belongs to " + owner + " and is not accessible to " + owner),
                DataOwner.closed(directory, it -> !it.equals(file)).map(DataOwner.Closed::fault));
    }

    @Test
    void aFreshVolumeOfAPodHasNoOwner() throws IOException {
        Files.createDirectory(directory.resolve("lost+found"));
        assertEquals(Optional.empty(), DataOwner.otherOwner(directory, () -> "10001"));
    }

    @Test
    void aMissingDirectoryHasNoOwner() throws IOException {
        assertEquals(Optional.empty(), DataOwner.otherOwner(directory.resolve("absent")));
    }
}
