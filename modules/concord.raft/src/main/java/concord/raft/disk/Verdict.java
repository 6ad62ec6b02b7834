package concord.raft.disk;

import concord.core.ConcordException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.server.RaftConfiguration;

/// The answer to whether a data directory may be used: open it, after any repairs, or refuse it.
/// Ratis trusts whatever it finds: it would delete an empty segment, and vote with the rest.
public sealed interface Verdict {

    /// What the directory is needed for.
    enum Purpose {
        STANDALONE,
        CLUSTER,
        AUTOPILOT,
        /// A recovery begins a new cluster, so it needs the data but no vote or identity.
        RECOVERY
    }

    /// Judges a directory for the member with these names. This is a pure function.
    static Verdict of(DirectoryState state, String node, String cluster, Purpose purpose) {
        return new DirectoryRules(state, node, cluster, purpose).verdict();
    }

    /// The directory may be used.
    ///
    /// @param members the newest configuration, committed or not, unless a repair replaces it
    /// @param repairs what must be done first, in this order
    record Open(LogEnd end, Optional<RaftConfiguration> members, List<Repair> repairs)
            implements Verdict {}

    /// The directory must not be used.
    ///
    /// @param reason what is wrong with that file or folder, with its name
    /// @param isDispensable whether the autopilot may set the directory aside, while a majority of
    ///   its cluster runs
    record Refuse(Path file, String reason, String advice, boolean isDispensable)
            implements Verdict {

        static Refuse damaged(Path file, String why, String advice) {
            return new Refuse(file, "the file " + file + " is damaged: " + why, advice, true);
        }

        /// The failure of a start or a recovery.
        public ConcordException.OpenFailed failure() {
            String message = reason + ". Nothing was changed. " + advice;
            return isDispensable
                    ? RepairAdvice.dispensable(message, null)
                    : new ConcordException.OpenFailed(message);
        }
    }
}
