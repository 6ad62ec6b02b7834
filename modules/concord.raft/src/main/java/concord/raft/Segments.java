package concord.raft;

import concord.core.ConcordException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The files of a Raft group's log.
///
/// @param directory where they are
/// @param all from the first entry on
record Segments(Path directory, List<Segment> all) {

    /// A file of the log.
    ///
    /// @param first the index of its first entry
    /// @param last that of its last one; [#OPEN] while entries are added
    record Segment(Path path, long first, long last) {
        static final long OPEN = Long.MAX_VALUE;

        boolean isOpen() {
            return last == OPEN;
        }
    }

    private static final Pattern NAME = Pattern.compile("log_(?:inprogress_(\\d+)|(\\d+)-(\\d+))");

    /// Those that are in a directory; none when it is missing.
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

    /// Ratis does not look whether the log goes on where the state is: it would wait for the
    /// entries between for ever.
    ///
    /// @param index the last entry that the state has, -1 when it is empty
    /// @throws ConcordException.OpenFailed when entries between the two are missing
    void requireFrom(long index) {
        if (!all.isEmpty() && all.getFirst().first > index + 1) {
            throw new ConcordException.OpenFailed(
                    "the log in "
                            + directory
                            + " begins with entry "
                            + all.getFirst().first
                            + ", and "
                            + (index < 0
                                    ? "there is no snapshot of the earlier entries"
                                    : "the newest snapshot ends at " + index)
                            + ". Nothing was changed. Check whether a snapshot file is missing."
                            + " If it is lost: "
                            + Remedy.REBUILD);
        }
    }

    /// Up to which entry the log can be cut: a snapshot has it and all before it.
    ///
    /// @param snapshotIndex the last entry that the snapshot has
    /// @param keepBytes how much log stays at least, for followers that are a little behind
    /// @return the last entry of a segment, -1 when nothing can go
    long cutIndex(long snapshotIndex, long keepBytes) throws IOException {
        long kept = 0;
        long next = snapshotIndex + 1;
        for (Segment segment : all.reversed()) {
            // One that the next does not follow was left by a cut that a crash interrupted.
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
