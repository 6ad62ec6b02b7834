package concord.client;

import concord.core.ConcordException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Tracks the failed attempts of an operation and what they imply about its outcome.
final class Attempts {

    private final Channels channels;
    private final Repeat repeat;
    private final Duration timeout;
    private int count;
    private boolean seen;
    private @Nullable StatusRuntimeException last;

    /// The last failure that was more specific than a timeout.
    private @Nullable StatusRuntimeException telling;

    /// The last refusal by another cluster.
    private @Nullable StatusRuntimeException foreign;

    Attempts(Channels channels, Repeat repeat, Budget budget) {
        this.channels = channels;
        this.repeat = repeat;
        this.timeout = budget.timeout();
    }

    void add(StatusRuntimeException failure, SendTracer sent) {
        count++;
        if (ClusterPin.isForeign(failure)) {
            foreign = failure;
        } else {
            seen |= sent.mayHaveBeenSeen(failure.getStatus());
        }
        last = failure;
        if (!isLate(failure)) {
            telling = failure;
        }
    }

    private static boolean isLate(StatusRuntimeException failure) {
        return failure.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    int count() {
        return count;
    }

    /// Whether retrying must stop.
    boolean isOver() {
        return seen && !repeat.anywhere;
    }

    /// Whether a rejection leaves the outcome of earlier attempts unknown: a server that rejects
    /// writes now may have accepted one before.
    boolean isUnsure(StatusRuntimeException refusal) {
        return seen
                && repeat.write
                && refusal.getStatus().getCode() == Status.Code.RESOURCE_EXHAUSTED;
    }

    /// Returns the exception to throw after the last attempt.
    ConcordException unanswered() {
        StatusRuntimeException failure = last;
        if (failure == null) {
            return repeat.write
                    ? ConcordException.Timeout.ofUnsentWrite(timeout)
                    : ConcordException.Timeout.ofRead(timeout);
        }
        if (foreign != null) {
            return new ConcordException.Unavailable(
                    Failures.message(foreign.getStatus()) + " (" + channels + ")" + outcome(),
                    foreign);
        }
        if (count == 1 && Failures.isTold(failure.getTrailers())) {
            return Failures.of(failure.getStatus(), failure.getTrailers()); // reported by a server
        }
        StatusRuntimeException why = telling == null ? failure : telling;
        if (channels.isClosed()) {
            return new ConcordException.Unavailable("the client is closed" + outcome(), why);
        }
        String said = Failures.message(why.getStatus());
        if (!seen) {
            return new ConcordException.Unavailable(
                    "no server answers at " + channels + ": " + said + outcome(), why);
        }
        if (isLate(failure)) {
            return repeat.write
                    ? ConcordException.Timeout.ofWrite(timeout)
                    : ConcordException.Timeout.ofRead(timeout);
        }
        return new ConcordException.Unavailable(said + " (" + channels + ")" + outcome(), why);
    }

    private String outcome() {
        if (!repeat.write) {
            return "; nothing was read";
        }
        return seen
                ? "; the write may or may not take effect: read the key to find out"
                : "; nothing was written";
    }
}
