package concord.core.machine;

import concord.core.value.Sha256;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.security.DigestOutputStream;

/// The digests in permits. They are part of the command format.
final class Digests {

    @FunctionalInterface
    interface Content {
        void writeTo(DataOutput out) throws IOException;
    }

    private Digests() {}

    /// The first eight bytes of the content's SHA-256.
    static long of(Content content) {
        var out = new DigestOutputStream(OutputStream.nullOutputStream(), Sha256.digest());
        try {
            content.writeTo(new DataOutputStream(out));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // nothing is written anywhere
        }
        return ByteBuffer.wrap(out.getMessageDigest().digest()).getLong();
    }
}
