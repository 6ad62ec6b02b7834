package concord.reliability.world;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// A bit that was flipped in a file.
public final class Damage {

    /// Logs are preallocated with zeros, which are never read.
    private static final int TRIES_FOR_NO_ZERO = 1_000;

    private final Path directory;
    private final Path file;
    private final int at;
    private final byte[] before;
    private final byte[] after;

    private Damage(Path directory, Path file, int at, byte[] before, byte[] after) {
        this.directory = directory;
        this.file = file;
        this.at = at;
        this.before = before;
        this.after = after;
    }

    /// Flips a bit in a random file below a directory.
    static Damage flip(Path directory, RandomGenerator random) {
        try (Stream<Path> found = Files.walk(directory)) {
            List<Path> files =
                    found.filter(it -> Files.isRegularFile(it) && it.toFile().length() > 0)
                            .sorted()
                            .toList();
            Path file = files.get(random.nextInt(files.size()));
            byte[] before = Files.readAllBytes(file);
            int at = random.nextInt(before.length);
            for (int i = 0; i < TRIES_FOR_NO_ZERO && before[at] == 0; i++) {
                at = random.nextInt(before.length);
            }
            byte[] after = before.clone();
            after[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
            Files.write(file, after);
            return new Damage(directory, file, at, before, after);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The name of the file.
    public String file() {
        return file.toFile().getName();
    }

    /// Restores the file, unless it is gone or was written meanwhile.
    ///
    /// @return whether it did
    public boolean undo() {
        try {
            if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), after)) {
                return false;
            }
            Files.write(file, before);
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return "a bit flipped in byte %d of %s".formatted(at, directory.relativize(file));
    }
}
