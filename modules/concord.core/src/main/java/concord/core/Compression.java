package concord.core;

/// Controls whether a value is deflated before replication. Compression is transparent to readers.
public enum Compression {
    /// Compresses values of at least `compression.min-bytes`, if that makes them smaller.
    AUTO,
    /// Compresses values of any size, if that makes them smaller.
    ALWAYS,
    /// Stores values uncompressed.
    NEVER
}
