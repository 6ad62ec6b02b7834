package concord.core.spi;

/// The store's memory, as counted against its limit.
///
/// @param heldBytes the approximate heap size of the store, without its history
/// @param maxBytes the limit that all members apply
public record StoreMemory(long heldBytes, long maxBytes) {}
