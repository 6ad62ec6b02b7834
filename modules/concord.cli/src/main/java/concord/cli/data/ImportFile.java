package concord.cli.data;

import concord.cli.command.Input;
import concord.cli.shell.Shell;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// The input of `import`, which is read twice: to check it, then to write it. A pipe is copied to a
/// temporary file that only this user can read, or to memory if there is no place for one.
///
/// @param name the name for messages
/// @param size the length in bytes
record ImportFile(String name, long size, Opener opener, Closeable cleanup) implements Closeable {

    /// Opens the input at its start.
    interface Opener {
        InputStream open() throws IOException;
    }

    static ImportFile of(Shell shell, String name) throws IOException {
        if (name.equals(Input.STANDARD)) {
            return copy("standard input", shell.terminal().in());
        }
        Path file = shell.file(name);
        if (Files.isRegularFile(file)) {
            return new ImportFile(
                    name, Files.size(file), () -> Files.newInputStream(file), () -> {});
        }
        try (InputStream in = Files.newInputStream(file)) {
            return copy(name, in);
        }
    }

    private static ImportFile copy(String name, InputStream in) throws IOException {
        Path copy;
        try {
            copy = Files.createTempFile("concord-import", null);
        } catch (IOException e) {
            byte[] bytes = in.readAllBytes();
            return new ImportFile(
                    name, bytes.length, () -> new ByteArrayInputStream(bytes), () -> {});
        }
        copy.toFile().deleteOnExit(); // after Ctrl-C or a failure here
        try (OutputStream out = Files.newOutputStream(copy)) {
            return new ImportFile(
                    name,
                    in.transferTo(out),
                    () -> Files.newInputStream(copy),
                    () -> Files.delete(copy));
        }
    }

    @Override
    public void close() throws IOException {
        cleanup.close();
    }
}
