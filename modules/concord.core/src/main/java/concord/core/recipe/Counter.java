package concord.core.recipe;

import concord.core.Condition;
import concord.core.Entry;
import concord.core.Put;
import concord.core.Store;
import concord.core.Value;
import java.util.Optional;

/// A distributed counter, updated by compare-and-set. An absent key counts as 0.
public final class Counter {

    private final Store store;
    private final String key;

    /// Creates a handle to the counter stored under `key` as a JSON integer.
    public Counter(Store store, String key) {
        this.store = store;
        this.key = key;
    }

    /// Returns the current value.
    public long get() {
        return store.get(key).map(Counter::number).orElse(0L);
    }

    /// Replaces the value. A concurrent [#add] takes effect entirely before or after it.
    public void set(long value) {
        store.put(key, Value.of(value));
    }

    /// Atomically adds to the counter.
    ///
    /// @return the updated value
    /// @throws ArithmeticException if the result overflows a `long`
    public long add(long amount) {
        while (true) {
            Optional<Entry> entry = store.get(key);
            long sum = Math.addExact(entry.map(Counter::number).orElse(0L), amount);
            Condition unchanged =
                    entry.map(it -> Condition.modRevision(it.modRevision()))
                            .orElse(Condition.ABSENT);
            if (store.put(Put.of(key, Value.of(sum)).when(unchanged)).done()) {
                return sum;
            }
        }
    }

    private static long number(Entry entry) {
        return entry.value().as(Long.class);
    }
}
