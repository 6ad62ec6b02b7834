package concord.etcd;

import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import concord.core.BackupDownload;
import concord.core.value.Sha256;
import concord.etcd.pb.SnapshotResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.function.Consumer;

/// Sends a backup in the shape that `etcdctl snapshot save` insists on: a multiple of 512 bytes,
/// followed by their SHA-256.
///
/// A backup already ends in that sum. Spaces before its JSON metadata supply the length, so the
/// file remains an ordinary backup.
final class SnapshotSender {

    /// The magic string and the format version, which precede the length of the metadata.
    private static final int HEAD_BYTES = 17;

    private static final int SUM_BYTES = 32;
    private static final int BLOCK_BYTES = 512;
    private static final int CHUNK_BYTES = 32 << 10;

    private SnapshotSender() {}

    static void send(BackupDownload download, Consumer<Message> answers) throws IOException {
        var in = new DataInputStream(download.stream());
        long summed = download.backup().bytes() - SUM_BYTES;
        int padding = Math.floorMod(-summed, BLOCK_BYTES);
        byte[] chunk =
                ByteBuffer.allocate(HEAD_BYTES + Integer.BYTES + padding)
                        .put(in.readNBytes(HEAD_BYTES))
                        .putInt(in.readInt() + padding)
                        .put(" ".repeat(padding).getBytes(StandardCharsets.US_ASCII))
                        .array();
        MessageDigest sum = Sha256.digest();
        for (long left = summed + padding; left > 0; ) {
            left -= chunk.length;
            sum.update(chunk);
            answers.accept(message(chunk, left + SUM_BYTES));
            chunk = new byte[(int) Math.min(left, CHUNK_BYTES)];
            in.readFully(chunk);
        }
        answers.accept(message(sum.digest(), 0));
    }

    private static Message message(byte[] chunk, long remaining) {
        return SnapshotResponse.newBuilder()
                .setBlob(UnsafeByteOperations.unsafeWrap(chunk))
                .setRemainingBytes(remaining)
                .build();
    }
}
