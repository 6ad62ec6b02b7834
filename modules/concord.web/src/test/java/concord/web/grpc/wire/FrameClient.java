package concord.web.grpc.wire;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/// A raw HTTP/2 client that can send frames no library would.
public final class FrameClient implements AutoCloseable {

    /// Outlasts the first call of a JVM on a busy machine, but not the 30 seconds after which a
    /// server closes any connection with an unfinished head.
    public static final int PATIENCE_MILLIS = 25_000;

    public static final int DATA = 0;
    public static final int HEADERS = 1;
    public static final int RST_STREAM = 3;
    public static final int SETTINGS = 4;
    public static final int GOAWAY = 7;
    public static final int WINDOW_UPDATE = 8;
    public static final int CONTINUATION = 9;
    public static final int END_STREAM = 1;

    private static final int END_HEADERS = 4;

    /// The HPACK dynamic table size update to zero.
    private static final int EMPTY_TABLE = 0x20;

    private static final Map<Integer, String> NAMES = Map.of(8, ":status", 31, "content-type");
    private static final int LARGEST = 16_384;

    /// A frame that has come.
    public static final class Frame {
        public final int type;
        public final int flags;
        public final int stream;
        public final byte[] payload;

        Frame(int type, int flags, int stream, byte[] payload) {
            this.type = type;
            this.flags = flags;
            this.stream = stream;
            this.payload = payload;
        }
    }

    private final Socket socket;
    private final OutputStream output;
    private final DataInputStream input;

    public FrameClient(String address) throws IOException {
        URI uri = URI.create(address);
        socket = new Socket(uri.getHost(), uri.getPort());
        socket.setSoTimeout(PATIENCE_MILLIS);
        socket.setTcpNoDelay(true);
        output = socket.getOutputStream();
        input = new DataInputStream(socket.getInputStream());
        output.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        send(SETTINGS, 0, 0);
    }

    public void send(int type, int flags, int stream, byte... payload) throws IOException {
        write(frame(type, flags, stream, payload));
    }

