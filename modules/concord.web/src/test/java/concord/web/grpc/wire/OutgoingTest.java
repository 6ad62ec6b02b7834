package concord.web.grpc.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Settings;
import concord.web.CallServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class OutgoingTest {

    @Test
    void aSmallStreamedMessageIsOneFrame() throws IOException {
        try (CallServer server = new CallServer(Settings.builder().build());
                FrameClient client = new FrameClient(server.endpoint().address())) {
            server.concord().store().put("greeting", "hello");
            client.call(1, "/concord.v1.Kv/Range");
            client.data(1, FrameClient.framed(new byte[0]));

            ByteBuffer frame = ByteBuffer.wrap(client.next(FrameClient.DATA).payload);
            int announced = frame.position(1).getInt();
            assertEquals(announced, frame.remaining());
        }
    }
}
