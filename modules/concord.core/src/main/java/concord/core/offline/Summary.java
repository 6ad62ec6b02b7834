package concord.core.offline;

import java.util.List;

/// The description of a checked file.
///
/// @param hash 32 unsigned bits: etcd's hash of its database, or the start of a backup's state hash
/// @param revision the store's revision
/// @param keys the number of keys at that revision
/// @param bytes the size of the database or the backup
/// @param warnings what a store that is restored from it lacks
public record Summary(long hash, long revision, long keys, long bytes, List<String> warnings) {}
