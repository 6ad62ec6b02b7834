package concord.raft.disk;

import concord.core.ConcordException;
import concord.core.file.Sync;
import concord.raft.message.ClusterId;
import concord.raft.message.ClusterProposal;
import concord.raft.peer.Peer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;

/// Creates and validates the files of a member's Raft group before Ratis reads them.
///
/// Ratis treats missing files as never written: it would start a member that has lost its log with
/// an empty one, and let it vote. Entries acknowledged only by that member and by others that are
/// down would be lost. So the files are created first, then recorded, and only then used; a
/// recorded file that is missing was lost.
public final class GroupFiles {

    private static final Pattern SEGMENT = Pattern.compile("log_.*");

    private final DataDirectory directory;
    private final ClusterId cluster;
    private final Path group;
    private final Path current;

    public GroupFiles(DataDirectory directory, ClusterId cluster) {
        this.directory = directory;
        this.cluster = cluster;
        this.group = directory.group(cluster);
        this.current = group.resolve(RaftStorageDirectory.CURRENT_DIR_NAME);
    }

    /// Creates the files of a group that has not started. No server may have the group open.
    ///
    /// @param founders the initial members; empty if this member learns them from the leader
    /// @throws ConcordException.OpenFailed if files were lost
    public void prepare(Collection<Peer> founders) throws IOException {
        requireAll();
        long term =
                directory
                        .formation()
                        .filter(it -> it.isAddedTo(cluster.toString()))
                        .map(ClusterProposal::term)
                        .orElse(0L);
        StoredMembership.keep(group, founders, term);
        Sync.force(group);
        Sync.force(directory.raft());
        Sync.force(directory.root());
        directory.noteGroup(cluster);
    }

    /// Takes back a join that no leader has followed up with an entry, so that the member looks for
    /// its cluster again. The cluster may be gone. The agreement stays, in case it is not.
    public static void undoUnansweredJoin(DataDirectory directory) throws IOException {
        Optional<ClusterId> joined = directory.cluster();
        if (joined.isEmpty()
                || directory
                        .formation()
                        .filter(it -> it.isAddedTo(joined.get().toString()))
                        .isEmpty()) {
            return;
        }
        GroupFiles files = new GroupFiles(directory, joined.get());
        files.requireAll();
        if (!files.hasEntries()) {
            if (Files.exists(files.group)) {
                new GroupReplacement(directory).drop(joined.get());
            }
            directory.forgetCluster();
        }
    }

    /// Checks that none of the group's files is missing.
    ///
    /// @throws ConcordException.OpenFailed if files were lost
    public void requireAll() throws IOException {
        ReceivedSnapshots received = new ReceivedSnapshots(group);
        received.settle();
        if (!directory.hasHad(cluster) && !StoredMembership.hasBegun(group)) {
            return;
        }
        if (!Files.exists(StoredVote.path(group))) {
            throw lost((Files.exists(current) ? StoredVote.path(group) : group).toString());
        }
        var unused = StoredVote.read(group);
        if (StoredMembership.hasApplied(group) && !hasEntries()) {
            if (!received.hasAny()) {
                throw lost(current + File.separator + "log_*");
            }
            // A new member: Ratis stores the membership with the first chunk of a snapshot.
            StoredMembership.forget(group);
        }
    }

    private boolean hasEntries() throws IOException {
        return StoredMembership.hasAny(current, SEGMENT)
                || StoredMembership.hasAny(
                        group.resolve(RaftStorageDirectory.STATE_MACHINE_DIR_NAME),
                        SimpleStateMachineStorage.SNAPSHOT_REGEX);
    }

    private ConcordException.OpenFailed lost(String what) {
        return RepairAdvice.refusal(
                "the log of this member is missing: "
                        + what
                        + " no longer exists. A member must not vote without the entries it has"
                        + " acknowledged; nothing was changed. Check that the disk is mounted"
                        + " and data.dir is complete. If the log is lost: ");
    }
}
