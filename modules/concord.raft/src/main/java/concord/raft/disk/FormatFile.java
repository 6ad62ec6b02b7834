package concord.raft.disk;

import concord.core.ConcordException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The `format` file of a data directory. Its `name=value` lines hold the layout version, the
/// member and cluster names, the largest `limits.value-max-bytes` ever used, the id of the
/// directory, the cluster whose Raft group has files here, the [SecretNote] and the [TlsNote].
/// Unknown names are preserved.
final class FormatFile {

    private final Path root;
    private final Path path;

    /// @param root the data directory
    FormatFile(Path root) {
        this.root = root;
        this.path = root.resolve("format");
    }

    /// Validates the file, or creates it if it is missing.
    ///
    /// @throws ConcordException.OpenFailed if the directory belongs to another member or has a
    ///   newer format
    void require(String format, String node, String cluster) throws IOException {
        Map<String, String> ours =
                Map.of("format", format, "node.id", node, "cluster.name", cluster);
        if (!Files.exists(path)) {
            write(ours);
            return;
        }
        Map<String, String> theirs = read();
        String written = required(theirs, "format");
        if (!written.equals(format)) {
            throw new ConcordException.OpenFailed(
                    path
                            + " has format '"
                            + written
                            + "'; this version of Concord reads "
                            + format
                            + ": run the version that wrote it, or a newer one");
        }
        for (String name : new String[] {"node.id", "cluster.name"}) {
            String theirsValue = required(theirs, name);
            if (!theirsValue.equals(ours.get(name))) {
                throw new ConcordException.OpenFailed(
                        "data.dir "
                                + root
                                + " belongs to "
                                + name
                                + " '"
                                + theirsValue
                                + "', but "
                                + name
                                + " is '"
                                + ours.get(name)
                                + "': set it back, or use another data.dir. The name is stored in "
                                + path);
            }
        }
    }

    private String required(Map<String, String> values, String name) {
        String value = values.get(name);
        if (value == null) {
            throw RepairAdvice.damaged(path, "it has no " + name);
        }
        return value;
    }

    /// A number, or 0 if it is absent.
    long number(String name) throws IOException {
        return DataDirectory.read(path, text -> Long.valueOf(parse(text).getOrDefault(name, "0")))
                .orElse(0L);
    }

    Optional<String> get(String name) throws IOException {
        return Optional.ofNullable(read().get(name));
    }

    /// Sets one value, durably, and keeps the others.
    void put(String name, String value) throws IOException {
        Map<String, String> values = read();
        values.put(name, value);
        write(values);
    }

    private Map<String, String> read() throws IOException {
        return DataDirectory.read(path, FormatFile::parse).orElseThrow();
    }

    private static Map<String, String> parse(String text) {
        Map<String, String> values = new TreeMap<>();
        if ((!text.isEmpty() && !text.endsWith("\n")) || text.contains("\0")) {
            throw new IllegalArgumentException("its last line is incomplete");
        }
        for (String line : text.lines().toList()) {
            int equals = line.indexOf('=');
            if (equals > 0) {
                values.put(line.substring(0, equals), line.substring(equals + 1));
            }
        }
        return values;
    }

    private void write(Map<String, String> values) throws IOException {
        StringBuilder text = new StringBuilder();
        new TreeMap<>(values)
                .forEach((name, value) -> text.append(name).append('=').append(value).append('\n'));
        DataDirectory.writeDurably(path, text);
    }
}
