package concord.raft.disk;

import concord.core.file.Sync;
import concord.core.log.QueuedLogger;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/// The file that keeps a data directory from being opened again. It holds the reason. It is empty
/// if that could not be written, or if 0.4.0 or earlier has found the member's state to differ.
///
/// @param root the data directory
public record RefusalMark(Path root) {

    /// The reason for a member that a comparison of states has stopped.
    public static final String DIVERGED = "its state differed from that of the majority";

    static final String FILE = "diverged";

    /// Sets the mark for a member that is about to stop, and logs a failure.
    public void setOrLog(String why) {
        try {
            try {
                set(why);
            } catch (IOException full) { // an empty file also fits on a full disk
                Files.write(root.resolve(FILE), new byte[0], StandardOpenOption.CREATE);
                Sync.force(root);
            }
        } catch (IOException e) {
            QueuedLogger.named("concord.raft")
                    .log(
                            System.Logger.Level.ERROR,
                            "Cannot mark the data as wrong. Do not restart this member with it.",
                            e);
        }
    }

    /// Sets the mark with its reason, or not at all.
    void set(String why) throws IOException {
        Path mark = root.resolve(FILE);
        if (!Files.exists(mark)) {

            DataDirectory.writeDurably(mark, why);
        }
    }

    Optional<String> read() throws IOException {
        return SmallFile.read(
                        root.resolve(FILE), it -> new String(it, StandardCharsets.UTF_8).strip())
                .value();
    }

    /// What a mark with this text means.
    Verdict.Refuse refusal(String why) {
        Path mark = root.resolve(FILE);
        String reason =
                "this member was stopped because "
                        + (why.isEmpty()
                                ? DIVERGED + ", or for a reason that it could not store"
                                : why);
        return why.contains(RepairAdvice.ONLY_COPY)
                ? new Verdict.Refuse(mark, reason, RepairAdvice.CHOOSE, false)
                : new Verdict.Refuse(
                        mark,
                        reason,
                        "It must not serve again. %s. Only if no other copy is left, delete %s to use this data anyway"
                                .formatted(RepairAdvice.REBUILD, mark),
                        !why.isEmpty());
    }
}
