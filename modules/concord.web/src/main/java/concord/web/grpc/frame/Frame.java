package concord.web.grpc.frame;

import java.io.ByteArrayOutputStream;

/// The HTTP/2 frame layout (RFC 9113 §4.1): a nine-byte header with length, type, flags and stream
/// id, followed by the payload.
public final class Frame {

    public static final int HEADER_BYTES = 9;

    /// The largest payload until a peer's SETTINGS allow more (RFC 9113 §6.5.2).
    public static final int DEFAULT_MAX_BYTES = 16_384;

    /// The offset of the type field.
    public static final int TYPE_AT = 3;

    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int RST_STREAM = 3;
    public static final int SETTINGS = 4;
    public static final int PING = 6;
    public static final int GOAWAY = 7;
    public static final int WINDOW_UPDATE = 8;
    public static final int CONTINUATION = 9;

    public static final int END_STREAM = 0x01;
    public static final int END_HEADERS = 0x04;
    public static final int PADDED = 0x08;
    public static final int PRIORITY = 0x20;

    private static final int LENGTH_BYTES = 3;
    private static final int FLAGS_AT = 4;
    private static final int STREAM_AT = 5;

    private Frame() {}

    /// Returns the payload length of the frame at this offset.
    public static int length(byte[] bytes, int at) {
        return integer(bytes, at, LENGTH_BYTES);
    }

    /// Returns the offset of the next frame.
    public static int end(byte[] bytes, int at) {
        return at + HEADER_BYTES + length(bytes, at);
    }

    public static int type(byte[] bytes, int at) {
        return bytes[at + TYPE_AT];
    }

    public static int flags(byte[] bytes, int at) {
        return bytes[at + FLAGS_AT];
    }

    public static boolean has(int flag, byte[] bytes, int at) {
        return (flags(bytes, at) & flag) != 0;
    }

    public static int stream(byte[] bytes, int at) {
        return integer(bytes, at + STREAM_AT) & Integer.MAX_VALUE;
    }

    public static int integer(byte[] bytes, int at) {
        return integer(bytes, at, Integer.BYTES);
    }

    private static int integer(byte[] bytes, int at, int length) {
        int value = 0;
        for (int i = at; i < at + length; i++) {
            value = (value << Byte.SIZE) | (bytes[i] & 0xFF);
        }
        return value;
    }

    /// Writes a frame header.
    ///
    /// @param length the payload length
    public static void begin(
            ByteArrayOutputStream to, int length, int type, int flags, int stream) {
        to.write(length >>> 16);
        to.write(length >>> 8);
        to.write(length);
        to.write(type);
        to.write(flags);
        integer(to, stream);
    }

    public static void integer(ByteArrayOutputStream to, int value) {
        for (int shift = Integer.SIZE - Byte.SIZE; shift >= 0; shift -= Byte.SIZE) {
            to.write(value >>> shift);
        }
    }

    /// Overwrites the integer at this offset.
    public static void replace(byte[] bytes, int at, int value) {
        for (int i = 0; i < Integer.BYTES; i++) {
            bytes[at + i] = (byte) (value >>> (Integer.SIZE - Byte.SIZE * (i + 1)));
        }
    }
}
