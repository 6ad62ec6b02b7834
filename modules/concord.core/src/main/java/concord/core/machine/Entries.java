package concord.core.machine;

import concord.core.Key;
import concord.core.index.OrderedIndex;
import concord.core.value.StoredKey;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/// The version chains, indexed by hash and in key order.
///
/// The apply thread is the only writer; readers never lock.
final class Entries {

    private final ChainTable chains = new ChainTable();
    private final OrderedIndex<Chain> order = new OrderedIndex<>();
    private final IndexSet indexes;
    private long keys;
    private long bytes;
    private long heldBytes;

    Entries(IndexSet indexes) {
        this.indexes = indexes;
    }

    /// The versions of a key, or null when it has none; on any thread.
    @Nullable Chain get(Key key) {
        return chains.get(StoredKey.of(key));
    }

    /// All chains from a key on, in order; on any thread.
    Iterator<Chain> ascending(@Nullable Key fromInclusive) {
        return order.ascending(fromInclusive == null ? null : StoredKey.of(fromInclusive).array());
    }

    /// All chains before a key, the last one first; on any thread.
    Iterator<Chain> descending(@Nullable Key toExclusive) {
        return order.descending(toExclusive == null ? null : StoredKey.of(toExclusive).array());
    }

    long keys() {
        return keys;
    }

    /// The bytes of all keys and values.
    long bytes() {
        return bytes;
    }

    /// Estimates the memory used by the keys and their newest versions.
    long heldBytes() {
        return heldBytes;
    }

    /// Adds a new key with its first version.
    Chain add(StoredKey key, Version version) {
        Chain chain = new Chain(key, version);
        chains.add(chain);
        order.insert(chain);
        count(chain, version, 1);
        return chain;
    }

    /// Sets a key's newest version.
    void replace(Chain chain, Version version) {
        count(chain, chain.head(), -1);
        count(chain, version, 1);
        chain.head(version);
    }

    /// Reverts [#add].
    void undoAdd(Chain chain) {
        count(chain, chain.head(), -1);
        remove(chain);
    }

    private void count(Chain chain, Version version, int sign) {
        if (!version.isAbsent()) {
            keys += sign;
            int key = chain.order().length;
            bytes += (long) sign * (key + version.valueLength());
            heldBytes += sign * (key + version.heldBytes());
        }
    }

    /// Reclaims the versions older than one that all readers see, and the chain if only a tombstone
    /// remains.
    void forgetBefore(Chain chain, Version version) {
        indexes.forgetBehind(chain, version);
        version.older = null;
        if (version.isAbsent() && chain.head() == version) {
            remove(chain);
        }
    }

    private void remove(Chain chain) {
        if (chains.remove(chain)) {
            order.remove(chain.order());
        }
    }
}
