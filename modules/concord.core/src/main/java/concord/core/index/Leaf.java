package concord.core.index;

import java.util.Arrays;

/// An immutable leaf of sorted elements.
final class Leaf<T extends Ordered> extends Node {

    /// The maximum number of elements.
    static final int MAX = 64;

    /// The heads of a slice are recomputed once they share this many leading bits.
    private static final int WORN_BITS = Integer.SIZE;

    private static final Leaf<?> EMPTY = new Leaf<>(new byte[0], new long[0], new Object[0]);

    private final Object[] elements;

    private Leaf(byte[] prefix, long[] heads, Object[] elements) {
        super(prefix, heads);
        this.elements = elements;
    }

    @SuppressWarnings("unchecked") // it has no elements
    static <T extends Ordered> Leaf<T> empty() {
        return (Leaf<T>) EMPTY;
    }

    /// A leaf of one or more elements that are in order.
    static <T extends Ordered> Leaf<T> of(Object[] elements) {
        int count = elements.length;
        byte[] prefix = common(order(elements[0]), order(elements[count - 1]));
        long[] heads = new long[count];
        for (int i = 0; i < count; i++) {
            heads[i] = head(order(elements[i]), prefix.length);
        }
        return new Leaf<>(prefix, heads, elements);
    }

    private static byte[] order(Object element) {
        return ((Ordered) element).order();
    }

    /// Spares a scan the cache miss on the heads.
    @Override
    int count() {
        return elements.length;
    }

    @Override
    byte[] key(int index) {
        return order(elements[index]);
    }

    @SuppressWarnings("unchecked") // holds only elements of type T
    T element(int index) {
        return (T) elements[index];
    }

    /// Calls [Ordered#prefetch] in a loop so short that the processor overlaps the cache misses.
    long prefetch(int from, int to) {
        long sum = 0;
        for (int i = from; i < to; i++) {
            sum += element(i).prefetch();
        }
        return sum;
    }

    Leaf<T> with(int index, T element) {
        int count = elements.length;
        Object[] more = new Object[count + 1];
        System.arraycopy(elements, 0, more, 0, index);
        more[index] = element;
        System.arraycopy(elements, index, more, index + 1, count - index);
        byte[] key = element.order();
        assert (index == 0 || Arrays.compareUnsigned(key(index - 1), key) < 0)
                        && (index == count || Arrays.compareUnsigned(key, key(index)) < 0)
                : "a leaf is in order";
        return count > 1 && fits(key)
                ? new Leaf<>(prefix, inserted(heads, index, head(key)), more)
                : of(more);
    }

    Leaf<T> without(int index) {
        Object[] less = new Object[elements.length - 1];
        System.arraycopy(elements, 0, less, 0, index);
        System.arraycopy(elements, index + 1, less, index, less.length - index);
        long[] rest = new long[less.length];
        System.arraycopy(heads, 0, rest, 0, index);
        System.arraycopy(heads, index + 1, rest, index, rest.length - index);
        return new Leaf<>(prefix, rest, less);
    }

    /// Returns a slice. It reuses the heads unless they have become too similar, because reading
    /// each key costs a cache miss.
    Leaf<T> part(int from, int to) {
        Object[] some = Arrays.copyOfRange(elements, from, to);
        boolean worn = Long.numberOfLeadingZeros(heads[from] ^ heads[to - 1]) >= WORN_BITS;
        return worn ? of(some) : new Leaf<>(prefix, Arrays.copyOfRange(heads, from, to), some);
    }

    Leaf<T> joined(Leaf<T> next) {
        Object[] all = Arrays.copyOf(elements, count() + next.count());
        System.arraycopy(next.elements, 0, all, count(), next.count());
        return of(all);
    }
}
