package concord.cli.data.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/// The responses of one watch, read ahead by a thread. Each holds whole revisions.
final class WatchStream implements AutoCloseable {

    private final BlockingQueue<JsonNode> responses = new ArrayBlockingQueue<>(100);
    private final Thread reader;

    WatchStream(HttpClient http, HttpRequest request) {
        reader = Thread.startVirtualThread(() -> read(http, request));
    }

    private void read(HttpClient http, HttpRequest request) {
        try (InputStream body = http.send(request, BodyHandlers.ofInputStream()).body();
                MappingIterator<JsonNode> lines =
                        Gateway.JSON.readerFor(JsonNode.class).readValues(body)) {
            while (lines.hasNextValue()) {
                responses.put(lines.nextValue().path("result"));
            }
        } catch (IOException | InterruptedException e) {
            // The follower reconnects, and its next call reports a failure that lasts.
        }
    }

    /// Returns the responses that have arrived, after a short wait for the first.
    List<JsonNode> poll() throws InterruptedException {
        List<JsonNode> arrived = new ArrayList<>();
        JsonNode first = responses.poll(Gateway.PAUSE.toMillis(), TimeUnit.MILLISECONDS);
        if (first != null) {
            arrived.add(first);
            responses.drainTo(arrived);
        }
        return arrived;
    }

    boolean isOpen() {
        return reader.isAlive() || !responses.isEmpty();
    }

    @Override
    public void close() {
        reader.interrupt();
    }
}
