package concord.system.compatibility;

import concord.core.Amend;
import concord.core.Compression;
import concord.core.Concord;
import concord.core.Index;
import concord.core.Key;
import concord.core.Lifetime;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Query;
import concord.core.Range;
import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.auth.Tokens;
import concord.core.recipe.Lock;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Writes a [Fixture] and the contents that later versions must read from it.
/// `scripts/make-fixture` runs it on the modules of a release.
final class FixtureWriter {

    private static final Duration MONTH = Duration.ofDays(30);

    private FixtureWriter() {}

    static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[0]);
        Fixture fixture = new Fixture(folder);
        try (Concord concord = fixture.open(true)) {
            concord.store().indexes().create(Index.of("names", "/name").asUnique());
            Files.writeString(fixture.secret(), fill(concord, "snapshot"));
            // Closing writes a snapshot only when the log is large enough.
            Value padding = Value.raw(new byte[4 << 20]);
            var _ = concord.store().put(Put.of("padding", padding).compression(Compression.NEVER));
            concord.store().delete("padding");
        }

        Concord concord = fixture.open(true);
        concord.backups().continueAbove(0);
        fill(concord, "log");
        try (OutputStream backup = Files.newOutputStream(fixture.backup())) {
            concord.backups().create(backup);
        }
        Files.write(folder.resolve("contents.txt"), Fixture.contents(concord));
        Files.write(folder.resolve("history.txt"), Fixture.history(concord));
        try (Concord restored = fixture.restore()) {
            Files.write(folder.resolve("restored.txt"), Fixture.contents(restored));
        }
        try (Stream<String> lines = concord.access().audit().export()) {
            Files.write(folder.resolve("audit.txt"), lines.toList());
        }
        // Ends like a crash, so the second half of the data is only in the log.
        Runtime.getRuntime().halt(0);
    }

    /// Writes every kind of state, and returns the secret of a token that may read `user/`.
    private static String fill(Concord concord, String name) {
        Store store = concord.store();
        store.put("changing", Value.of("first in " + name));
        store.delete("changing");
        store.put("changing", Value.of("second in " + name));
        store.put("changing", Value.of("third in " + name));
        store.put(
                "user/" + name,
                Value.json("{\"name\":\"" + name + "\",\"tags\":[\"b\",\"größe\"]}"));
        store.indexes().create(Index.of("tags-" + name, "/tags"));
        store.put(Key.of(new byte[] {-1, (byte) name.length()}), Value.raw(new byte[] {0, -128}));
        store.put("compressed/" + name, Value.of(name.repeat(400)));
        if (concord.compression().values() == 0) {
            throw new IllegalStateException("no value was compressed; make the value larger");
        }
        long lease = store.leases().grant(MONTH).id();
        var _ =
                store.bulk(
                        List.of(
                                Put.of("leased/" + name, Value.of(1)).lease(lease),
                                Put.of("expiring/" + name, Value.of(2)).ttl(MONTH)));
        store.touch("expiring/" + name, MONTH.multipliedBy(2));
        store.leases().keepAlive(lease);
        store.leases().revoke(store.leases().grant(MONTH).id());
        new Lock(store, "released", MONTH).as(name).acquire(MONTH).orElseThrow().close();

        long chosen = store.leases().grant(-name.length(), MONTH).id();
        Key amended = Key.of("amended/" + name);
        store.put(amended, Value.of(3));
        var _ =
                store.apply(
                        new Amend(
                                amended,
                                Optional.empty(),
                                Optional.of(new Lifetime.Leased(chosen)),
                                false));
        var _ =
                store.txn(
                        Txn.of(
                                Txn.of(
                                        Put.of("range/1", Value.of(4)),
                                        Put.of("range/2", Value.of(5)))));
        store.deleteRange(Range.between("range/1", "range/2"));
        fillRawJsonWithAToken(concord, name);

        concord.access()
                .roles()
                .put(new AccessRole(name, List.of(Grant.onPrefix("user/", Permission.READ))));
        Tokens tokens = concord.access().tokens();
        tokens.revoke(tokens.create("revoked", List.of(name)).token().id());
        return tokens.create(name, List.of(name), MONTH).secret();
    }

    /// The token puts a permit into each command.
    private static void fillRawJsonWithAToken(Concord concord, String name) {
        concord.store().indexes().create(Index.of("zones-" + name, "/zone").includingRaw());
        Grant grant = Grant.onPrefix("raw/", Permission.READ, Permission.WRITE, Permission.DELETE);
        concord.access().roles().put(new AccessRole("writer", List.of(grant)));
        Store store =
                concord.as(
                                concord.access()
                                        .tokens()
                                        .create("writer-" + name, List.of("writer"))
                                        .secret())
                        .store();
        for (String zone : List.of("kept", "deleted")) {
            store.put(
                    "raw/" + name + "/" + zone,
                    Value.raw(("{ \"zone\": \"" + zone + "\" }").getBytes(StandardCharsets.UTF_8)));
        }
        store.deleteWhere(
                Query.withPrefix("raw/")
                        .where(Predicate.equal("/zone", Value.of("deleted")).includingRaw()));
    }
}
