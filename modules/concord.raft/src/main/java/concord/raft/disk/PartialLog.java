package concord.raft.disk;

import concord.core.ConcordException;
import concord.core.log.QueuedLogger;
import concord.raft.message.ClusterId;
import concord.raft.message.ClusterProposal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;

/// Recognises the log of a rebuilt member that stopped while it was catching up.
///
/// A member acts on the newest configuration in its log (Ongaro's dissertation, §4.1). The
/// beginning of the log may name an earlier member of the same name, even as the only voter. A
/// member that took that for itself would vote, or lead a second cluster with the same id.
///
/// Ratis gives a new member its vote only after it has stored the configuration that it was invited
/// into ([ClusterProposal#joinedAt]). Until then no entry depends on it, so its log can be
/// discarded.
public final class PartialLog {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");

    private final DataDirectory directory;
    private final ClusterId cluster;
    private final Path group;
    private final RaftPeerId self;
    private final long entryMaxBytes;

    /// The log's tail must be repaired, and no server may have the group open.
    ///
    /// @param entryMaxBytes the largest entry of the log
    public PartialLog(DataDirectory directory, ClusterId cluster, String node, long entryMaxBytes) {
        this.directory = directory;
        this.cluster = cluster;
        this.group = directory.group(cluster);
        this.self = RaftPeerId.valueOf(node);
        this.entryMaxBytes = entryMaxBytes;
    }

    /// Discards such a log, so that the member waits for the leader again.
    ///
    /// @throws ConcordException.OpenFailed if an earlier release added the member. Its record has
    ///   no index or no checksum, so the log may be whole, and hold the only copy of some writes.
    public void discard() throws IOException {
        Optional<ClusterProposal> added = unfinishedJoin();
        if (added.isEmpty()) {
            return;
        }
        if (added.get().joinedAt() == ClusterProposal.UNKNOWN
                || SummedLine.isPlain(Files.readString(directory.root().resolve("formation")))) {
            throw refusal();
        }
        new GroupReplacement(directory).drop(cluster);
        new GroupFiles(directory, cluster).prepare(List.of());
        LOG.log(
                System.Logger.Level.WARNING,
                "Member {0} stopped before it had caught up, and has discarded the entries that it"
                        + " had received. If it is not in the member list, add it again.",
                self);
    }

    /// Refuses such a log, where no leader can send the rest.
    ///
    /// @throws ConcordException.OpenFailed if the member has such a log
    public void refuse() throws IOException {
        if (unfinishedJoin().isPresent()) {
            throw refusal();
        }
    }

    private Optional<ClusterProposal> unfinishedJoin() throws IOException {
        Optional<ClusterProposal> added =
                directory.formation().filter(it -> it.isAddedTo(cluster.toString()));
        return added.isPresent() && namesPredecessor(added.get().joinedAt())
                ? added
                : Optional.empty();
    }

    private boolean namesPredecessor(long joinedAt) throws IOException {
        if (joinedAt == ClusterProposal.UNKNOWN) {
            // The whole log of an added member has a configuration without it.
            if (!Segments.in(directory.segments(cluster)).isUnpurged()) {
                return false;
            }
            List<RaftConfiguration> all = configurations();
            return !all.isEmpty() && all.stream().allMatch(this::names);
        }
        return StoredMembership.members(group).stream()
                        .allMatch(applied -> applied.getLogEntryIndex() < joinedAt)
                && configurations().stream()
                        .max(Comparator.comparingLong(RaftConfiguration::getLogEntryIndex))
                        .filter(newest -> newest.getLogEntryIndex() < joinedAt && names(newest))
                        .isPresent();
    }

    private List<RaftConfiguration> configurations() throws IOException {
        try (OfflineGroup files = OfflineGroup.open(group, entryMaxBytes)) {
            return files.configurations();
        }
    }

    private boolean names(RaftConfiguration configuration) {
        return configuration.getPeer(self) != null;
    }

    private ConcordException.OpenFailed refusal() {
        return RepairAdvice.refusal(
                "data.dir "
                        + directory.root()
                        + " holds only the beginning of its cluster's log: "
                        + self
                        + " was rebuilt, and stopped before it had caught up. Nothing was changed."
                        + " Move data.dir aside, "
                        + RepairAdvice.REJOIN
                        + ". If all other members and all backups are lost,"
                        + " delete the file 'formation' to continue with this incomplete data",
                null);
    }
}