    private static byte[] bytes(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    /// A frame.
    public static byte[] frame(int type, int flags, int stream, byte... payload) {
        var frame = new ByteArrayOutputStream();
        frame.write(payload.length >>> 16);
        frame.write(payload.length >>> 8);
        frame.write(payload.length);
        frame.write(type);
        frame.write(flags);
        frame.write(stream >>> 24);
        frame.write(stream >>> 16);
        frame.write(stream >>> 8);
        frame.write(stream);
        frame.writeBytes(payload);
        return frame.toByteArray();
    }

    /// Sends bytes, frames or not.
    public void write(byte[] bytes) throws IOException {
        output.write(bytes);
        output.flush();
    }

    /// Begins a call.
    public void call(int stream, String path, String... headers) throws IOException {
        write(headers(stream, path, headers));
    }

    /// The frame that begins a call.
    public static byte[] headers(int stream, String path, String... headers) {
        Map<String, String> all = new LinkedHashMap<>();
        all.put("content-type", "application/grpc");
        all.put("te", "trailers");
        for (int i = 0; i < headers.length; i += 2) {
            all.put(headers[i], headers[i + 1]);
        }
        var block = new ByteArrayOutputStream();
        block.write(0x83); // `:method: POST`
        block.write(0x86); // `:scheme: http`
        block.write(0x01); // `:authority`
        text(block, "localhost");
        block.write(0x04); // `:path`
        text(block, path);
        all.forEach((name, value) -> {
            block.write(0);
            text(block, name);
            text(block, value);
        });
        return frame(HEADERS, END_HEADERS, stream, block.toByteArray());
    }

    /// Sends the last bytes of a call, in frames as large as they may be.
    public void data(int stream, byte[] bytes) throws IOException {
        int at = 0;
        while (bytes.length - at > LARGEST) {
            send(DATA, 0, stream, Arrays.copyOfRange(bytes, at, at + LARGEST));
            at += LARGEST;
        }
        send(DATA, END_STREAM, stream, Arrays.copyOfRange(bytes, at, bytes.length));
    }

    /// How long a read waits at most, in milliseconds.
    public void patience(int millis) throws IOException {
        socket.setSoTimeout(millis);
    }

    /// Sends no more.
    public void finish() throws IOException {
        socket.shutdownOutput();
    }

    /// Reads until the server closes the connection.
    public void readToTheEnd() throws IOException {
        input.transferTo(OutputStream.nullOutputStream());
    }

    private static void text(ByteArrayOutputStream block, String text) {
        block.write(text.length());
        block.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    }

    /// A message as gRPC frames it.
    public static byte[] framed(byte[] message) {
        var framed = new ByteArrayOutputStream();
        framed.write(0);
        framed.write(message.length >>> 24);
        framed.write(message.length >>> 16);
        framed.write(message.length >>> 8);
        framed.write(message.length);
        framed.writeBytes(message);
        return framed.toByteArray();
    }

    public Frame read() throws IOException {
        int length = input.readUnsignedByte() << 16 | input.readUnsignedShort();
        int type = input.readUnsignedByte();
        int flags = input.readUnsignedByte();
        int stream = input.readInt();
        byte[] payload = new byte[length];
        input.readFully(payload);
        return new Frame(type, flags, stream, payload);
    }

    /// The next frame of a type.
    public Frame next(int type) throws IOException {
        Frame frame = read();
        while (frame.type != type) {
            frame = read();
        }
        return frame;
    }

    /// The body of an answer of HTTP.
    public String body(int stream) throws IOException {
        var body = new ByteArrayOutputStream();
        while (true) {
            Frame frame = read();
            if (frame.type == GOAWAY) {
                throw new IOException("GOAWAY");
            }
            if (frame.stream == stream && frame.type == DATA && frame.payload.length > 0) {
                body.writeBytes(frame.payload);
                send(WINDOW_UPDATE, 0, 0, bytes(frame.payload.length)); // for the next one
            }
            if (frame.stream == stream && (frame.flags & END_STREAM) != 0) {
                return body.toString(StandardCharsets.UTF_8);
            }
        }
    }

    /// The trailers of a call.
    public Map<String, String> trailers(int stream) throws IOException {
        while (true) {
            Frame frame = read();
            if (frame.type == GOAWAY) {
                throw new IOException(
                        "GOAWAY: " + new String(frame.payload, StandardCharsets.ISO_8859_1));
            }
            if (frame.stream == stream && frame.type == RST_STREAM) {
                throw new IOException("the stream was reset");
            }
            if (frame.stream == stream
                    && frame.type == HEADERS
                    && (frame.flags & END_STREAM) != 0) {
                return fields(frame.payload);
            }
        }
    }

    /// The headers that an answer begins with.
    public Map<String, String> headers(int stream) throws IOException {
        Frame frame = next(HEADERS);
        while (frame.stream != stream) {
            frame = next(HEADERS);
        }
        if (frame.payload[0] != EMPTY_TABLE) {
            throw new AssertionError("does not say that nothing is to be remembered");
        }
        return fields(frame.payload);
    }

    /// Decodes headers without a dynamic table: literals and `:status: 200`.
    private static Map<String, String> fields(byte[] block) {
        Map<String, String> fields = new LinkedHashMap<>();
        ByteBuffer left = ByteBuffer.wrap(block);
        while (left.hasRemaining()) {
            int first = left.get() & 0xFF;
            if (first == 0x88) {
                fields.put(":status", "200");
            } else if (first < 0x10) {
                int index = number(first, 15, left);
                String name = index == 0 ? text(left) : NAMES.getOrDefault(index, "" + index);
                fields.put(name, text(left));
            } else if (first != EMPTY_TABLE || left.position() != 1) {
                throw new AssertionError("refers to what was to be remembered: " + first);
            }
        }
        return fields;
    }

    private static String text(ByteBuffer block) {
        byte[] text = new byte[number(block.get(), 127, block)];
        block.get(text);
        return new String(text, StandardCharsets.US_ASCII);
    }

    /// Reads an HPACK integer with an N-bit prefix.
    private static int number(int first, int most, ByteBuffer block) {
        int number = first & most;
        if (number == most) {
            int shift = 0;
            int more;
            do {
                more = block.get();
                number += (more & 127) << shift;
                shift += 7;
            } while ((more & 128) != 0);
        }
        return number;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
