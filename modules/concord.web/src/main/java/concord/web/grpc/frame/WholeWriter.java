package concord.web.grpc.frame;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;

/// A writer that handles every write immediately and as a single buffer.
public interface WholeWriter extends DataWriter {

    @Override
    default void write(BufferData... buffers) {
        writeNow(buffers);
    }

    @Override
    default void write(BufferData buffer) {
        writeNow(buffer);
    }

    @Override
    default void writeNow(BufferData... buffers) {
        writeNow(BufferData.create(buffers));
    }
}
