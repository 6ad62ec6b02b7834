package concord.core.command;

import concord.core.Amend;
import concord.core.Compression;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Get;
import concord.core.Key;
import concord.core.Lifetime;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Put;
import concord.core.Range;
import concord.core.Touch;
import concord.core.Txn;
import concord.core.Value;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// Encodes and decodes operations: a tag, flags for the optional fields, then those fields.
final class Operations {

    private static final byte PUT = 1;
    private static final byte DELETE = 2;
    private static final byte TOUCH = 3;
    private static final byte GET = 4;
    private static final byte RANGE = 5;
    private static final byte COUNTED_RANGE = 6;
    private static final byte DELETE_RANGE = 7;
    private static final byte NESTED = 8;
    private static final byte AMEND = 20;

    private static final int PREVIOUS = 1;
    private static final int TTL = 2;
    private static final int LEASE = 4;
    private static final int CONDITION = 8;

    private static final int FROM = 1;
    private static final int TO = 2;
    private static final int TO_INCLUSIVE = 4;
    private static final int DESCENDING = 8;
    private static final int LIMIT = 16;
    private static final int AFTER = 32;
    private static final int KEYS_ONLY = 64;

    private Operations() {}

    static void write(Sink sink, Operation operation) {
        switch (operation) {
            case Put put -> write(sink, put);
            case Delete delete -> write(sink, delete);
            case Touch touch -> write(sink, touch);
            case Get(Key key) -> {
                sink.putByte(GET);
                Bytes.write(sink, key);
            }
            case Amend amend -> write(sink, amend);
            case Range range -> {
                sink.putByte(RANGE);
                write(sink, range);
            }
            case CountedRange(Range range) -> {
                sink.putByte(COUNTED_RANGE);
                write(sink, range);
                sink.putLong(range.revision().orElse(-1));
            }
            case DeleteRange(Range range, boolean returnsPrevious) -> {
                sink.putByte(DELETE_RANGE);
                write(sink, range);
                Bytes.write(sink, returnsPrevious);
            }
            case Txn nested -> {
                sink.putByte(NESTED);
                writeTxn(sink, nested);
            }
        }
    }

    private static Operation read(ByteBuffer source, int depth) {
        byte tag = source.get();
        return switch (tag) {
            case GET -> new Get(Bytes.readKey(source));
            case RANGE -> readRange(source);
            case COUNTED_RANGE -> {
                Range range = readRange(source);
                long revision = source.getLong();
                yield new CountedRange(revision == -1 ? range : range.at(revision));
            }
            case DELETE_RANGE -> new DeleteRange(readRange(source), Bytes.readFlag(source));
            case NESTED -> readTxn(source, depth + 1);
            default -> readMutation(tag, source);
        };
    }

    /// A mutation has the same tag alone and in a transaction, so no other command may use it.
    static Mutation<?> readMutation(byte tag, ByteBuffer source) {
        return switch (tag) {
            case PUT -> readPut(source);
            case AMEND -> readAmend(source);
            case DELETE -> readDelete(source);
            case TOUCH -> readTouch(source);
            default -> throw new ConcordException.Damaged("unknown command " + tag);
        };
    }

    /// The length of a put without optional fields, or -1. This is the hot path.
    static int lengthOfPlain(Put put) {
        return put.lifetime() instanceof Lifetime.Unlimited
                        && put.condition() instanceof Condition.Always
                ? 2 * Byte.BYTES + Bytes.length(put.key()) + Bytes.length(put.value())
                : -1;
    }

    private static void write(Sink sink, Put put) {
        sink.putByte(PUT);
        boolean conditional = !(put.condition() instanceof Condition.Always);
        int flags = (put.returnsPrevious() ? PREVIOUS : 0) | (conditional ? CONDITION : 0);
        write(sink, flags, put.lifetime());
        if (conditional) {
            Bytes.write(sink, put.condition());
        }
        Bytes.write(sink, put.key());
        Bytes.write(sink, put.value());
    }

    private static Put readPut(ByteBuffer source) {
        int flags = flags(source, PREVIOUS | TTL | LEASE | CONDITION);
        Lifetime lifetime = readLifetime(source, flags);
        Condition condition = condition(source, flags);
        Key key = Bytes.readKey(source);
        Value value = Bytes.readValue(source);
        return new Put(key, value, lifetime, condition, Compression.AUTO, (flags & PREVIOUS) != 0);
    }

    /// Writes flags together with that of a lifetime, then the lifetime.
    private static void write(Sink sink, int flags, Lifetime lifetime) {
        switch (lifetime) {
            case Lifetime.Unlimited unlimited -> sink.putByte(flags);
            case Lifetime.Ttl(Duration ttl) -> {
                sink.putByte(flags | TTL);
                sink.putLong(ttl.toMillis());
            }
            case Lifetime.Leased(long id) -> {
                sink.putByte(flags | LEASE);
                sink.putLong(id);
            }
        }
    }

    private static Lifetime readLifetime(ByteBuffer source, int flags) {
        return switch (flags & (TTL | LEASE)) {
            case 0 -> Lifetime.UNLIMITED;
            case TTL -> Lifetime.ttl(Duration.ofMillis(source.getLong()));
            case LEASE -> new Lifetime.Leased(source.getLong());
            default -> throw new ConcordException.Damaged("both a ttl and a lease");
        };
    }

