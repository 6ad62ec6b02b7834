package concord.core;

/// The result of a restore.
///
/// @param revision the store's new revision, greater than any earlier revision of the store or the
///   backup
/// @param keys the number of keys
/// @param backup the restored backup
public record Restored(long revision, long keys, Backup backup) {}
