package concord.proto;

import concord.core.Predicate;
import concord.core.Query;
import concord.core.Range;
import concord.proto.v1.KeyRange;
import concord.proto.v1.QueryRequest;
import concord.proto.v1.RangeRequest;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// Ranges of keys, and queries.
public final class Ranges {

    private Ranges() {}

    /// The keys of a range.
    public static KeyRange keys(Range range) {
        var keys = KeyRange.newBuilder().setToInclusive(range.toInclusive());
        range.from().ifPresent(key -> keys.setFrom(Entries.bytes(key)));
        range.to().ifPresent(key -> keys.setTo(Entries.bytes(key)));
        return keys.build();
    }

    /// The keys alone, in no order and without limit.
    public static Range range(KeyRange keys) {
        if (keys.hasPrefix()) {
            if (keys.hasFrom() || keys.hasTo()) {
                throw Unknown.request(
                        "prefix cannot be combined with from or to; give a prefix or bounds");
            }
            return Range.prefix(keys.getPrefix().toByteArray());
        }
        return new Range(
                Entries.key(keys.hasFrom(), keys.getFrom()),
                Entries.key(keys.hasTo(), keys.getTo()),
                keys.getToInclusive(),
                false,
                OptionalInt.empty(),
                Optional.empty(),
                false,
                OptionalLong.empty());
    }

    /// A range as a request.
    public static RangeRequest.Builder message(Range range) {
        var request =
                RangeRequest.newBuilder()
                        .setKeys(keys(range))
                        .setDescending(range.descending())
                        .setKeysOnly(range.keysOnly());
        range.limit().ifPresent(request::setLimit);
        range.after().ifPresent(key -> request.setAfter(Entries.bytes(key)));
        range.revision().ifPresent(request::setRevision);
        return request;
    }

    /// The range that a request has.
    public static Range range(RangeRequest request) {
        Range keys = range(request.getKeys());
        return new Range(
                keys.from(),
                keys.to(),
                keys.toInclusive(),
                request.getDescending(),
                number(request.hasLimit(), request.getLimit()),
                Entries.key(request.hasAfter(), request.getAfter()),
                request.getKeysOnly(),
                revision(request.hasRevision(), request.getRevision()));
    }

    /// A query as a request.
    public static QueryRequest.Builder message(Query query) {
        var request =
                QueryRequest.newBuilder()
                        .setDescending(query.descending())
                        .setOffset(query.offset())
                        .setKeysOnly(query.keysOnly());
        query.prefix().ifPresent(request::setPrefix);
        query.suffix().ifPresent(request::setSuffix);
        query.contains().ifPresent(request::setContains);
        query.pattern().ifPresent(request::setPattern);
        query.from().ifPresent(key -> request.setFrom(Entries.bytes(key)));
        query.to().ifPresent(key -> request.setTo(Entries.bytes(key)));
        query.where().ifPresent(predicate -> request.setWhere(predicate.toJson()));
        query.limit().ifPresent(request::setLimit);
        query.after().ifPresent(key -> request.setAfter(Entries.bytes(key)));
        query.revision().ifPresent(request::setRevision);
        return request;
    }

    /// The query that a request has.
    public static Query query(QueryRequest request) {
        return new Query(
                text(request.hasPrefix(), request.getPrefix()),
                text(request.hasSuffix(), request.getSuffix()),
                text(request.hasContains(), request.getContains()),
                text(request.hasPattern(), request.getPattern()),
                Entries.key(request.hasFrom(), request.getFrom()),
                Entries.key(request.hasTo(), request.getTo()),
                text(request.hasWhere(), request.getWhere()).map(Predicate::parse),
                request.getDescending(),
                request.getOffset(),
                number(request.hasLimit(), request.getLimit()),
                Entries.key(request.hasAfter(), request.getAfter()),
                request.getKeysOnly(),
                revision(request.hasRevision(), request.getRevision()));
    }

    private static Optional<String> text(boolean present, String text) {
        return present ? Optional.of(text) : Optional.empty();
    }

    private static OptionalInt number(boolean present, int number) {
        return present ? OptionalInt.of(number) : OptionalInt.empty();
    }

    private static OptionalLong revision(boolean present, long revision) {
        return present ? OptionalLong.of(revision) : OptionalLong.empty();
    }
}
