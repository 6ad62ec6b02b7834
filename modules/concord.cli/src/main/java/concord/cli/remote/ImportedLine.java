package concord.cli.remote;

import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Put;
import concord.core.Value;
import concord.json.JsonFields;
import concord.json.JsonSlice;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// A parsed entry. Numbers in its value keep their full precision.
///
/// @param form the detected format
/// @param key the key
/// @param value the value
/// @param expiresAt the absolute expiry time
/// @param ttl the relative time to live, if given instead
/// @param lease whether the key was attached to a lease
record ImportedLine(
        ImportForm form,
        Key key,
        Value value,
        Optional<Instant> expiresAt,
        Optional<Duration> ttl,
        boolean lease) {

    private static final String FORM = "{\"key\": …, \"value\": …}";

    /// Thrown for a malformed entry.
    static final class WrongException extends Exception {
        private static final long serialVersionUID = 1L;

        WrongException(String message) {
            super(message);
        }
    }

    /// Parses a single entry, an HTTP API or `etcdctl` response with several, or a plain object
    /// with one entry per field.
    ///
    /// @param prefix prepended to the field names of a plain object; if absent, plain objects are
    ///   rejected
    /// @param raw whether the values of etcd and Consul stay bytes
    static List<ImportedLine> parse(byte[] json, Optional<String> prefix, boolean raw)
            throws WrongException {
        try {
            return read(JsonFields.read(json, "the entry", FORM), prefix, raw);
        } catch (ConcordException | DateTimeException | IllegalArgumentException e) {
            // The parser's "line 1" is relative to the entry, not to the file.
            throw new WrongException(
                    String.valueOf(e.getMessage()).replace("at line 1, column", "at column"));
        }
    }

    private static List<ImportedLine> read(
            JsonFields fields, Optional<String> prefix, boolean raw) {
        if (!fields.has("key") && fields.has("kvs")) {
            return all(fields.required("kvs"), raw);
        }
        if (prefix.isEmpty() && fields.all().size() == 1 && fields.has("header")) {
            return List.of(); // etcdctl found no keys
        }
        if (!fields.has("key") && fields.has("data")) {
            return all(fields.required("data").object(FORM).required("entries"), raw);
        }
        if (prefix.isEmpty()) {
            return List.of(read(fields, raw));
        }
        List<ImportedLine> entries = new ArrayList<>();
        fields.all()
                .forEach((name, value) ->
                        entries.add(
                                new ImportedLine(
                                        ImportForm.CONCORD,
                                        Key.of(prefix.get() + name),
                                        value.value(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        false)));
        return entries;
    }

    private static List<ImportedLine> all(JsonSlice entries, boolean raw) {
        return entries.list().stream().map(entry -> read(entry.object(FORM), raw)).toList();
    }

    /// Reads an entry. Other fields, such as revisions, are ignored: the store assigns new ones.
    private static ImportedLine read(JsonFields fields, boolean raw) {
        if (!fields.has("key")) {
            throw new ConcordException.InvalidRequest(
                    fields.where()
                            + " has no field 'key'; it must look like "
                            + FORM
                            + ". To import each field as a key, use --prefix");
        }
        ImportForm form = ImportForm.of(fields);
        return new ImportedLine(
                form,
                form.key(fields),
                form.value(fields, raw),
                fields.given("expires_at").map(ImportedLine::moment),
                fields.given("ttl").filter(ttl -> !isNone(ttl)).map(JsonSlice::ttl),
                fields.given("lease").filter(lease -> !isNone(lease)).isPresent());
    }

    /// Redis uses -1 for "no expiry", and etcd uses 0 for "no lease".
    private static boolean isNone(JsonSlice number) {
        String text = number.value().toString();
        return text.equals("-1") || text.equals("0") || text.equals("\"0\"");
    }

    private static Instant moment(JsonSlice text) {
        try {
            return Instant.parse(text.text());
        } catch (DateTimeException e) {
            throw text.refused("must be a timestamp, such as 2026-11-26T10:00:00Z");
        }
    }

    /// Returns the put for this entry, or empty if it has expired by `now`.
    Optional<Put> put(Instant now) {
        Put put = Put.of(key, value);
        Optional<Duration> left = ttl.or(() -> expiresAt.map(end -> Duration.between(now, end)));
        return left.isPresent() && !left.get().isPositive()
                ? Optional.empty()
                : Optional.of(left.map(put::ttl).orElse(put));
    }
}
