package concord.client;

import concord.core.Change;
import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.ErrorCode;
import concord.core.Watch;
import concord.core.Watcher;
import concord.proto.Ranges;
import concord.proto.v1.Event;
import concord.proto.v1.WatchGrpc;
import concord.proto.v1.WatchRequest;
import concord.proto.v1.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.StatusRuntimeException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// A watch with failover. After a disconnect it resumes from the last revision and position
/// received, so no change is skipped or repeated. It keeps reconnecting as long as it is read.
///
/// A revision may span several messages and is delivered only when complete.
final class RemoteWatcher implements Watcher {

    private static final System.Logger LOG = System.getLogger("concord.client");
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Remote remote;
    private final WatchRequest wanted;
    private volatile boolean closed;
    private volatile @Nullable ResponseStream<WatchResponse> incoming;

    /// The current server, when the request was sent, and whether the server has responded.
    private int server;

    private long askedNanos;
    private boolean answered;

    /// The number of servers in a row that have not responded.
    private int misses;

    /// The earliest time of the next attempt.
    private long pauseEndNanos;

    /// The revision to resume from. The number of buffered changes is the position within it.
    private long revision;

    private final List<Change> gathered = new ArrayList<>();

    private RemoteWatcher(Remote remote, WatchRequest wanted) {
        this.remote = remote;
        this.wanted = wanted;
    }

    /// Starts a watch that sees every change made after this method returns.
    static Watcher begin(Remote remote, Watch watch) {
        var watcher = new RemoteWatcher(remote, request(remote, watch));
        var first = remote.open(WatchGrpc.getWatchMethod(), watcher.wanted);
        watcher.server = remote.calls().channels().current();
        watcher.incoming = first;
        watcher.answered = true;
        try {
            first.next(0).ifPresent(watcher::take);
        } catch (TimeoutException e) {
            throw new IllegalStateException("the first message was already received", e);
        }
        return watcher;
    }

    private static WatchRequest request(Remote remote, Watch watch) {
        var request =
                WatchRequest.newBuilder()
                        .setKeys(Ranges.keys(watch.range()))
                        .setConsistency(remote.consistency());
        for (Change.Type type : watch.types()) {
            request.addTypes(
                    switch (type) {
                        case PUT -> Event.Type.TYPE_PUT;
                        case DELETE -> Event.Type.TYPE_DELETE;
                        case EXPIRE -> Event.Type.TYPE_EXPIRE;
                    });
        }
        watch.pattern().ifPresent(request::setPattern);
        watch.from().ifPresent(request::setFromRevision);
        return request.build();
    }

    @Override
    public Changes next() {
        while (true) {
            Optional<Changes> changes = poll(Duration.ofDays(1));
            if (changes.isPresent()) {
                return changes.get();
            }
        }
    }

    @Override
    public Optional<Changes> poll(Duration patience) {
        Budget budget = Budget.of(patience);
        while (true) {
            check();
            ResponseStream<WatchResponse> from = incoming;
            if (from == null && !reconnect(budget)) {
                return Optional.empty();
            }
            if (from != null) {
                try {
                    @Nullable Changes changes = read(from, budget);
                    if (changes != null) {
                        return Optional.of(changes);
                    }
                } catch (TimeoutException e) {
                    return Optional.empty();
                }
            }
        }
    }

    @Override
    public long passed() {
        return revision - 1;
    }

    private void check() {
        if (closed) {
            throw new ConcordException.Unavailable("the watcher is closed");
        }
        if (remote.calls().channels().isClosed()) {
            throw Calls.closed();
        }
    }

