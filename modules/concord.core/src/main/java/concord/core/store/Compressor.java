package concord.core.store;

import concord.core.Amend;
import concord.core.Compression;
import concord.core.CompressionStatistics;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Get;
import concord.core.Mutation;
import concord.core.Operation;
import concord.core.Put;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Touch;
import concord.core.Txn;
import concord.core.Value;
import concord.core.value.StoredValue;
import java.util.concurrent.atomic.LongAdder;

/// Deflates values before they are proposed, on the caller's thread, and counts.
public final class Compressor {

    private record Choice(long minBytes, int level) {}

    /// For values whose compressed bytes identify a retry. These are the defaults of 0.4.0.
    private static final Choice COMMON = new Choice(1024, 6);

    private final Choice own;
    private final LongAdder values = new LongAdder();
    private final LongAdder bytesBefore = new LongAdder();
    private final LongAdder bytesAfter = new LongAdder();

    /// A compressor with the bounds of the settings.
    public Compressor(Settings settings) {
        this.own =
                new Choice(
                        settings.get(Settings.COMPRESSION_MIN_BYTES),
                        settings.get(Settings.COMPRESSION_LEVEL));
    }

    /// The totals since the member started.
    public CompressionStatistics statistics() {
        return new CompressionStatistics(values.sum(), bytesBefore.sum(), bytesAfter.sum());
    }

    /// The mutation as the log holds it, which keeps no choice of compression.
    Mutation<?> compressed(Mutation<?> mutation) {
        return compressed(mutation, own);
    }

    private Mutation<?> compressed(Mutation<?> mutation, Choice choice) {
        return switch (mutation) {
            case Put put
                    when put.compression() == Compression.AUTO
                            && put.value().length() < choice.minBytes ->
                    put;
            case Put put ->
                    new Put(
                            put.key(),
                            compressed(put.value(), put.compression(), choice),
                            put.lifetime(),
                            put.condition(),
                            Compression.AUTO,
                            put.returnsPrevious());
            case Amend amend ->
                    new Amend(
                            amend.key(),
                            amend.value().map(it -> compressed(it, Compression.AUTO, choice)),
                            amend.lifetime(),
                            amend.returnsPrevious());
            case Delete delete -> mutation;
            case Touch touch -> mutation;
        };
    }

    private Value compressed(Value plain, Compression compression, Choice choice) {
        StoredValue value = StoredValue.of(plain);
        if (!isWanted(compression, value, choice)) {
            return value;
        }
        StoredValue deflated = value.deflated(choice.level);
        if (deflated.storedLength() < value.storedLength()) {
            values.increment();
            bytesBefore.add(value.length());
            bytesAfter.add(deflated.storedLength());
        }
        return deflated;
    }

    private static boolean isWanted(Compression compression, StoredValue value, Choice choice) {
        return switch (compression) {
            case AUTO -> value.length() >= choice.minBytes;
            case ALWAYS -> true;
            case NEVER -> false;
        };
    }

    Txn compressed(Txn txn) {
        return compressed(txn, txn.idempotencyKey().isPresent(), own);
    }

    private Txn compressed(Txn txn, boolean once, Choice choice) {
        return new Txn(
                txn.compares(),
                txn.success().stream().map(it -> compressed(it, once, choice)).toList(),
                txn.failure().stream().map(it -> compressed(it, once, choice)).toList(),
                txn.idempotencyKey());
    }

    /// @param once whether a retry is recognised by its fingerprint, which is taken of the bytes of
    ///   an amend or a nested put as they are, and must be the same through every member
    private Operation compressed(Operation operation, boolean once, Choice choice) {
        return switch (operation) {
            case Amend amend when once -> operation;
            case Mutation<?> mutation -> compressed(mutation, choice);
            case Txn nested -> compressed(nested, once, once ? COMMON : choice);
            case DeleteRange deleteRange -> operation;
            case Get get -> operation;
            case Range range -> operation;
            case CountedRange countedRange -> operation;
        };
    }
}
