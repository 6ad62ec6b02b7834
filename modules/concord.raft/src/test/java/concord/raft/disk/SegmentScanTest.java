package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Torn writes and damage, where zeros make them look alike.
class SegmentScanTest {

    private static final int PREALLOCATED = 256;
    private static final int SECTOR = 512;
    private static final int BODY = 24;

    /// Length, body and sum.
    private static final int ENTRY = 1 + BODY + Integer.BYTES;

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aWholeLastEntryIsWholeWithZerosAtTheEndOfItsSum(int zeros) {
        assertEquals(new SegmentScan.Finding.Whole(), scan(segment(zeros), 0));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aFlippedBitIsDamageAlsoWithZerosAtTheEndOfTheSum(int zeros) {
        byte[] segment = segment(zeros);
        int last = start(segment) + ENTRY;
        for (int at = last + 8; at < last + ENTRY - zeros; at++) {
            byte[] damaged = segment.clone();
            damaged[at] ^= 0x10;
            assertEquals(
                    new SegmentScan.Finding.Damaged(last), scan(damaged, 0), "byte " + (at - last));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aWriteThatWasCutIsTornWhereverItWasCut(int zeros) {
        byte[] segment = segment(zeros);
        int last = start(segment) + ENTRY;
        for (int cut = zeros + 1; cut < ENTRY; cut++) {
            byte[] torn = segment.clone();
            Arrays.fill(torn, last + ENTRY - cut, torn.length, (byte) 0);
            SegmentScan.Finding finding = scan(torn, 0);
            assertTrue(
                    finding instanceof SegmentScan.Finding.Torn cutShort
                            && cutShort.offset() == last,
                    cut + " bytes cut: " + finding);
        }
    }

    /// A standalone member syncs each entry and records no index; Ratis syncs several at once.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void losingAnyUnsyncedSectorsIsNeverDamage(int unsynced) {
        Random random = new Random(unsynced);
        for (int round = 0; round < 20_000; round++) {
            int[] lengths = random.ints(1 + unsynced, 8, 3 * SECTOR).toArray();
            byte[] segment = segmentOf(lengths);
            int synced = segmentOf(lengths[0]).length - SECTOR;
            for (int end = SECTOR; end <= segment.length; end += SECTOR) {
                if (end > synced && random.nextInt(3) == 0) {
                    Arrays.fill(segment, Math.max(synced, end - SECTOR), end, (byte) 0);
                }
            }
            switch (scan(segment, 0, unsynced == 1 ? SyncedIndex.UNKNOWN : 0)) {
                case SegmentScan.Finding.Whole _ -> {}
                case SegmentScan.Finding.Torn torn -> assertTrue(torn.offset() >= synced);
                case SegmentScan.Finding.Damaged damaged -> fail("round " + round + ": " + damaged);
            }
        }
    }

    @Test
    void garbageThatReadsAsAHugeLengthIsATornTail() {
        byte[] bytes = Arrays.copyOf(SegmentScan.HEADER, 20);
        Arrays.fill(bytes, 8, 16, (byte) 0xff);
        bytes[16] = 0x7f;
        assertEquals(new SegmentScan.Finding.Torn(8, 9), scan(bytes, 0));
    }

    @Test
    void losingTheLastSectorOfASyncedEntryIsDamage() {
        byte[] segment = segmentOf(SECTOR, 2 * SECTOR);
        Arrays.fill(segment, SECTOR, 2 * SECTOR, (byte) 0);
        assertEquals(
                new SegmentScan.Finding.Damaged(SegmentScan.HEADER.length), scan(segment, 0, 0));
    }

    /// Entries with bodies of these lengths, and a preallocated sector.
    private static byte[] segmentOf(int... lengths) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(SegmentScan.HEADER);
        for (int index = 0; index < lengths.length; index++) {
            bytes.writeBytes(entry(index, lengths[index], -1));
        }
        bytes.writeBytes(new byte[SECTOR]);
        return bytes.toByteArray();
    }

    private static int start(byte[] segment) {
        return segment.length - PREALLOCATED - 2 * ENTRY;
    }

    /// Two entries, the sum of the second ends in just that many zeros, and the preallocated rest.
    private static byte[] segment(int zeros) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes("RaftLog1".getBytes(StandardCharsets.US_ASCII));
        bytes.writeBytes(entry(0, BODY, 0));
        for (int salt = 0; ; salt++) {
            byte[] entry = entry(1, BODY, salt);
            int sum = ByteBuffer.wrap(entry).getInt(ENTRY - Integer.BYTES);
            if (Integer.numberOfTrailingZeros(sum) / Byte.SIZE == zeros) {
                bytes.writeBytes(entry);
                bytes.writeBytes(new byte[PREALLOCATED]);
                return bytes.toByteArray();
            }
        }
    }

    /// Term 1, the index, and a body without zeros but for those of the salt.
    private static byte[] entry(int index, int body, int salt) {
        byte[] length =
                body < 0x80
                        ? new byte[] {(byte) body}
                        : new byte[] {(byte) (body | 0x80), (byte) (body >> 7)};
        ByteBuffer entry = ByteBuffer.allocate(length.length + body + Integer.BYTES);
        entry.put(length).put((byte) 0x08).put((byte) 1).put((byte) 0x10).put((byte) index);
        entry.putInt(salt);
        while (entry.remaining() > Integer.BYTES) {
            entry.put((byte) 'x');
        }
        CRC32C sum = new CRC32C();
        sum.update(entry.array(), 0, entry.position());
        return entry.putInt((int) sum.getValue()).array();
    }

    /// Scans an open segment that was fully synced.
    static SegmentScan.Finding scan(byte[] bytes, long first) {
        return scan(bytes, first, SyncedIndex.UNKNOWN);
    }

    private static SegmentScan.Finding scan(byte[] bytes, long first, long synced) {
        return SegmentScan.measure(bytes, first, Segments.Segment.OPEN, synced).finding();
    }
}
