package concord.etcd;

import com.google.protobuf.Message;
import concord.etcd.pb.WatchRequest;
import concord.web.grpc.wire.Inbox;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/// Watches, and the limits that all streams share.
///
/// @param watches a permit for each watch that fits an eighth of the heap
/// @param largeBatches a permit for each stream that may hold a large response
record WatchService(
        Node node, Duration progressInterval, Semaphore watches, Semaphore largeBatches) {

    private static final int WATCH_BYTES = 1 << 10;

    WatchService(Node node, Duration progressInterval) {
        this(
                node,
                progressInterval,
                new Semaphore(
                        Math.clamp(
                                Runtime.getRuntime().maxMemory() / 8 / WATCH_BYTES,
                                1,
                                Integer.MAX_VALUE)),
                new Semaphore(2));
    }

    void addTo(RpcTable table) {
        table.service("etcdserverpb.Watch", "watch")
                .duplex("Watch", "", WatchRequest.getDefaultInstance(), this::watch);
    }

    private void watch(Client client, Inbox<WatchRequest> requests, Consumer<Message> answers) {
        try (var stream =
                new WatchStream(
                        client, requests, new WatchSender(node, largeBatches, answers), watches)) {
            stream.run(progressInterval);
        }
    }
}
