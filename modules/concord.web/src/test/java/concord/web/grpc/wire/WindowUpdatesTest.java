package concord.web.grpc.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.web.grpc.frame.Frame;
import concord.web.grpc.frame.Frames;
import concord.web.grpc.frame.WholeWriter;
import concord.web.grpc.repair.Streams;
import io.helidon.common.buffers.BufferData;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WindowUpdatesTest {

    private final List<Integer> credits = new ArrayList<>();
    private final WholeWriter socket =
            frame -> credits.add(Frame.integer(frame.readBytes(), Frame.HEADER_BYTES));
    private final Streams streams = new Streams();
    private final WindowUpdates updates = new WindowUpdates(socket, streams);

    private void credit(int stream, int bytes) {
        updates.writeNow(BufferData.create(new Frames(stream, 16).room(bytes).toByteArray()));
    }

    @Test
    void theConnectionGetsAllItsCreditInFewFrames() {
        IntStream.range(0, 34).forEach(_ -> credit(0, 1_000));
        assertEquals(List.of(17_000, 17_000), credits);
    }

    @Test
    void aStreamGetsCreditOnlyWhileItsClientCanSend() {
        streams.begin(1);
        credit(1, 5);
        streams.received(1);
        credit(1, 6);
        assertEquals(List.of(5), credits);
    }
}
