package concord.system.compatibility;

import concord.image.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The image of the last release: made from the repository's own history the first time that it is
/// asked for, and kept below `target`.
final class ReleasedImage {

    /// The commit of the last release. Each release puts its own here.
    private static final String COMMIT = "08d06504";

    /// An existing image to use instead.
    private static final String GIVEN = System.getProperty("concord.released", "");

    private ReleasedImage() {}

    /// Its launcher.
    static Path concord() throws IOException, InterruptedException {
        if (!GIVEN.isEmpty()) {
            return Path.of(GIVEN).resolve("bin/concord");
        }
        Path source = Image.ROOT.resolve("target/released-" + COMMIT).toAbsolutePath();
        Path whole = source.resolve("whole");
        if (!Files.exists(whole)) {
            Files.createDirectories(source);
            run(Image.ROOT, "git archive " + COMMIT + " | tar -x -C '" + source + "'");
            run(source, "sed -i '/image.Training/d; s/zip-9/zip-0/' jlink/src/main/sh/make-image");
            run(source, "./build -q -Dquick -Dmaven.test.skip=true -pl jlink -am package");
            Files.createFile(whole);
        }
        return source.resolve("jlink/target/image/bin/concord");
    }

    private static void run(Path directory, String command)
            throws IOException, InterruptedException {
        int code =
                new ProcessBuilder(List.of("bash", "-o", "pipefail", "-c", command))
                        .directory(directory.toFile())
                        .inheritIO()
                        .start()
                        .waitFor();
        if (code != 0) {
            throw new AssertionError(
                    "the last release cannot be built: '"
                            + command
                            + "' ended with "
                            + code
                            + " in "
                            + directory
                            + ". It needs the whole history: git fetch --unshallow");
        }
    }
}
