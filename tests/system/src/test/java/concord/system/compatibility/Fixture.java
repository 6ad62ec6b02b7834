package concord.system.compatibility;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.spi.Surroundings;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Opens the stored files of a release and describes their contents as text. Both the release that
/// writes a fixture and the version under test run this class, so it uses released API only.
///
/// @param folder the unpacked fixture
record Fixture(Path folder) {

    /// A stopped clock: leases, tokens and history are as young on any day as when they were
    /// written.
    static final Surroundings STOPPED_CLOCK =
            new Surroundings() {
                @Override
                public InstantSource wallClock() {
                    return InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z"));
                }
            };

    Path data() {
        return folder.resolve("data");
    }

    Path audit() {
        return folder.resolve("audit");
    }

    Path backup() {
        return folder.resolve("store.backup");
    }

    /// The file with the secret of a token that may read keys under `user/`.
    Path secret() {
        return folder.resolve("reader.token");
    }

    Concord open(boolean audited) {
        return Concord.open(settings(audited), List.of(), STOPPED_CLOCK);
    }

    /// An empty store into which the backup has been restored.
    Concord restore() {
        Concord concord = Concord.inMemory(settings(false), STOPPED_CLOCK);
        concord.backups().restore(backup());
        return concord;
    }

    private Settings settings(boolean audited) {
        return Settings.parse(
                Map.of(
                        "data.dir", data().toString(),
                        "audit.dir", audit().toString(),
                        "audit.enabled", String.valueOf(audited),
                        "audit.keys", "true",
                        "audit.file-max-bytes", "4KiB",
                        "audit.retention-days", "36500",
                        "history.age", "24h",
                        "limits.operation-timeout", "60s",
                        "metrics.enabled", "false"));
    }

    /// Every entry, lease, index, role and token of a store.
    static List<String> contents(Concord concord) {
        Store store = concord.store();
        List<String> lines = new ArrayList<>();
        try (Stream<Entry> entries = store.stream(Range.all())) {
            entries.forEach(entry -> lines.add(line("entry", describe(entry))));
        }
        for (var lease : store.leases().list()) {
            lines.add(
                    line(
                            "lease",
                            lease.id(),
                            lease.ttl(),
                            lease.expiresAt(),
                            store.leases().keys(lease.id())));
        }
        for (var index : store.indexes().list()) {
            List<Entry> found = store.indexes().lookup(index.name(), Value.of("a"), Value.of("z"));
            List<Key> keys = found.stream().map(Entry::key).toList();
            lines.add(line("index", index.name(), index.pointer(), index.unique(), keys));
        }
        for (var role : concord.access().roles().list()) {
            for (var grant : role.grants()) {
                lines.add(
                        line(
                                "role",
                                role.name(),
                                grant.permissions().stream().sorted().toList(),
                                grant.prefix()));
            }
        }
        for (var token : concord.access().tokens().list()) {
            lines.add(
                    line(
                            "token",
                            token.id(),
                            token.name(),
                            token.roles(),
                            token.createdAt(),
                            token.expiresAt()));
        }
        return lines;
    }

    /// The key `changing` at every revision that is kept.
    static List<String> history(Concord concord) {
        List<String> lines = new ArrayList<>();
        for (long revision = concord.status().revision(); revision > 0; revision--) {
            try {
                var entry = concord.store().get(Key.of("changing"), revision);
                lines.addFirst(line(revision, entry.map(Fixture::describe).orElse("absent")));
            } catch (ConcordException.Compacted e) {
                break;
            }
        }
        return lines;
    }

    private static String describe(Entry entry) {
        Value value = entry.value();
        return line(
                entry.key(),
                entry.createRevision(),
                entry.modRevision(),
                entry.version(),
                entry.expiresAt(),
                entry.lease(),
                value.isJson() ? value.json() : "raw " + HexFormat.of().formatHex(value.bytes()));
    }

    private static String line(Object... fields) {
        return Stream.of(fields).map(String::valueOf).collect(Collectors.joining(" "));
    }
}
