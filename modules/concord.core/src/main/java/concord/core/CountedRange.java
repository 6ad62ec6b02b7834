package concord.core;

/// Reads entries of a range and counts all its keys, at one revision. Unlike a plain [Range] in a
/// transaction, it has no default limit and may read a past revision.
///
/// @param range the keys to read
public record CountedRange(Range range) implements Operation {}
