package concord.raft.disk;

import concord.core.ConcordException;
import java.nio.file.Path;

/// Instructions for rebuilding a member with lost or damaged data, for use in error messages.
///
/// A cluster member must not simply restart under its old name with an empty directory or an older
/// copy: the others rely on the entries that it has acknowledged.
public final class RepairAdvice {

    /// Without those settings, a member that founded its cluster would found a second one.
    public static final String REJOIN =
            "start it with cluster.join-only and the others in cluster.members or discovery, and add it again (concord cluster add)";

    public static final String REBUILD =
            "Move data.dir aside; by default it also holds the backups and the audit trail. In a"
                    + " cluster, remove this member (concord cluster remove), "
                    + REJOIN
                    + ". The autopilot removes and adds it for you. It receives all data from the others."
                    + " Start a standalone member, and restore a backup (concord backup restore)";

    private RepairAdvice() {}

    /// The refusal to start with a damaged file.
    static ConcordException.OpenFailed damaged(Path file, String why) {
        return new ConcordException.OpenFailed(
                "the file "
                        + file
                        + " is damaged: "
                        + why
                        + ". Nothing was changed. Check the disk. If the file cannot be corrected: "
                        + REBUILD);
    }
}
