package concord.audit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The name of a trail file: `audit_2026-11-26.jsonl`, then `audit_2026-11-26_001.jsonl`. File
/// dates never decrease. No line is dated later than its file, but one may be dated earlier if the
/// clock was set back.
///
/// @param day the date, in UTC
/// @param number the position within the day, starting at 0
record TrailFile(LocalDate day, int number) implements Comparable<TrailFile> {

    private static final Pattern NAME =
            Pattern.compile("audit_(\\d{4}-\\d{2}-\\d{2})(?:_(\\d{3,9}))?\\.jsonl");

    private static final Comparator<TrailFile> ORDER =
            Comparator.comparing(TrailFile::day).thenComparingInt(TrailFile::number);

    /// Parses a file name; empty if it is not that of a trail file.
    static Optional<TrailFile> parse(String name) {
        Matcher matcher = NAME.matcher(name);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        String number = matcher.group(2);
        try {
            return Optional.of(
                    new TrailFile(
                            LocalDate.parse(matcher.group(1)),
                            number == null ? 0 : Integer.parseInt(number)));
        } catch (java.time.DateTimeException e) {
            return Optional.empty();
        }
    }

    /// Lists the trail files, oldest first; empty if the directory does not exist.
    static List<TrailFile> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.flatMap(file -> parse(String.valueOf(file.getFileName())).stream())
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (UncheckedIOException e) {
            throw e.getCause(); // an I/O error during the listing
        }
    }

    /// The next one of the same day.
    TrailFile next() {
        return new TrailFile(day, number + 1);
    }

    Path in(Path directory) {
        return directory.resolve(toString());
    }

    @Override
    public int compareTo(TrailFile other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return number == 0
                ? "audit_" + day + ".jsonl"
                : String.format(Locale.ROOT, "audit_%s_%03d.jsonl", day, number);
    }
}
