package concord.system.compatibility;

import concord.image.Image;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/// The image of a release: made from the repository's own history the first time that it is asked
/// for, and kept below `target`.
enum ReleasedImage {
    LAST("0.8.0", "9f1756ea");

    /// Builds only the modules that the tests use, and neither compresses nor trains the image.
    private static final String BUILD =
            """
            sed -i -z -E 's#<dependency>[^/]*/groupId>[^/]*-(console|etcd|multicast)<[^<]*</dependency>##g' jlink/pom.xml
            sed -i 's/if ! .*Training.*/if false; then/; s/zip-9/zip-0/' jlink/src/main/sh/*-image
            ./build -q -Dquick -Dmaven.test.skip=true -pl jlink -am package \\
                -Dimage.modules=concord.cli,concord.raft,concord.web,concord.telemetry,org.slf4j.jul
            """;

    final String version;
    private final String commit;

    ReleasedImage(String version, String commit) {
        this.version = version;
        this.commit = commit;
    }

    /// Its launcher. `-Dconcord.released.COMMIT=` names an existing image to use instead.
    synchronized Path concord() throws IOException, InterruptedException {
        String given = System.getProperty("concord.released." + commit, "");
        if (!given.isEmpty()) {
            return Path.of(given).resolve("bin/concord");
        }
        Path source = Image.ROOT.resolve("target/released-" + commit).toAbsolutePath();
        Path whole = source.resolve("whole");
        Files.createDirectories(source);
        // Tests run in several JVMs, and two builds in one folder would spoil each other's jars.
        try (var turn =
                        FileChannel.open(
                                source.resolve("lock"),
                                StandardOpenOption.CREATE,
                                StandardOpenOption.WRITE);
                var _ = turn.lock()) {
            if (!Files.exists(whole)) {
                run(Image.ROOT, "git archive " + commit + " | tar -x -C '" + source + "'");
                run(source, BUILD);
                Files.createFile(whole);
            }
        }
        return source.resolve("jlink/target/image/bin/concord");
    }

    private static void run(Path directory, String command)
            throws IOException, InterruptedException {
        int code =
                new ProcessBuilder(List.of("bash", "-eo", "pipefail", "-c", command))
                        .directory(directory.toFile())
                        .inheritIO()
                        .start()
                        .waitFor();
        if (code != 0) {
            throw new AssertionError(
                    "the release cannot be built: '"
                            + command
                            + "' ended with "
                            + code
                            + " in "
                            + directory
                            + ". It needs the whole history: git fetch --unshallow");
        }
    }
}
