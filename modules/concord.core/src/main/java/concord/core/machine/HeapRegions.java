package concord.core.machine;

/// Estimates the heap footprint of large values. Region-based collectors such as G1 give a large
/// array whole regions, so with its header a 1 MiB array occupies two 1 MiB regions.
final class HeapRegions {

    private static final int HEAD_BYTES = 16;

    /// G1's default region size.
    private static final long REGION_BYTES =
            Math.clamp(
                    Long.highestOneBit(Runtime.getRuntime().maxMemory() / 2048),
                    1L << 20,
                    32L << 20);

    private HeapRegions() {}

    /// Returns the footprint of an array of the given length.
    static long taken(long length) {
        return taken(length, REGION_BYTES);
    }

    static long taken(long length, long regionBytes) {
        return length + HEAD_BYTES > regionBytes / 2
                ? Math.ceilDiv(length + HEAD_BYTES, regionBytes) * regionBytes
                : length;
    }
}
