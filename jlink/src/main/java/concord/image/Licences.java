package concord.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The table of licences in `jlink/src/main/legal`.
final class Licences {

    private static final String TABLE = "jlink/src/main/legal/licences.txt";

    private record Row(String name, String identifier, Optional<String> text) {

        static Row parse(String line) {
            List<String> cells = List.of(line.strip().split(" +", -1));
            return new Row(cells.get(0), cells.get(1), cells.stream().skip(2).findFirst());
        }

        boolean covers(Library library) {
            return library.name().equals(name) || (library.group() + ".").startsWith(name + ".");
        }
    }

    private final Path root;
    private final List<Row> rows;

    /// @param root the root of the project
    Licences(Path root) throws IOException {
        this.root = root;
        this.rows =
                Files.readAllLines(root.resolve(TABLE)).stream()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .map(Row::parse)
                        .toList();
    }

    /// The SPDX identifier of a library's licence.
    String identifier(Library library) {
        return row(library).identifier();
    }

    /// The licence text that this project keeps for a library whose jar has none.
    Optional<Path> text(Library library) {
        return row(library).text().map(root::resolve);
    }

    private Row row(Library library) {
        String unknown = "The licence of " + library.name() + " is unknown. Add it to " + TABLE;
        return rows.stream()
                .filter(row -> row.covers(library))
                .max(Comparator.comparingInt(row -> row.name().length()))
                .orElseThrow(() -> new IllegalStateException(unknown));
    }
}
