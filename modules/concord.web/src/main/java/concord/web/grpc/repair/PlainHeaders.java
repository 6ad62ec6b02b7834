package concord.web.grpc.repair;

import static java.util.Objects.requireNonNull;

import concord.web.grpc.frame.Frame;
import concord.web.grpc.frame.Frames;
import concord.web.grpc.frame.WholeWriter;
import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/// Removes dynamic table references from the headers that Helidon sends ([HeaderBlocks]).
///
/// Helidon assumes a 4096-byte table for every client. A client with a smaller table or none, such
/// as nginx, would see invalid references and close the connection.
///
/// Expects one frame per write, in the order Helidon produces them.
public final class PlainHeaders implements WholeWriter {

    private final DataWriter writer;
    private final HeaderBlocks headers = new HeaderBlocks(Integer.MAX_VALUE);

    /// @param writer receives the rewritten frames
    public PlainHeaders(DataWriter writer) {
        this.writer = writer;
    }

    @Override
    public void writeNow(BufferData frame) {
        writer.writeNow(
                frame.get(Frame.TYPE_AT) == Frame.HEADERS ? plain(frame.readBytes()) : frame);
    }

    private BufferData plain(byte[] frame) {
        byte[] encoded = Arrays.copyOfRange(frame, Frame.HEADER_BYTES, frame.length);
        byte[] fields = requireNonNull(headers.writtenOut(encoded));
        var plain = new ByteArrayOutputStream(Frame.HEADER_BYTES + 1 + fields.length);
        Frame.begin(
                plain,
                1 + fields.length,
                Frame.HEADERS,
                Frame.flags(frame, 0),
                Frame.stream(frame, 0));
        plain.write(Frames.NO_TABLE);
        plain.writeBytes(fields);
        return BufferData.create(plain.toByteArray());
    }
}
