package concord.client;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// A connection to one server, and what the client knows about its health.
///
/// Its calls are detached from the caller's gRPC [Context]. Otherwise an application's handler
/// whose own caller has left could not even release its locks.
final class Connection extends Channel {

    private final ManagedChannel channel;
    private final int number;
    private final long openedNanos = System.nanoTime();

    /// The bytes of the large requests that have no response yet.
    private final AtomicLong uploadBytes = new AtomicLong();

    // When the server has last sent a response, passed a health check, and shown a fault.
    private volatile long heardNanos = openedNanos - TimeUnit.DAYS.toNanos(1);
    private volatile long passedNanos = heardNanos;
    private volatile long faultNanos = heardNanos;

    /// @param number selects the endpoint and its address; see [Channels]
    Connection(ManagedChannel channel, int number) {
        this.channel = channel;
        this.number = number;
    }

    int number() {
        return number;
    }

    Duration age() {
        return Duration.ofNanos(System.nanoTime() - openedNanos);
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff(); // Calls does its own backoff
        }
        Context detached = Context.current().fork();
        Context callers = detached.attach();
        try {
            return channel.newCall(method, options);
        } finally {
            detached.detach(callers);
        }
    }

    @Override
    public String authority() {
        return channel.authority();
    }

    AtomicLong uploadBytes() {
        return uploadBytes;
    }

    void heard() {
        heardNanos = System.nanoTime();
    }

    boolean wasHeardWithin(long nanos) {
        return System.nanoTime() - heardNanos < nanos;
    }

    void passed() {
        passedNanos = System.nanoTime();
    }

    boolean hasPassedWithin(long nanos) {
        return System.nanoTime() - passedNanos < nanos;
    }

    /// Notes a fault. A retired connection keeps its first, so that its calls need not wait longer.
    void faulted() {
        if (!isRetired() || passedNanos - faultNanos >= 0) {
            faultNanos = System.nanoTime();
        }
    }

    /// Whether it has shown a fault, and a call would now fare better. That is so on its successor,
    /// unless it has merely lost a close contest. Without a successor, it is so once it passes a
    /// check again, which behind a proxy means another member.
    ///
    /// @param leastNanos the age from which a fault counts, so that a close contest can end
    /// @param mostNanos the age up to which it counts
    boolean isWorthRetrying(long leastNanos, long mostNanos) {
        long fault = faultNanos;
        long age = System.nanoTime() - fault;
        boolean hasRecovered = passedNanos - fault > 0;
        return age < mostNanos && (isRetired() ? !hasRecovered && age >= leastNanos : hasRecovered);
    }

    /// Takes no further calls, and closes when those in progress have ended.
    void retire() {
        channel.shutdown();
    }

    boolean isRetired() {
        return channel.isShutdown();
    }

    boolean isClosed() {
        return channel.isTerminated();
    }

    /// Cancels the calls in progress, and waits for the connection to close.
    void close(Duration timeout) {
        try {
            channel.shutdownNow().awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
