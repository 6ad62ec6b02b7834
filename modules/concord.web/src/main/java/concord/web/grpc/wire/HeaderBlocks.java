package concord.web.grpc.wire;

import static java.util.Objects.requireNonNull;

import io.helidon.common.buffers.BufferData;
import io.helidon.http.http2.Http2ErrorCode;
import io.helidon.http.http2.Http2Exception;
import io.helidon.http.http2.Http2HuffmanDecoder;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The header blocks of one side (HPACK, RFC 7541), written out: a field that it takes from its
/// dynamic table is put in place of the index, and nothing is left to be remembered.
///
/// So the dynamic table here is the only one that counts, and that of the reader stays empty. Names
/// of pseudo-headers that are spelled, as all clients on the C core of gRPC do, become indices of
/// the static table: Helidon understands no others.
final class HeaderBlocks {

    /// The size of the table (§4.2), which our SETTINGS do not change.
    private static final int TABLE_MAX_BYTES = 4096;

    /// Added to the name and the value for the size of a field there (§4.1).
    private static final int OVERHEAD_BYTES = 32;

    private static final int FIELDS_MAX = TABLE_MAX_BYTES / OVERHEAD_BYTES;

    /// Of the static table (appendix A), whose first index is 1.
    private static final List<String> STATIC_NAMES =
            List.of(
                    """
                    :authority :method :method :path :path :scheme :scheme \
                    :status :status :status :status :status :status :status \
                    accept-charset accept-encoding accept-language accept-ranges accept \
                    access-control-allow-origin age allow authorization cache-control \
                    content-disposition content-encoding content-language content-length \
                    content-location content-range content-type cookie date etag expect expires \
                    from host if-match if-modified-since if-none-match if-range \
                    if-unmodified-since last-modified link location max-forwards \
                    proxy-authenticate proxy-authorization range referer refresh retry-after \
                    server set-cookie strict-transport-security transfer-encoding user-agent \
                    vary via www-authenticate\
                    """
                            .split(" "));

    /// How a field begins that is an index, one that is to be remembered, and a new size.
    private static final int INDEXED = 0x80;

    private static final int REMEMBERED = 0x40;
    private static final int RESIZED = 0x20;

    /// @param nameIndex where the static table has the name; 0 when it has to be spelled
    private record Field(int nameIndex, String name, String value) {

        int size() {
            return name.length() + value.length() + OVERHEAD_BYTES;
        }

        /// As a literal that is not remembered (§6.2.2).
        void writeTo(ByteArrayOutputStream block) {
            Frames.integer(block, 4, nameIndex);
            if (nameIndex == 0) {
                Frames.text(block, name);
            }
            Frames.text(block, value);
        }
    }

    private final Http2HuffmanDecoder huffman = Http2HuffmanDecoder.create();
    private final int maxBytes;

    /// The dynamic table, newest first: a ring that begins at `newest`.
    private final @Nullable Field[] table = new Field[FIELDS_MAX];

    private int newest;
    private int count;
    private int tableBytes;
    private int tableMaxBytes = TABLE_MAX_BYTES;

    private byte[] block = {};
    private int at;

    /// @param maxBytes how long a block may be when it is written out
    HeaderBlocks(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// Writes the next block of the connection out. Each has to come here, also that of a refused
    /// call: later ones refer to what it lets be remembered.
    ///
    /// @return null when it is too long
    /// @throws Http2Exception when it is broken, and all that follows with it
    byte @Nullable [] writtenOut(byte[] encoded) {
        block = encoded;
        at = 0;
        boolean begun = false;
        var result = new ByteArrayOutputStream(2 * encoded.length);
        while (at < block.length) {
            int first = block[at] & 0xFF;
            if (first >= RESIZED && first < REMEMBERED) {
                if (begun) {
                    throw broken("dynamic table size update after a header field");
                }
                resize(integer(5));
                continue;
            }
            begun = true;
            if (first > INDEXED && first <= INDEXED + STATIC_NAMES.size()) {
                result.write(first);
                at++;
                continue;
            }
            Field field;
            if (first >= INDEXED) {
                field = remembered(integer(7));
            } else if (first >= REMEMBERED) {
                field = literal(6);
                remember(field);
            } else {
                field = literal(4);
            }
            if (result.size() <= maxBytes) {
                field.writeTo(result);
            }
        }
        return result.size() > maxBytes ? null : result.toByteArray();
    }

    /// Reads a field with a value of its own.
    ///
    /// @param bits how many of its first byte the index of its name has
    private Field literal(int bits) {
        int index = integer(bits);
        if (index > STATIC_NAMES.size()) {
            Field same = remembered(index);
            return new Field(same.nameIndex, same.name, text());
        } else if (index > 0) {
            return new Field(index, STATIC_NAMES.get(index - 1), text());
        }
        String name = text();
        return new Field(name.startsWith(":") ? STATIC_NAMES.indexOf(name) + 1 : 0, name, text());
    }

    private Field remembered(int index) {
        int age = index - STATIC_NAMES.size() - 1;
        Field field = age >= 0 && age < count ? table[(newest + age) % FIELDS_MAX] : null;
        if (field == null) {
            throw broken("invalid table index " + index);
        }
        return field;
    }

    /// One that is larger than the table leaves it empty, which is no error (§4.4).
    private void remember(Field field) {
        shrink(tableMaxBytes - field.size());
        if (field.size() <= tableMaxBytes) {
            newest = (newest + FIELDS_MAX - 1) % FIELDS_MAX;
            table[newest] = field;
            count++;
            tableBytes += field.size();
        }
    }

    private void resize(int bytes) {
        if (bytes > TABLE_MAX_BYTES) {
            throw broken("dynamic table size exceeds " + TABLE_MAX_BYTES + " bytes");
        }
        tableMaxBytes = bytes;
        shrink(bytes);
    }

    /// Forgets the oldest fields until the others take no more than this.
    private void shrink(int bytes) {
        while (count > 0 && tableBytes > bytes) {
            count--;
            int oldest = (newest + count) % FIELDS_MAX;
            tableBytes -= requireNonNull(table[oldest]).size();
            table[oldest] = null;
        }
    }

    /// Reads a text: its length, behind a bit that tells whether it is Huffman-coded, and its bytes
    /// (§5.2), each of which is a character.
    private String text() {
        boolean coded = at < block.length && block[at] < 0;
        int length = integer(7);
        if (length > block.length - at) {
            throw broken("string literal exceeds the block");
        }
        int from = at;
        at += length;
        return coded
                ? huffman.decodeString(BufferData.create(block, from, length), length)
                : new String(block, from, length, StandardCharsets.ISO_8859_1);
    }

    /// Reads an integer that begins with the last bits of a byte (§5.1).
    private int integer(int bits) {
        int most = (1 << bits) - 1;
        long value = most;
        int shift = 0;
        if (at < block.length && (block[at++] & most) < most) {
            return block[at - 1] & most;
        }
        while (at < block.length && shift < Integer.SIZE) {
            int more = block[at++];
            value += (more & 0x7FL) << shift;
            shift += 7;
            if (more >= 0 && value <= Integer.MAX_VALUE) {
                return (int) value;
            }
        }
        throw broken("unterminated integer");
    }

    private static Http2Exception broken(String why) {
        return new Http2Exception(Http2ErrorCode.COMPRESSION, "header block: " + why);
    }
}
