package concord.reliability.check;

/// The state of a key at the end of a period.
///
/// @param value its value
/// @param revision the revision that wrote it
public record Entry(String value, long revision) {}