    private static void write(Sink sink, Amend amend) {
        sink.putByte(AMEND);
        Bytes.write(sink, amend.key());
        Bytes.write(sink, amend.value(), (to, value) -> Bytes.write(to, value));
        Bytes.write(sink, amend.lifetime(), (to, lifetime) -> write(to, 0, lifetime));
        Bytes.write(sink, amend.returnsPrevious());
    }

    private static Amend readAmend(ByteBuffer source) {
        return new Amend(
                Bytes.readKey(source),
                Bytes.readOptional(source, Bytes::readValue),
                Bytes.readOptional(source, it -> readLifetime(it, flags(it, TTL | LEASE))),
                Bytes.readFlag(source));
    }

    private static void write(Sink sink, Delete delete) {
        sink.putByte(DELETE);
        boolean conditional = !(delete.condition() instanceof Condition.Always);
        sink.putByte((delete.returnsPrevious() ? PREVIOUS : 0) | (conditional ? CONDITION : 0));
        if (conditional) {
            Bytes.write(sink, delete.condition());
        }
        Bytes.write(sink, delete.key());
    }

    private static Delete readDelete(ByteBuffer source) {
        int flags = flags(source, PREVIOUS | CONDITION);
        Condition condition = condition(source, flags);
        return new Delete(Bytes.readKey(source), condition, (flags & PREVIOUS) != 0);
    }

    private static Condition condition(ByteBuffer source, int flags) {
        return (flags & CONDITION) != 0 ? Bytes.readCondition(source) : Condition.ALWAYS;
    }

    private static void write(Sink sink, Touch touch) {
        sink.putByte(TOUCH);
        sink.putLong(touch.ttl().toMillis());
        Bytes.write(sink, touch.key());
    }

    private static Touch readTouch(ByteBuffer source) {
        Duration ttl = Duration.ofMillis(source.getLong());
        return new Touch(Bytes.readKey(source), ttl);
    }

    private static void write(Sink sink, Range range) {

        sink.putByte(
                (range.from().isPresent() ? FROM : 0)
                        | (range.to().isPresent() ? TO : 0)
                        | (range.toInclusive() ? TO_INCLUSIVE : 0)
                        | (range.descending() ? DESCENDING : 0)
                        | (range.limit().isPresent() ? LIMIT : 0)
                        | (range.after().isPresent() ? AFTER : 0)
                        | (range.keysOnly() ? KEYS_ONLY : 0));
        range.from().ifPresent(key -> Bytes.write(sink, key));
        range.to().ifPresent(key -> Bytes.write(sink, key));
        range.limit().ifPresent(sink::putInt);
        range.after().ifPresent(key -> Bytes.write(sink, key));
    }

    private static Range readRange(ByteBuffer source) {
        int flags = flags(source, 2 * KEYS_ONLY - 1);
        return new Range(
                readKey(source, flags & FROM),
                readKey(source, flags & TO),
                (flags & TO_INCLUSIVE) != 0,
                (flags & DESCENDING) != 0,
                (flags & LIMIT) != 0 ? OptionalInt.of(source.getInt()) : OptionalInt.empty(),
                readKey(source, flags & AFTER),
                (flags & KEYS_ONLY) != 0,
                OptionalLong.empty());
    }

    private static Optional<Key> readKey(ByteBuffer source, int flag) {
        return flag != 0 ? Optional.of(Bytes.readKey(source)) : Optional.empty();
    }

    private static int flags(ByteBuffer source, int known) {
        int flags = source.get();
        if ((flags & ~known) != 0) {
            throw new ConcordException.Damaged("unknown flags " + flags);
        }
        return flags;
    }

    static void writeTxn(Sink sink, Txn txn) {
        Bytes.write(
                sink,
                txn.compares(),
                (to, compare) -> {
                    Bytes.write(to, compare.key());
                    boolean conditional = !(compare.condition() instanceof Condition.Always);
                    Bytes.write(to, conditional);
                    if (conditional) {
                        Bytes.write(to, compare.condition());
                    }
                });
        Bytes.write(sink, txn.success(), (to, operation) -> write(to, operation));
        Bytes.write(sink, txn.failure(), (to, operation) -> write(to, operation));
        Bytes.write(sink, txn.idempotencyKey(), (to, key) -> Bytes.write(to, key));
    }

    /// Refuses a nesting that no release writes, before it can exhaust the stack.
    static void checkDepth(int depth) {
        if (depth > Txn.DEPTH_MAX) {
            throw new ConcordException.Damaged("transactions are nested too deeply");
        }
    }

    /// @param depth 1 for the outermost transaction
    static Txn readTxn(ByteBuffer source, int depth) {
        checkDepth(depth);
        return new Txn(
                Bytes.readList(
                        source,
                        it ->
                                new Txn.Compare(
                                        Bytes.readKey(it),
                                        Bytes.readFlag(it)
                                                ? Bytes.readCondition(it)
                                                : Condition.ALWAYS)),
                Bytes.readList(source, it -> read(it, depth)),
                Bytes.readList(source, it -> read(it, depth)),
                Bytes.readOptional(source, Bytes::readText));
    }
}
