package concord.audit;

import concord.core.audit.AuditAnchor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The file `audit.head`: a JSON object that records both ends of the trail, so that truncation at
/// either end is detected.
///
/// It fits one disk sector and is overwritten in place after the lines that it refers to are
/// synced. After a crash it may therefore lag the files, but it is never ahead of them.
///
/// @param base the last line deleted by retention
/// @param last the newest line known to be durable
record Head(AuditAnchor base, AuditAnchor last) {

    static final String NAME = "audit.head";

    /// The file is padded with spaces to one sector, which is written atomically.
    private static final int BYTES = 512;

    private static final int READS_MAX = 100;

    private static final Pattern FORM =
            Pattern.compile(
                    "\\{\"base_sequence\":(\\d{1,18}),\"base_hash\":\"([0-9a-f]{64})\","
                            + "\"sequence\":(\\d{1,18}),\"hash\":\"([0-9a-f]{64})\"} *\\n");

    /// The head of an empty trail.
    static final Head GENESIS = new Head(AuditAnchor.GENESIS, AuditAnchor.GENESIS);

    /// Reads the head in a directory; empty if it is missing or malformed.
    static Optional<Head> read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        String text;
        try {
            // A member may be writing the file. Two identical reads rule out a torn read.
            String before = Files.readString(file, StandardCharsets.ISO_8859_1);
            text = Files.readString(file, StandardCharsets.ISO_8859_1);
            for (int i = 0; i < READS_MAX && !text.equals(before); i++) {
                before = text;
                text = Files.readString(file, StandardCharsets.ISO_8859_1);
            }
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
        Matcher matcher = FORM.matcher(text);
        return matcher.matches()
                ? Optional.of(
                        new Head(
                                anchor(matcher.group(1), matcher.group(2)),
                                anchor(matcher.group(3), matcher.group(4))))
                : Optional.empty();
    }

    private static AuditAnchor anchor(String sequence, String hash) {
        return new AuditAnchor(Long.parseLong(sequence), hash);
    }

    private ByteBuffer bytes() {
        StringBuilder text =
                new StringBuilder(BYTES)
                        .append("{\"base_sequence\":")
                        .append(base.sequence())
                        .append(",\"base_hash\":\"")
                        .append(base.hash())
                        .append("\",\"sequence\":")
                        .append(last.sequence())
                        .append(",\"hash\":\"")
                        .append(last.hash())
                        .append("\"}");
        text.repeat(' ', BYTES - 1 - text.length()).append('\n');
        return ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.ISO_8859_1));
    }

    /// The head file, open for writing.
    static final class Writer implements AutoCloseable {
        private final Disk.File file;

        Writer(Disk disk, Path directory) throws IOException {
            this.file =
                    disk.open(
                            directory.resolve(NAME),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE);
        }

        void write(Head head) throws IOException {
            file.write(head.bytes(), 0);
        }

        /// Syncs the file to disk.
        void force() throws IOException {
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
