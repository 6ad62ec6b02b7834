package concord.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Range;
import concord.core.Value;
import concord.etcd.pb.KeyValue;
import java.util.Comparator;
import java.util.Optional;

/// Converts keys, ranges and entries.
final class Keys {

    /// The smallest key. As the end of a range it means that there is no end.
    static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();

    private static final Key FIRST = Key.of(new byte[1]);
    private static final Range NOTHING = Range.between(FIRST, FIRST);

    private Keys() {}

    static Key key(ByteString key) {
        EtcdError.EMPTY_KEY.throwIf(key.isEmpty());
        return Key.of(key.toByteArray());
    }

    static Value value(ByteString value) {
        return Value.raw(value.toByteArray());
    }

    static ByteString bytes(Key key) {
        return UnsafeByteOperations.unsafeWrap(key.bytes());
    }

    static ByteString bytes(Value value) {
        return UnsafeByteOperations.unsafeWrap(value.buffer());
    }

    /// The keys from `key` up to `end`, or only `key` if `end` is empty.
    static Range range(ByteString key, ByteString end) {
        if (end.isEmpty() && key.size() > Key.MAX_BYTES) {
            Key near = key(key.substring(0, Key.MAX_BYTES));
            return Range.between(near, near); // empty, and within the caller's permissions
        }
        if (end.isEmpty()) {
            Key only = key(key);
            return Range.closed(only, only);
        }
        Optional<Key> to = end(end);
        return ceiling(key)
                .map(from -> to.isPresent() ? Range.between(from, to.get()) : Range.from(from))
                .orElse(NOTHING);
    }

    static Optional<Key> end(ByteString end) {
        return end.equals(ZERO) ? Optional.empty() : ceiling(end);
    }

    /// The smallest possible key that is not below a bound. A bound can be longer than any key,
    /// since clients ask for the next page by appending a zero byte.
    private static Optional<Key> ceiling(ByteString bound) {
        return bound.size() <= Key.MAX_BYTES
                ? Optional.of(key(bound))
                : Range.prefix(bound.substring(0, Key.MAX_BYTES).toByteArray()).to();
    }

    static KeyValue message(Entry entry) {
        return metadata(entry).setValue(bytes(entry.value())).build();
    }

    /// An entry without its value.
    static KeyValue.Builder metadata(Entry entry) {
        return KeyValue.newBuilder()
                .setKey(bytes(entry.key()))
                .setCreateRevision(entry.createRevision())
                .setModRevision(entry.modRevision())
                .setVersion(entry.version())
                .setLease(entry.lease().orElse(0));
    }
}
