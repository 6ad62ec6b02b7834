package concord.cli.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Commands;
import concord.core.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests which files an export replaces.
@Timeout(60)
class ExportedFilesTest {

    @TempDir Path directory;

    private Commands concord;

    @BeforeEach
    void start() {
        concord = new Commands(directory, Settings.defaults());
        concord.run("put", "a", "1").ok();
    }

    @AfterEach
    void stop() {
        concord.close();
    }

    @Test
    void aFileKeepsItsModeAndALinkItsPlace() throws IOException {
        Path monday = Files.writeString(directory.resolve("monday"), "old");
        var mode = PosixFilePermissions.fromString("rw-r--r--");
        Files.setPosixFilePermissions(monday, mode);
        Path latest = Files.createSymbolicLink(directory.resolve("latest"), Path.of("monday"));

        assertEquals("1 keys in latest", concord.run("export", "latest", "--force").ok());

        assertTrue(Files.isSymbolicLink(latest));
        assertTrue(Files.readString(monday).startsWith("{\"key\":\"a\""));
        assertEquals(mode, Files.getPosixFilePermissions(monday));
    }

    @Test
    void aPipeIsWrittenInto() throws Exception {
        Path pipe = directory.resolve("pipe");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());
        var read =
                CompletableFuture.supplyAsync(() -> {
                    try {
                        return Files.readString(pipe);
                    } catch (IOException e) {
                        throw new AssertionError(e);
                    }
                });

        concord.run("export", "pipe", "--force").ok();

        assertTrue(read.get().startsWith("{\"key\":\"a\""));
        assertTrue(Files.exists(pipe) && !Files.isRegularFile(pipe));
    }
}
