package concord.core.index;

/// An element with a binary sort key.
public interface Ordered {

    /// Returns the sort key, which is compared as unsigned bytes and must not change.
    byte[] order();
}
