package concord.web.grpc.repair;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// An HPACK encoder (RFC 7541) that adds every field to the dynamic table and refers to it by
/// index.
final class IndexedHeaders {

    private static final int STATIC = 61;
    private static final int OVERHEAD_BYTES = 32;
    private static final Map<String, Integer> NAMES =
            Map.of(":authority", 1, ":method", 2, ":path", 4, ":scheme", 6, "if-match", 39);

    /// The characters with five-bit Huffman codes, in code order.
    private static final String SHORT = "012aceiost";

    private record Field(String name, String value) {

        int size() {
            return name.length() + value.length() + OVERHEAD_BYTES;
        }
    }

    private final List<Field> table = new ArrayList<>();
    private final ByteArrayOutputStream block = new ByteArrayOutputStream();
    private int maxBytes = 4096;

    /// Writes a table size update at the start of a block.
    void resize(int bytes) {
        maxBytes = bytes;
        shrink(bytes);
        integer(0x20, 5, bytes);
    }

    void field(String name, String value) {
        Field field = new Field(name, value);
        int known = table.indexOf(field);
        if (known >= 0) {
            integer(0x80, 7, STATIC + 1 + known);
            return;
        }
        int named = table.stream().map(Field::name).toList().indexOf(name);
        int index = named < 0 ? NAMES.getOrDefault(name, 0) : STATIC + 1 + named;
        integer(0x40, 6, index);
        if (index == 0) {
            text(name);
        }
        text(value);
        shrink(maxBytes - field.size());
        if (field.size() <= maxBytes) {
            table.addFirst(field);
        }
    }

    private void shrink(int bytes) {
        while (!table.isEmpty() && table.stream().mapToInt(Field::size).sum() > bytes) {
            table.removeLast();
        }
    }

    private void text(String text) {
        if (text.isEmpty() || !text.chars().allMatch(it -> SHORT.indexOf(it) >= 0)) {
            integer(0, 7, text.length());
            block.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
            return;
        }
        int bytes = (5 * text.length() + 7) / 8;
        integer(0x80, 7, bytes);
        for (int i = 0; i < bytes; i++) {
            int next = 0;
            for (int bit = 8 * i; bit < 8 * i + 8; bit++) {
                boolean padding = bit / 5 >= text.length();
                int code = padding ? 31 : SHORT.indexOf(text.charAt(bit / 5));
                next = (next << 1) | ((code >> (4 - bit % 5)) & 1);
            }
            block.write(next);
        }
    }

    private void integer(int first, int bits, int value) {
        int most = (1 << bits) - 1;
        if (value < most) {
            block.write(first | value);
            return;
        }
        block.write(first | most);
        int left = value - most;
        for (; left >= 128; left >>= 7) {
            block.write((left & 127) | 128);
        }
        block.write(left);
    }

    /// Returns the fields encoded since the previous block.
    byte[] block() {
        byte[] bytes = block.toByteArray();
        block.reset();
        return bytes;
    }
}
