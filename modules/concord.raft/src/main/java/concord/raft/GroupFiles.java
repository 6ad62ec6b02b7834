package concord.raft;

import concord.core.ConcordException;
import concord.raft.peer.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.regex.Pattern;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;

/// The files of a member's Raft group, looked after before Ratis reads them.
///
/// Ratis takes what is missing for what has never been: it would start a member that has lost its
/// log as one with an empty log, and let it vote. What that member had acknowledged, with others
/// that are down, would be gone. So the files are made first, then noted, and only then used; what
/// is noted and missing was lost.
final class GroupFiles {

    /// Where Ratis keeps its term and its vote.
    private static final String VOTE = "raft-meta";

    private static final Pattern SEGMENT = Pattern.compile("log_.*");

    private final DataDirectory directory;
    private final ClusterId cluster;
    private final Path group;
    private final Path current;

    GroupFiles(DataDirectory directory, ClusterId cluster) {
        this.directory = directory;
        this.cluster = cluster;
        this.group = directory.group(cluster);
        this.current = group.resolve(RaftStorageDirectory.CURRENT_DIR_NAME);
    }

    /// Makes them where the group has not begun. No server may have the group open.
    ///
    /// @param founders the members that form the group; none when others tell this member of them
    /// @throws ConcordException.OpenFailed when some of them were lost
    void prepare(Collection<Peer> founders) throws IOException {
        requireAll();
        Founders.keep(group, founders);
        DataDirectory.force(group);
        DataDirectory.force(directory.raft());
        DataDirectory.force(directory.root());
        directory.noteGroup(cluster);
    }

    /// @throws ConcordException.OpenFailed when some of them were lost
    void requireAll() throws IOException {
        Received received = new Received(group);
        received.settle();
        if (!directory.hasHad(cluster) && !Founders.hasBegun(group)) {
            return;
        }
        if (!Files.exists(current.resolve(VOTE))) {
            throw lost(Files.exists(current) ? current.resolve(VOTE) : group);
        }
        if (Founders.hasApplied(group) && !hasEntries()) {
            if (!received.hasAny()) {
                throw lost(current.resolve("log_*"));
            }
            // A new member: with the first part of a snapshot Ratis keeps who the members are.
            Founders.forget(group);
        }
    }

    private boolean hasEntries() throws IOException {
        return Founders.hasAny(current, SEGMENT)
                || Founders.hasAny(
                        group.resolve(RaftStorageDirectory.STATE_MACHINE_DIR_NAME),
                        SimpleStateMachineStorage.SNAPSHOT_REGEX);
    }

    private ConcordException.OpenFailed lost(Path what) {
        return new ConcordException.OpenFailed(
                "the log of this member is missing: "
                        + what
                        + " no longer exists. A member must not vote without the entries it has"
                        + " acknowledged; nothing was changed. Check that the disk is mounted"
                        + " and data.dir is complete. If the log is lost: "
                        + Remedy.REBUILD);
    }
}
