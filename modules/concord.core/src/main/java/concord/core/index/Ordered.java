package concord.core.index;

import java.util.Arrays;

/// An element with a binary sort key.
public interface Ordered {

    /// Returns the sort key, which is compared as unsigned bytes and must not change.
    byte[] order();

    /// Reads the memory that a scan will need next. Java has no instruction for that, so this
    /// returns any number that depends on the reads, which keeps the compiler from dropping them.
    default long prefetch() {
        return 0;
    }

    /// Returns the least sort key that is greater than this one.
    static byte[] successor(byte[] order) {
        return Arrays.copyOf(order, order.length + 1);
    }
}
