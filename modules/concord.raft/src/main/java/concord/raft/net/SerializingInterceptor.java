package concord.raft.net;

import concord.raft.health.Progress;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Passes Raft requests (appends, votes, snapshot chunks) to Ratis one at a time.
///
/// A follower checks an append's term first and writes its entries later, and Ratis holds no lock
/// in between. A vote for a new leader and that leader's entries can arrive in this gap, and the
/// old leader's late entries would then overwrite committed ones. The lock is not held while an
/// append waits for the disk.
public final class SerializingInterceptor implements ServerInterceptor {

    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicLong begun = new AtomicLong();

    /// One instance serves all connections of a member.
    public SerializingInterceptor() {}

    /// Ratis stores terms, votes and snapshots while it handles a request.
    public Progress progress() {
        return new Progress(begun.get(), lock.isLocked());
    }

    /// Runs a task that passes on requests, if that needs no wait and the condition then holds.
    ///
    /// @return whether it has run
    public boolean runIfFree(BooleanSupplier condition, Runnable task) {
        if (!lock.tryLock()) {
            return false;
        }
        try {
            boolean holds = condition.getAsBoolean();
            if (holds) {
                task.run();
            }
            return holds;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public <I, O> ServerCall.Listener<I> interceptCall(
            ServerCall<I, O> call, Metadata headers, ServerCallHandler<I, O> next) {
        ServerCall.Listener<I> listener = next.startCall(call, headers);
        return RaftServerProtocolServiceGrpc.SERVICE_NAME.equals(
                        call.getMethodDescriptor().getServiceName())
                ? new Ordered<>(listener)
                : listener;
    }

    private final class Ordered<I> extends SimpleForwardingServerCallListener<I> {

        Ordered(ServerCall.Listener<I> listener) {
            super(listener);
        }

        /// Streaming requests are handled here.
        @Override
        public void onMessage(I message) {
            lock.lock();
            try {
                begun.incrementAndGet();
                super.onMessage(message);
            } finally {
                lock.unlock();
            }
        }

        /// Unary requests are handled here.
        @Override
        public void onHalfClose() {
            lock.lock();
            try {
                super.onHalfClose();
            } finally {
                lock.unlock();
            }
        }
    }
}
