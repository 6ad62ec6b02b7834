package concord.raft.disk;

import concord.core.ConcordException;
import concord.core.file.Sync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The segment files of a Raft log.
///
/// @param directory their directory
/// @param all the segments in log order
record Segments(Path directory, List<Segment> all) {

    /// A segment file.
    ///
    /// @param first the index of its first entry
    /// @param last the index of its last entry; [#OPEN] while it is appended to
    record Segment(Path path, long first, long last) {
        static final long OPEN = Long.MAX_VALUE;

        static Segment open(Path directory, long first) {
            return new Segment(directory.resolve("log_inprogress_" + first), first, OPEN);
        }

        /// Renames an open segment, which marks it as complete.
        void closeAt(long last) throws IOException {
            Files.move(path, path.resolveSibling("log_" + first + "-" + last));
        }

        boolean isOpen() {
            return last == OPEN;
        }
    }

    private static final Pattern NAME = Pattern.compile("log_(?:inprogress_(\\d+)|(\\d+)-(\\d+))");

    /// The segments in a directory; none if it is missing.
    static Segments in(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return new Segments(directory, List.of());
        }
        try (Stream<Path> files = Files.list(directory)) {
            return new Segments(
                    directory,
                    files.flatMap(Segments::read)
                            .sorted(Comparator.comparingLong(Segment::first))
                            .toList());
        }
    }

    private static Stream<Segment> read(Path path) {
        Matcher name = NAME.matcher(path.getFileName().toString());
        if (!name.matches()) {
            return Stream.empty();
        }
        return Stream.of(
                name.group(1) == null
                        ? new Segment(
                                path, Long.parseLong(name.group(2)), Long.parseLong(name.group(3)))
                        : new Segment(path, Long.parseLong(name.group(1)), Segment.OPEN));
    }

    /// Whether the log has every entry from the first on. An installed snapshot can leave none.
    boolean isUnpurged() {
        long next = 0;
        for (Segment segment : all) {
            if (segment.first != next) {
                return false;
            }
            next = segment.last + 1;
        }
        return !all.isEmpty();
    }

    /// Checks that the log continues from the state without a gap. Ratis does not check, and would
    /// wait forever for the missing entries.
    ///
    /// @param index the last entry included in the state, or -1 if it is empty
    /// @throws ConcordException.OpenFailed if there is a gap
    void requireFrom(long index) {
        if (!all.isEmpty() && all.getFirst().first > index + 1) {
            throw RepairAdvice.refusal(
                    "the log in "
                            + directory
                            + " begins with entry "
                            + all.getFirst().first
                            + ", and "
                            + (index < 0
                                    ? "there is no snapshot of the earlier entries"
                                    : "the newest snapshot ends at " + index)
                            + ". Nothing was changed. Check whether a snapshot file is missing."
                            + " If it is lost: ");
        }
    }

    /// Deletes an open segment that ends before a snapshot, as a crash leaves it just after the
    /// snapshot was received. Ratis would vote by its last entry, and could append no other.
    Segments deleteOvertaken(long snapshotIndex) throws IOException {
        for (Segment segment : all) {
            if (segment.isOpen()
                    && segment.first <= snapshotIndex
                    && SegmentScan.endsBefore(
                            snapshotIndex, Files.readAllBytes(segment.path), segment.first)) {
                Files.delete(segment.path);
                Sync.force(directory);
            }
        }
        return in(directory);
    }

    /// The index up to which the log can be purged because a snapshot covers it.
    ///
    /// @param snapshotIndex the last entry included in the snapshot
    /// @param keepBytes the minimum amount of log to retain for lagging followers
    /// @return the last index of a segment, or -1 if nothing can be purged
    long purgeIndex(long snapshotIndex, long keepBytes) throws IOException {
        long kept = 0;
        long next = snapshotIndex + 1;
        for (Segment segment : all.reversed()) {
            // A segment before a gap is left over from a purge that a crash interrupted.
            if (segment.last <= snapshotIndex && (kept >= keepBytes || segment.last + 1 != next)) {
                return segment.last;
            }
            kept += Files.size(segment.path);
            next = segment.first;
        }
        return -1;
    }

    /// Deletes the segments up to an entry. No server may have the log open.
    void delete(long upTo) throws IOException {
        for (Segment segment : all) {
            if (segment.last <= upTo) {
                Files.delete(segment.path);
            }
        }
    }
}
