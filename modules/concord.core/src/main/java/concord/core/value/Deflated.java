package concord.core.value;

import concord.core.ConcordException;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/// Raw deflate compression (RFC 1951, without a header).
final class Deflated {

    /// The maximum compression ratio of deflate.
    private static final int BEST_RATIO = 1_032;

    private Deflated() {}

    /// Compresses the bytes, or returns the same array if that saves nothing.
    static byte[] deflate(byte[] bytes, int level) {
        Deflater deflater = new Deflater(level, true);
        try {
            deflater.setInput(bytes);
            deflater.finish();
            byte[] target = new byte[bytes.length];
            int length = deflater.deflate(target);
            return deflater.finished() && length < bytes.length
                    ? Arrays.copyOf(target, length)
                    : bytes;
        } finally {
            deflater.end();
        }
    }

    /// Rejects an original length that is impossible for the compressed length.
    static void check(int length, int deflatedLength) {
        if (length <= deflatedLength || length > (long) BEST_RATIO * (deflatedLength + 1L)) {
            throw new ConcordException.Damaged(
                    deflatedLength + " deflated bytes cannot inflate to " + length);
        }
    }

    /// Decompresses a value.
    ///
    /// @throws ConcordException.Damaged if it is corrupt or has a different length
    static byte[] inflate(byte[] deflated, int length) {
        byte[] bytes = new byte[length];
        Inflater inflater = new Inflater(true);
        try {
            inflater.setInput(deflated);
            int inflated = inflater.inflate(bytes);
            if (inflated != length || inflater.inflate(new byte[1]) != 0 || !inflater.finished()) {
                throw new ConcordException.Damaged(
                        "a deflated value does not have its declared length");
            }
            return bytes;
        } catch (DataFormatException e) {
            throw new ConcordException.Damaged("a deflated value is damaged: " + e.getMessage());
        } finally {
            inflater.end();
        }
    }
}
