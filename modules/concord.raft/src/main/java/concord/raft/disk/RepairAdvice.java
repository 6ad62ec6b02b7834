package concord.raft.disk;

import concord.core.ConcordException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The refusals of a bad data directory, with the instructions for rebuilding its member.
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
                    + ". It receives all data from the others. The autopilot does all that by"
                    + " itself while they have a majority, unless the cluster was recovered or formed anew."
                    + " Start a standalone member, and restore a backup (concord backup restore)";

    /// Part of a refusal that only an operator may end.
    public static final String ONLY_COPY =
            "this data.dir may hold the only copy of acknowledged writes";

    private static final String PROCEDURE = "\"Restoring all volumes\" in the manual";

    /// The warning for a copy that may or may not have a history of its own.
    public static final String IF_SEVERAL =
            "If several members were put back, it may hold the only copy of some writes: then keep it, and follow "
                    + PROCEDURE;

    private static final String CHOOSE =
            "Keep it, and choose between its history and that of the others. To go on with this one,"
                    + " stop all members, delete the file '"
                    + RefusalMark.FILE
                    + "' in this data.dir, and run concord cluster recover here (see "
                    + PROCEDURE
                    + "). To give it up, move data.dir aside and rebuild this member";

    /// The cause of every refusal that an empty directory ends.
    private static final class BadDirectory extends RuntimeException {
        private static final long serialVersionUID = 1;

        BadDirectory(@Nullable Throwable cause) {
            super("data.dir cannot be trusted", cause, false, false);
        }
    }

    private RepairAdvice() {}

    /// The refusal of a bad directory.
    ///
    /// @param finding what is wrong, ready to be followed by the instructions
    public static ConcordException.OpenFailed refusal(String finding) {
        return refusal(finding + (finding.contains(ONLY_COPY) ? CHOOSE : REBUILD), null);
    }

    /// The refusal of a bad directory, with instructions of its own.
    public static ConcordException.OpenFailed refusal(String message, @Nullable Throwable cause) {
        return new ConcordException.OpenFailed(message, new BadDirectory(cause));
    }

    /// Whether a start has failed because of a bad directory, which the cluster can do without.
    public static boolean isRefusal(Throwable failure) {
        return failure.getCause() instanceof BadDirectory
                && !String.valueOf(failure.getMessage()).contains(ONLY_COPY);
    }

    /// The refusal to start with a damaged file.
    static ConcordException.OpenFailed damaged(Path file, String why) {
        return refusal(
                "the file %s is damaged: %s. Nothing was changed. Check the disk. If the file cannot be corrected: "
                        .formatted(file, why));
    }

    /// The refusal to start with a damaged segment.
    static ConcordException.OpenFailed damagedLog(Path segment, long offset) {
        return refusal(
                "the log is damaged: "
                        + segment
                        + " at offset "
                        + offset
                        + " does not hold what was written there. Acknowledged writes may be"
                        + " affected, so nothing was changed. Check the disk. ");
    }
}
