package concord.cli.data.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.core.Key;
import concord.core.Range;
import concord.core.Store;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The keys to copy, and the calls of etcd's API that read them.
///
/// @param gateway the connection
/// @param range all keys, or those with a prefix
public record Source(Gateway gateway, Range range) {

    /// A state of the range in etcd.
    ///
    /// @param revision etcd's revision
    /// @param keys the number of keys in the range at that revision
    public record Position(long revision, long keys) {}

    /// Returns the current position, by a linearizable read.
    public Position head() throws IOException, InterruptedException {
        return position(gateway.call("kv/range", bounds().put("count_only", true)));
    }

    /// Returns the current position if the range holds the same as at an earlier one: no key is
    /// newer, and none is missing. A watch's progress reports could not prove that, because they
    /// can overtake events in older versions of etcd.
    Optional<Position> unchangedSince(Position earlier) throws IOException, InterruptedException {
        return unchanged(earlier, head());
    }

    /// Like [#unchangedSince], but only up to a past revision.
    Optional<Position> unchangedUntil(Position earlier, long revision)
            throws IOException, InterruptedException {
        ObjectNode count = bounds().put("count_only", true).put("revision", revision);
        return unchanged(
                earlier, new Position(revision, position(gateway.call("kv/range", count)).keys));
    }

    private Optional<Position> unchanged(Position earlier, Position later)
            throws IOException, InterruptedException {
        if (later.keys != earlier.keys || later.revision <= earlier.revision) {
            return Optional.of(later).filter(earlier::equals);
        }
        ObjectNode request =
                bounds().put("revision", later.revision)
                        .put("min_mod_revision", earlier.revision + 1)
                        .put("keys_only", true)
                        .put("limit", 1);
        return gateway.call("kv/range", request).path("kvs").isEmpty()
                ? Optional.of(later)
                : Optional.empty();
    }

    /// Reads a page at a revision.
    ///
    /// @param after the last key of the previous page, or no bytes for the first page
    JsonNode page(long revision, byte[] after, int limit) throws IOException, InterruptedException {
        ObjectNode request = bounds().put("revision", revision).put("limit", limit);
        if (after.length > 0) {
            request.put("key", Arrays.copyOf(after, after.length + 1));
        }
        return gateway.call("kv/range", request);
    }

    WatchStream watch(long fromRevision) throws IOException {
        return gateway.watch(bounds().put("start_revision", fromRevision));
    }

    Set<Long> leases() throws IOException, InterruptedException {
        Set<Long> ids = new HashSet<>();
        gateway.call("lease/leases", Gateway.JSON.createObjectNode())
                .path("leases")
                .forEach(lease -> ids.add(lease.path("ID").asLong()));
        return ids;
    }

    /// Returns the TTL that a lease was granted with, or empty if it has ended.
    Optional<Duration> ttl(long lease) throws IOException, InterruptedException {
        ObjectNode request = Gateway.JSON.createObjectNode().put("ID", Long.toString(lease));
        long seconds = gateway.call("lease/timetolive", request).path("grantedTTL").asLong();
        return Optional.of(Duration.ofSeconds(seconds)).filter(Duration::isPositive);
    }

    /// Returns whether this is only another port of a store, by looking for a lease granted there.
    public boolean isSameAs(Store store) throws IOException, InterruptedException {
        long probe = new SecureRandom().nextLong(1, Long.MAX_VALUE);
        store.leases().grant(probe, Duration.ofHours(1));
        try {
            return ttl(probe).isPresent();
        } finally {
            store.leases().revoke(probe);
        }
    }

    /// Decodes a field. The gateway omits empty ones.
    static byte[] bytes(JsonNode entry, String field) {
        return Base64.getDecoder().decode(entry.path(field).asText());
    }

    private ObjectNode bounds() {
        byte[] open = {0};
        return Gateway.JSON
                .createObjectNode()
                .put("key", range.from().map(Key::bytes).orElse(open))
                .put("range_end", range.to().map(Key::bytes).orElse(open));
    }

    private static Position position(JsonNode response) {
        return new Position(
                response.path("header").path("revision").asLong(), response.path("count").asLong());
    }
}
