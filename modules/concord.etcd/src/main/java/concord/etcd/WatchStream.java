package concord.etcd;

import com.google.protobuf.ByteString;
import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Range;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.request.KeyRequest;
import concord.core.request.SignallingWatcher;
import concord.etcd.pb.WatchCreateRequest;
import concord.etcd.pb.WatchRequest;
import concord.etcd.pb.WatchResponse;
import concord.web.grpc.wire.Inbox;
import concord.web.grpc.wire.RefusalException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// All watches of one stream, served by one thread.
///
/// That thread alone decides the order of responses: `created` precedes a watch's events, nothing
/// follows `canceled`, and a progress report follows exactly the events up to its revision. Nothing
/// is queued for a slow client. Its watches fall behind in the history, and are cancelled with
/// `compact_revision` if that is compacted.
final class WatchStream implements AutoCloseable {

    /// The id in a response that concerns no watch, or all of them.
    private static final long NO_ID = -1;

    /// A gateway client that has disconnected is noticed only by writing to it.
    private static final Duration GATEWAY_HEARTBEAT = Duration.ofMinutes(1);

    private final Client client;
    private final Inbox<WatchRequest> requests;
    private final WatchSender sender;
    private final Semaphore permits;
    private final Map<Long, OpenWatch> watches = new HashMap<>();
    private final Queue<OpenWatch> ready = new ConcurrentLinkedQueue<>();
    private long nextId;

    WatchStream(
            Client client, Inbox<WatchRequest> requests, WatchSender sender, Semaphore permits) {
        this.client = client;
        this.requests = requests;
        this.sender = sender;
        this.permits = permits;
    }

    /// Serves until the call ends, or until there are no watches and the client can create none.
    void run(Duration progressInterval) {
        long interval =
                Math.min(
                        progressInterval.toNanos(),
                        client.usesGateway() ? GATEWAY_HEARTBEAT.toNanos() : Long.MAX_VALUE);
        long progressAt = System.nanoTime() + interval;
        while (!watches.isEmpty() || !requests.isFinished()) {
            client.await(requests, Duration.ofNanos(progressAt - System.nanoTime()));
            List<WatchRequest> arrived = requests.drain();
            if (arrived.stream().anyMatch(WatchRequest::hasCreateRequest)) {
                client.awaitAccounts();
            }
            arrived.forEach(this::handle);
            // One batch for each watch, so that a busy one starves neither the others nor requests.
            for (int i = ready.size(); i > 0; i--) {
                OpenWatch watch = ready.remove();
                watch.isQueued.set(false);
                if (deliver(watch, watch::next)) {
                    enqueue(watch);
                }
            }
            if (System.nanoTime() - progressAt >= 0) {
                List.copyOf(watches.values()).forEach(this::reportIfIdle);
                progressAt = System.nanoTime() + interval;
            }
        }
    }

    private void enqueue(OpenWatch watch) {
        if (watch.isQueued.compareAndSet(false, true)) {
            ready.add(watch);
            requests.signal();
        }
    }

    private void handle(WatchRequest request) {
        switch (request.getRequestCase()) {
            case CREATE_REQUEST -> create(request.getCreateRequest());
            case CANCEL_REQUEST -> {
                OpenWatch watch = watches.get(request.getCancelRequest().getWatchId());
                if (watch != null) {
                    cancel(watch, WatchResponse.newBuilder());
                }
            }
            case PROGRESS_REQUEST -> reportAll();
            case REQUEST_NOT_SET -> {}
        }
    }

    private void create(WatchCreateRequest request) {
        ByteString key = request.getKey().isEmpty() ? Keys.ZERO : request.getKey();
        ByteString end = request.getRangeEnd();
        if (!end.isEmpty() && !end.equals(Keys.ZERO) && Keys.ORDER.compare(key, end) >= 0) {
            reject("mvcc: watcher range is empty");
        } else if (request.getWatchId() != 0 && watches.containsKey(request.getWatchId())) {
            reject("mvcc: duplicate watch ID provided on the WatchStream");
        } else {
            try {
                open(request, Keys.range(key, end));
            } catch (ConcordException.Unavailable e) {
                throw e; // ends the stream, so that the client resumes at another member
            } catch (ConcordException | RefusalException e) {
                client.call().check();
                reject(reason(e));
            }
        }
    }

