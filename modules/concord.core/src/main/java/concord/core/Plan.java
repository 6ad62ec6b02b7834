package concord.core;

import java.util.Optional;

/// The execution plan of a query.
///
/// @param index the index used; empty if the query scans a key range
/// @param predicate the part of the predicate that the index evaluates
/// @param range the keys scanned if no index is used
public record Plan(Optional<String> index, Optional<Predicate> predicate, Range range) {}
