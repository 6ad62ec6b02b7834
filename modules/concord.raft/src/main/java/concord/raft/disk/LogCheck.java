package concord.raft.disk;

import concord.core.ConcordException;
import concord.core.spi.Observer;
import concord.raft.disk.SegmentScan.Finding;
import concord.raft.disk.Segments.Segment;
import concord.raft.message.ClusterId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorageDirectory;

/// Checks that a group's files are whole, agree with each other and hold all that the member has
/// promised. Ratis believes whatever it finds: it deletes an empty segment, and votes with the
/// rest.
///
/// Nothing is changed before all checks have passed. No server may have the group open.
public final class LogCheck {

    private final DataDirectory directory;
    private final Path group;
    private final Path current;

    /// What a member starts with.
    ///
    /// @param index the last entry of its log or its snapshot, or -1
    /// @param term its stored term
    public record End(long index, long term) {
        /// That of a member without a cluster.
        public static final End NONE = new End(-1, 0);
    }

    /// Prepares to check the group of a cluster.
    public LogCheck(DataDirectory directory, ClusterId cluster) {
        this.directory = directory;
        this.group = directory.group(cluster);
        this.current = directory.segments(cluster);
    }

    /// Checks the files, and repairs what a crash has left.
    ///
    /// @throws ConcordException.OpenFailed if they lack anything
    public End require(Promises promised, Observer observer) throws IOException {
        SyncedIndex.Note synced = SyncedIndex.read(group);
        End end = check(promised, synced);
        repair(observer);
        if (end.index > synced.index()) {
            try (SyncedIndex note = new SyncedIndex(group, synced.hasBatches())) {
                note.raise(end.index);
            }
        }
        return end;
    }

    /// The refusal that a start would end in, if any.
    public Optional<ConcordException.OpenFailed> refusal(Promises promised) throws IOException {
        try {
            check(promised, SyncedIndex.read(group));
            return Optional.empty();
        } catch (ConcordException.OpenFailed e) {
            return Optional.of(e);
        }
    }

    /// Repairs what a crash has left, and accepts a log that has lost its end. A start runs this
    /// after its checks, and a recovery without them.
    ///
    /// @throws ConcordException.OpenFailed if the log is damaged before its end
    public void repair(Observer observer) throws IOException {
        List<Segment> all = Segments.in(current).all();
        if (!all.isEmpty() && !all.getLast().isOpen()) {
            finishTruncation(all.getLast());
        }
        TailRepair.repair(current, directory.repaired(), observer);
    }

    /// Ratis shortens a closed segment first, and then renames it.
    private static void finishTruncation(Segment segment) throws IOException {
        long last = scan(segment, SyncedIndex.UNKNOWN).last().getIndex();
        if (last < segment.first()) {
            Files.delete(segment.path());
        } else if (last < segment.last()) {
            segment.closeAt(last);
        }
    }

    private End check(Promises promised, SyncedIndex.Note synced) throws IOException {
        TermIndex snapshot =
                SnapshotFiles.newest(group.resolve(RaftStorageDirectory.STATE_MACHINE_DIR_NAME));
        TermIndex end = end(snapshot, synced);
        long needed = needed(promised, synced);
        if (end.getIndex() < needed) {
            throw RepairAdvice.refusal(
                    ("the log in %s ends at entry %s, but this member had synced entry %s: its end is missing, and"
                                    + " acknowledged writes may be with it. Nothing was changed. Check that data.dir is"
                                    + " complete. Without another member or a backup, concord cluster recover goes on"
                                    + " with what is left. Otherwise: ")
                            .formatted(current, end.getIndex(), needed));
        }
        StoredVote vote = StoredVote.read(group);
        if (vote.term() < Math.max(end.getTerm(), promised.term())
                || (vote.term() == promised.term() && promised.hasVoted() && !vote.isCast())) {
            throw RepairAdvice.damaged(StoredVote.path(group), "it is older than the other files");
        }
        long configuration =
                StoredMembership.members(group).map(it -> it.getLogEntryIndex()).orElse(-1L);
        if (Math.max(configuration, -1) < promised.configuration()
                && promised.configuration() <= snapshot.getIndex()) {
            throw RepairAdvice.damaged(
                    StoredMembership.path(group), "it is missing, or older than the snapshot");
        }
        return new End(end.getIndex(), vote.term());
    }

    /// Either record may be lost, or be as old as the log.
    private static long needed(Promises promised, SyncedIndex.Note synced) {
        return Math.max(synced.index(), promised.index());
    }

    /// The last entry to which the log continues from the snapshot.
    private TermIndex end(TermIndex snapshot, SyncedIndex.Note synced) throws IOException {
        Segments segments = Segments.in(current);
        segments.requireFrom(snapshot.getIndex());
        TermIndex end = snapshot;
        for (Segment segment : segments.all()) {
            if (segment.first() > end.getIndex() + 1) {
                throw RepairAdvice.refusal(
                        "the log in %s lacks the entries %s to %s. Nothing was changed. Check whether a file is missing. If it is lost: "
                                .formatted(current, end.getIndex() + 1, segment.first() - 1));
            }
            SegmentScan.Extent found =
                    scan(segment, segment.isOpen() ? synced.withoutHoles() : SyncedIndex.UNKNOWN);
            long last = Math.min(found.last().getIndex(), segment.last());
            boolean mayBeCut =
                    segment.isOpen()
                            || (segment.equals(segments.all().getLast())
                                    && synced.hasBatches()
                                    && last >= synced.index());
            if (last < segment.last() && !mayBeCut) {
                throw RepairAdvice.damagedLog(segment.path(), found.bytes());
            }
            if (last > end.getIndex()) {
                end = TermIndex.valueOf(found.last().getTerm(), last);
            }
        }
        return end;
    }

    private static SegmentScan.Extent scan(Segment segment, long withoutHoles) throws IOException {
        SegmentScan.Extent found =
                SegmentScan.measure(
                        Files.readAllBytes(segment.path()), segment.first(), withoutHoles);
        boolean isSound =
                found.finding() instanceof Finding.Whole
                        || (segment.isOpen()
                                ? found.finding() instanceof Finding.Torn
                                : found.last().getIndex() >= segment.last());
        if (!isSound) {
            throw RepairAdvice.damagedLog(segment.path(), found.bytes());
        }
        return found;
    }
}
