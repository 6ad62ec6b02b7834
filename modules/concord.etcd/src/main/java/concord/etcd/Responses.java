package concord.etcd;

import com.google.protobuf.Message;
import concord.core.ConcordException;
import concord.web.grpc.wire.Call;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs a streaming method on its own thread, and hands over one response at a time.
final class Responses implements AutoCloseable {

    private final Call call;
    private @Nullable Message pending;
    private @Nullable RuntimeException failure;
    private boolean ended;

    private Responses(Call call) {
        this.call = call;
    }

    static Responses start(Rpc rpc, Call call, List<byte[]> requests) {
        Responses responses = new Responses(call);
        Thread.startVirtualThread(() -> {
            try {
                rpc.method().run(call, requests, responses::offer);
            } catch (RuntimeException e) {
                responses.end(e);
            } finally {
                responses.end(null);
            }
        });
        return responses;
    }

    private synchronized void offer(Message message) {
        awaitWhile(() -> pending != null);
        call.check();
        pending = message;
        notifyAll();
    }

    /// Waits for the next response; empty at the end. Throws the method's failure.
    synchronized Optional<Message> next() {
        awaitWhile(() -> pending == null);
        if (pending == null && failure != null) {
            throw failure;
        }
        Optional<Message> next = Optional.ofNullable(pending);
        pending = null;
        notifyAll();
        return next;
    }

    private synchronized void awaitWhile(BooleanSupplier condition) {
        try {
            while (!ended && condition.getAsBoolean()) {
                wait();
            }
        } catch (InterruptedException e) {
            close();
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void end(@Nullable RuntimeException cause) {
        if (!ended) {
            ended = true;
            failure = cause;
            notifyAll();
        }
    }

    @Override
    public synchronized void close() {
        end(new ConcordException.Unavailable("the server is shutting down; use another member"));
        call.cancel();
    }
}
