package concord.raft.disk;

import concord.core.ConcordException;
import concord.core.file.Sync;
import concord.core.log.QueuedLogger;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// The file that keeps a data directory from being opened again. It holds the reason, or nothing if
/// the member's state has differed from that of the majority. 0.3.0 obeys it too.
///
/// @param root the data directory
public record RefusalMark(Path root) {

    static final String FILE = "diverged";

    /// Sets the mark for a member that is about to stop, and logs a failure.
    public void setOrLog(String why) {
        try {
            set(why);
        } catch (IOException e) {
            QueuedLogger.named("concord.raft")
                    .log(
                            System.Logger.Level.ERROR,
                            "Cannot mark the data as wrong. Do not restart this member with it.",
                            e);
        }
    }

    /// The empty file comes first, since it also fits on a full disk.
    void set(String why) throws IOException {
        Path mark = root.resolve(FILE);
        if (!Files.exists(mark)) {
            Files.createFile(mark);
            Sync.force(root);
            if (!why.isEmpty()) {
                DataDirectory.writeDurably(mark, why);
            }
        }
    }

    /// @throws ConcordException.OpenFailed if the mark is set
    void requireNone() throws IOException {
        Path mark = root.resolve(FILE);
        if (Files.exists(mark)) {
            String why = new String(Files.readAllBytes(mark), StandardCharsets.UTF_8).strip();
            if (why.contains(RepairAdvice.ONLY_COPY)) {
                throw RepairAdvice.refusal("this member was stopped because " + why + ". ");
            }
            throw RepairAdvice.refusal(
                    "this member was stopped because %s. It must not serve again. %s. Only if no other copy is left, delete %s to use this data anyway"
                            .formatted(
                                    why.isEmpty()
                                            ? "its state differed from that of the majority"
                                            : why,
                                    RepairAdvice.REBUILD,
                                    mark),
                    null);
        }
    }
}
