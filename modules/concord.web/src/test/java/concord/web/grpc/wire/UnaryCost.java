package concord.web.grpc.wire;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import concord.core.Concord;
import concord.core.Key;
import concord.core.Value;
import concord.proto.v1.KvProto;
import concord.proto.v1.PutRequest;
import concord.proto.v1.PutResponse;
import concord.testkit.Served;
import concord.web.CallServer;
import io.grpc.stub.StreamObserver;
import io.helidon.webserver.grpc.GrpcService;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Measures the server's CPU time and allocation for a put into memory, on Concord's transport and
/// on Helidon's, in alternating rounds. It runs only by name; ADR 18 has the command.
class UnaryCost {

    private static final int ROUNDS = 24;
    private static final int WARM_UP_ROUNDS = 17;
    private static final int CALLS = 16_000;
    private static final int AT_ONCE = 16;

    private static final byte[] PUT =
            FrameClient.framed(CallServer.put("key", "\"value\"").toByteArray());

    private static final OperatingSystemMXBean PROCESS =
            ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private static final ThreadMXBean THREADS =
            ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    /// Does less than Concord's service: it skips authentication, and reports to no observer.
    private record Kv(Concord concord) implements GrpcService {
        @Override
        public FileDescriptor proto() {
            return KvProto.getDescriptor();
        }

        @Override
        public void update(Routing routing) {
            routing.unary("Put", this::put);
        }

        private void put(PutRequest request, StreamObserver<PutResponse> response) {
            Key key = Key.of(request.getKey().toByteArray());
            concord.store().put(key, Value.json(request.getValue().getJson()));
            response.onNext(PutResponse.getDefaultInstance());
            response.onCompleted();
        }
    }

    private record Cost(long nanos, long bytes) {
        /// Everything but the client, which is this thread.
        static Cost soFar() {
            return new Cost(
                    PROCESS.getProcessCpuTime() - THREADS.getCurrentThreadCpuTime(),
                    THREADS.getTotalThreadAllocatedBytes()
                            - THREADS.getCurrentThreadAllocatedBytes());
        }
    }

    @Test
    void print() throws IOException {
        try (Concord concord = Concord.inMemory();
                Served ours = Served.over(concord);
                var helidon = new PlainHelidon(new Kv(concord))) {
            List<Cost> onOurs = new ArrayList<>();
            List<Cost> onHelidon = new ArrayList<>();
            for (int i = 0; i < ROUNDS; i++) {
                onOurs.add(round(ours.address()));
                onHelidon.add(round(helidon.address()));
            }
            print("Concord", onOurs.subList(WARM_UP_ROUNDS, ROUNDS));
            print("Helidon", onHelidon.subList(WARM_UP_ROUNDS, ROUNDS));
        }
    }

    private static void print(String transport, List<Cost> rounds) {
        long[] nanos = rounds.stream().mapToLong(Cost::nanos).sorted().toArray();
        System.out.printf(
                "%s: %.1f us of CPU per put (%.1f to %.1f), %d bytes%n",
                transport,
                nanos[nanos.length / 2] / 1e3,
                nanos[0] / 1e3,
                nanos[nanos.length - 1] / 1e3,
                rounds.getLast().bytes());
    }

    private static Cost round(String address) throws IOException {
        try (var client = new FrameClient(address)) {
            byte[] window = ByteBuffer.allocate(Integer.BYTES).putInt(1 << 30).array();
            client.send(FrameClient.WINDOW_UPDATE, 0, 0, window);
            Cost before = Cost.soFar();
            for (int call = 0; call < CALLS; call += AT_ONCE) {
                put(client, call);
            }
            Cost after = Cost.soFar();
            return new Cost(
                    (after.nanos() - before.nanos()) / CALLS,
                    (after.bytes() - before.bytes()) / CALLS);
        }
    }

    private static void put(FrameClient client, int first) throws IOException {
        var frames = new ByteArrayOutputStream();
        for (int call = first; call < first + AT_ONCE; call++) {
            int stream = 2 * call + 1;
            frames.writeBytes(FrameClient.headers(stream, "/concord.v1.Kv/Put"));
            frames.writeBytes(
                    FrameClient.frame(FrameClient.DATA, FrameClient.END_STREAM, stream, PUT));
        }
        client.write(frames.toByteArray());
        for (int i = 0; i < AT_ONCE; i++) {
            client.next(FrameClient.DATA); // only a successful call has a message
        }
    }
}