    /// Reads a message.
    ///
    /// @return the changes of a revision, once it is complete
    private @Nullable Changes read(ResponseStream<WatchResponse> from, Budget budget)
            throws TimeoutException {
        try {
            Optional<WatchResponse> message = from.next(patience(budget));
            if (message.isPresent()) {
                answered = true;
                misses = 0;
                return take(message.get());
            }
            cut("the server closed the stream");
        } catch (StatusRuntimeException e) {
            check();
            if (Thread.currentThread().isInterrupted()) {
                incoming = null;
                throw new ConcordException.Unavailable("interrupted while waiting for changes", e);
            }
            if (!Failures.isPassing(e.getStatus(), e.getTrailers())) {
                throw Failures.of(e.getStatus(), e.getTrailers());
            }
            if (ClusterPin.isForeign(e)) {
                leaveForeign(e);
            }
            cut(Failures.message(e.getStatus()));
        } catch (TimeoutException e) {
            if (!answered && answerNanos() <= 0) {
                cut("no response within " + remote.timeout().toMillis() + " ms");
            } else if (budget.leftNanos() <= 0) {
                throw e;
            }
        }
        return null;
    }

    /// Ends the watch once the other servers have failed too, as after a recovery or a restore.
    private void leaveForeign(StatusRuntimeException refusal) {
        Channels channels = remote.calls().channels();
        channels.disconnect(server);
        if (misses >= channels.count()) {
            throw ConcordException.reported(
                    ErrorCode.COMPACTED,
                    "the watch cannot resume: " + Failures.message(refusal.getStatus()),
                    revision);
        }
    }

    /// Limits the wait for a server's first response to the operation timeout.
    private long patience(Budget budget) {
        long left = Math.max(0, budget.leftNanos());
        return answered ? left : Math.clamp(answerNanos(), 0, left);
    }

    /// Returns the time that the current server has left to respond.
    private long answerNanos() {
        return new Budget(askedNanos, remote.timeout()).leftNanos();
    }

    private @Nullable Changes take(WatchResponse message) {
        if (message.getEventsCount() == 0) { // a start or progress message
            if (gathered.isEmpty()) {
                revision = message.getRevision() + 1;
            }
            return null;
        }
        revision = message.getRevision();
        message.getEventsList().forEach(event -> gathered.add(concord.proto.Changes.change(event)));
        if (!message.getComplete()) {
            return null;
        }
        var time = Instant.ofEpochMilli(message.getTimeMillis());
        Changes changes = new Changes(revision, time, gathered);
        gathered.clear();
        revision++;
        return changes;
    }

    private void cut(String why) {
        ResponseStream<WatchResponse> broken = incoming;
        if (broken != null) {
            broken.close();
        }
        incoming = null;
        remote.calls().channels().leave(server);
        if (answered) {
            LOG.log(
                    Level.DEBUG,
                    () -> "resuming an interrupted watch from revision " + revision + ": " + why);
        } else {
            misses++;
            pauseEndNanos = System.nanoTime() + PAUSE_NANOS;
        }
    }

    /// Resumes the watch on the current server. Blocks only for the backoff.
    ///
    /// @return false if the backoff outlasts the caller's budget
    private boolean reconnect(Budget budget) {
        long pause = pauseEndNanos - System.nanoTime();
        if (pause > 0) {
            boolean enough = pause < budget.leftNanos();
            try {
                TimeUnit.NANOSECONDS.sleep(Math.min(pause, Math.max(0, budget.leftNanos())));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ConcordException.Unavailable("interrupted while waiting for changes", e);
            }
            if (!enough) {
                return false;
            }
        }
        var request =
                wanted.toBuilder()
                        .setFromRevision(revision)
                        .setFromPosition(gathered.size())
                        .build();
        Channels channels = remote.calls().channels();
        server = channels.current();
        askedNanos = System.nanoTime();
        answered = false;
        var asked =
                ResponseStream.of(
                        channels.channel(server),
                        WatchGrpc.getWatchMethod(),
                        CallOptions.DEFAULT,
                        request);
        incoming = asked;
        if (closed) { // a concurrent close may have missed this call
            asked.close();
        }
        return true;
    }

    @Override
    public void close() {
        closed = true;
        ResponseStream<WatchResponse> last = incoming;
        if (last != null) {
            last.close();
        }
    }
}
