package concord.core.machine;

import concord.core.ConcordException;
import concord.core.Index;
import concord.core.Key;
import concord.core.Value;
import concord.core.query.IndexedFields;
import concord.core.query.IndexedValues;
import concord.core.query.Pointer;
import concord.core.value.StoredValue;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Estimates the memory that documents will take in some indexes. Thread-safe.
final class PostingsEstimate {

    /// A store of many small entries is judged by this many of them.
    private static final int SAMPLES = 20_000;

    private final List<Index> indexes;
    private final IndexedFields fields;
    private final boolean anyRaw;

    PostingsEstimate(List<Index> indexes) {
        this.indexes = indexes;
        this.anyRaw = indexes.stream().anyMatch(Index::includesRaw);
        this.fields =
                new IndexedFields(indexes.stream().map(it -> Pointer.of(it.field())).toList());
    }

    /// The postings of one document.
    ///
    /// @throws ConcordException.ConditionFailed if a unique index cannot hold it
    long of(Key key, Value value) {
        return of(key, value, true);
    }

    /// The postings of a document that is stored already.
    long ofStored(Key key, @Nullable Value value) {
        return value == null ? 0 : of(key, value, false);
    }

    private long of(Key key, Value value, boolean isNew) {
        byte[] json = StoredValue.of(value).document(anyRaw);
        if (json == null) {
            return 0;
        }
        long[] bytes = {0};
        try {
            fields.each(
                    json,
                    key.length(),
                    (values, i) -> {
                        Index index = indexes.get(i);
                        if (!value.isJson() && !index.includesRaw()) {
                            return;
                        }
                        if (!index.unique() || !IndexedValues.areTooMany(values)) {
                            values.forEach(it -> bytes[0] += postingBytes(it, key));
                        } else if (isNew) {
                            throw new ConcordException.ConditionFailed(
                                    IndexSet.tooMany(index, key));
                        } else {
                            IndexedValues.each(
                                    json,
                                    Pointer.of(index.field()),
                                    it -> bytes[0] += postingBytes(it, key));
                        }
                    });
        } catch (IOException malformed) {
            // it has no further fields
        }
        return bytes[0];
    }

    private static long postingBytes(byte[] value, Key key) {
        return IndexedValues.postingBytes(value, key.length());
    }

    /// The postings of all retained versions. The chance that one is read grows with its length, so
    /// a large one is never missed.
    long of(Entries entries) {
        long stride = 1 + entries.bytes() / SAMPLES;
        long passed = 0;
        long bytes = 0;
        for (Iterator<Chain> chains = entries.ascending(null); chains.hasNext(); ) {
            Chain chain = chains.next();
            for (Version version = chain.head(); version != null; version = version.older) {
                long length = (long) chain.order().length + version.valueLength();
                if ((passed + length) / stride > passed / stride) {
                    bytes +=
                            ofStored(chain.key(), version.value)
                                    * Math.max(length, stride)
                                    / length;
                }
                passed += length;
            }
        }
        return bytes;
    }
}
