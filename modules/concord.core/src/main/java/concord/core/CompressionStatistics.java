package concord.core;

/// Compression statistics for the values written through this member since it was opened.
///
/// @param values the number of compressed values
/// @param bytesBefore their total original size
/// @param bytesAfter their total size as replicated and stored
public record CompressionStatistics(long values, long bytesBefore, long bytesAfter) {}
