package concord.proto;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Value;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Keys, values and entries.
public final class Entries {

    private static final Value NULL = Value.json("null");

    private Entries() {}

    /// A key as bytes.
    public static ByteString bytes(Key key) {
        return UnsafeByteOperations.unsafeWrap(key.bytes());
    }

    /// The key that bytes are.
    public static Key key(ByteString bytes) {
        return Key.of(bytes.toByteArray());
    }

    /// Converts an optional key field.
    public static Optional<Key> key(boolean present, ByteString bytes) {
        return present ? Optional.of(key(bytes)) : Optional.empty();
    }

    /// A value as a message.
    public static concord.proto.v1.Value message(Value value) {
        ByteString bytes = UnsafeByteOperations.unsafeWrap(value.buffer());
        var message = concord.proto.v1.Value.newBuilder();
        return (value.isJson() ? message.setJsonBytes(bytes) : message.setRaw(bytes)).build();
    }

    /// The value that a message has.
    public static Value value(concord.proto.v1.Value value) {
        return switch (value.getKindCase()) {
            case JSON -> Value.json(value.getJsonBytes().toByteArray());
            case RAW -> Value.raw(value.getRaw().toByteArray());
            case KIND_NOT_SET ->
                    throw Unknown.request("value has neither json nor raw; set one of them");
        };
    }

    /// An entry as a message.
    public static concord.proto.v1.Entry message(Entry entry) {
        return message(entry, false);
    }

    /// An entry as a message, with or without its value.
    public static concord.proto.v1.Entry message(Entry entry, boolean keyOnly) {
        var message =
                concord.proto.v1.Entry.newBuilder()
                        .setKey(bytes(entry.key()))
                        .setCreateRevision(entry.createRevision())
                        .setModRevision(entry.modRevision())
                        .setVersion(entry.version());
        entry.expiresAt().ifPresent(it -> message.setExpiresAtMillis(it.toEpochMilli()));
        entry.lease().ifPresent(message::setLease);
        return (keyOnly ? message : message.setValue(message(entry.value()))).build();
    }

    /// The entry that a message has. The value of one without it is null.
    public static Entry entry(concord.proto.v1.Entry entry) {
        return new Entry(
                key(entry.getKey()),
                entry.hasValue() ? value(entry.getValue()) : NULL,
                entry.getCreateRevision(),
                entry.getModRevision(),
                entry.getVersion(),
                entry.hasExpiresAtMillis()
                        ? Optional.of(Instant.ofEpochMilli(entry.getExpiresAtMillis()))
                        : Optional.empty(),
                entry.hasLease() ? OptionalLong.of(entry.getLease()) : OptionalLong.empty());
    }

    /// Converts an optional entry field.
    public static Optional<Entry> entry(boolean present, concord.proto.v1.Entry entry) {
        return present ? Optional.of(entry(entry)) : Optional.empty();
    }

    /// The entries that messages have.
    public static List<Entry> entries(List<concord.proto.v1.Entry> entries) {
        return entries.stream().map(Entries::entry).toList();
    }
}