    private void open(WatchCreateRequest request, Range range) {
        long revision = revision();
        long from = request.getStartRevision() > 0 ? request.getStartRevision() : revision + 1;
        Watcher watcher;
        try {
            watcher =
                    client.ask(
                            new KeyRequest.Follow(Watch.range(range).from(from)),
                            Consistency.EVENTUAL);
        } catch (ConcordException.Compacted e) {
            long id = idFor(request);
            sender.send(id, revision, WatchResponse.newBuilder().setCreated(true));
            sender.send(id, revision, compacted(e).setCanceled(true));
            return;
        }
        if (!permits.tryAcquire()) {
            watcher.close();
            reject("too many watches for this member's heap; close some, or increase the heap");
            return;
        }
        var watch = new OpenWatch(idFor(request), request, (SignallingWatcher) watcher, revision);
        watches.put(watch.id, watch);
        watch.watcher.onReady(() -> enqueue(watch));
        enqueue(watch);
        sender.send(watch.id, revision, WatchResponse.newBuilder().setCreated(true));
    }

    private long idFor(WatchCreateRequest request) {
        if (request.getWatchId() != 0) {
            return request.getWatchId();
        }
        while (watches.containsKey(nextId)) {
            nextId++;
        }
        return nextId++;
    }

    private void reject(String reason) {
        sender.send(
                NO_ID,
                revision(),
                WatchResponse.newBuilder()
                        .setCreated(true)
                        .setCanceled(true)
                        .setCancelReason(reason));
    }

    /// Formats an error as Go's gRPC does. Clients compare that text to renew their token.
    private static String reason(RuntimeException failure) {
        RuntimeException error =
                failure instanceof ConcordException e ? EtcdError.translate(e, true) : failure;
        if (!(error instanceof RefusalException refused)) {
            return String.valueOf(error.getMessage());
        }
        String code =
                Arrays.stream(refused.refusal().status().name().split("_"))
                        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining());
        return "rpc error: code = " + code + " desc = " + error.getMessage();
    }

    private static WatchResponse.Builder compacted(ConcordException.Compacted e) {
        return WatchResponse.newBuilder().setCompactRevision(e.oldestRevision());
    }

    /// Sends a batch, or cancels a watch that cannot continue.
    ///
    /// @return whether there may be more
    private boolean deliver(OpenWatch watch, Supplier<@Nullable Changes> source) {
        try {
            return isOpen(watch) && sender.sendEvents(client.call(), watch, source);
        } catch (ConcordException.Compacted e) {
            cancel(watch, compacted(e));
        } catch (ConcordException.Unauthorized | ConcordException.Forbidden e) {
            cancel(watch, WatchResponse.newBuilder().setCancelReason(reason(e)));
        }
        return false;
    }

    private boolean isOpen(OpenWatch watch) {
        return watch.equals(watches.get(watch.id));
    }

    private void cancel(OpenWatch watch, WatchResponse.Builder response) {
        watches.remove(watch.id);
        release(watch);
        sender.send(watch.id, revision(), response.setCanceled(true));
    }

    /// Sends all of a watch's events up to a revision, and none after it.
    private void catchUp(OpenWatch watch, long revision) {
        while (deliver(watch, () -> watch.nextUpTo(revision))) {
            client.check();
        }
        enqueue(watch); // it may have read ahead
    }

    private void reportAll() {
        client.requireUser();
        long revision = revision();
        if (watches.values().stream().noneMatch(it -> it.startsAfter(revision))) {
            List.copyOf(watches.values()).forEach(it -> catchUp(it, revision));
            sender.send(NO_ID, revision, WatchResponse.newBuilder());
        }
    }

    private void reportIfIdle(OpenWatch watch) {
        long revision = revision();
        boolean isWanted = watch.request.getProgressNotify() || client.usesGateway();
        if (isWanted && watch.isIdle && !watch.startsAfter(revision)) {
            catchUp(watch, revision);
            if (isOpen(watch)) {
                sender.send(watch.id, revision, WatchResponse.newBuilder());
            }
        }
        watch.isIdle = true;
    }

    private long revision() {
        return sender.node().revision();
    }

    private void release(OpenWatch watch) {
        watch.watcher.close();
        permits.release();
    }

    @Override
    public void close() {
        watches.values().forEach(this::release);
    }
}
