package concord.client;

import static concord.core.WriteOutcome.NOT_APPLIED;
import static java.time.temporal.ChronoUnit.MICROS;
import static java.util.concurrent.TimeUnit.MINUTES;

import com.google.protobuf.MessageLite;
import concord.client.policy.Fault;
import concord.client.policy.Lane;
import concord.client.policy.Operation;
import concord.client.policy.Repeat;
import concord.core.ConcordException;
import concord.proto.v1.OpenSessionRequest;
import concord.proto.v1.SessionGrpc;
import io.grpc.MethodDescriptor;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// Sends every change of the store with a ticket, so that it is applied at most once (ADR 42). The
/// first write opens the session.
///
/// Copies of a process must not share tickets, or each would get the other's replies. So the
/// session ends with its [Pulse]. For a copy that goes unnoticed, numbers also start from the time.
final class Session {

    /// An unused session is left before the cluster evicts it. If a write found that out only after
    /// losing an attempt, it would have to fail.
    private static final long IDLE_NANOS = MINUTES.toNanos(10);

    /// A session never forgets a lane, and this many take half of its room for replies.
    private static final int MOST_LANES = 5_000;

    /// The cluster keeps an abandoned session for 15 minutes, so a client abandons few large ones.
    private static final long BETWEEN_CROWDED_NANOS = MINUTES.toNanos(5);

    /// @param id 0 if there is no session
    /// @param lasts whether new writes may still rely on the id
    /// @param lanes counts those that have joined it
    private record Known(long id, BooleanSupplier lasts, AtomicInteger lanes) {
        Known(long id, BooleanSupplier lasts) {
            this(id, lasts, new AtomicInteger());
        }

        static Known nothing() {
            return new Known(0, () -> false);
        }
    }

    private final Calls calls;
    private final InstantSource wall;

    private final Lanes lanes = new Lanes();
    private final AtomicReference<Known> known = new AtomicReference<>(Known.nothing());
    private final Turns openers = new Turns();
    private volatile long usedNanos;
    private volatile long leftCrowdedNanos;

    /// The call that opens the session. Its failures tell the waiting threads why they wait.
    private volatile @Nullable Operation opening;

    Session(Calls calls, InstantSource wall) {
        this.calls = calls;
        this.wall = wall;
        this.leftCrowdedNanos = calls.connections().nanoTime() - BETWEEN_CROWDED_NANOS;
    }

    Lanes lanes() {
        return lanes;
    }

    /// Makes one write for the current thread.
    <Q, R extends MessageLite> R write(MethodDescriptor<Q, R> method, Q request, Budget budget) {
        Lane lane = lanes.take(Thread.currentThread());
        try {
            Function<Exchange, R> attempt =
                    exchange -> {
                        R response = exchange.ask(method, request, lane.ticket());
                        lane.answered(response.getSerializedSize());
                        return response;
                    };
            return send(lane, () -> 1, budget, attempt);
        } finally {
            lanes.giveBack(Thread.currentThread(), lane);
        }
    }

    /// Sends the next writes of a lane until an attempt succeeds.
    ///
    /// @param writes gives the number of unanswered writes
    /// @param attempt sends the unanswered writes with the lane's ticket, and tells the lane of
    ///   each answer
    /// @throws ConcordException the failure of the first unanswered write, which has ended. If the
    ///   lane is still numbered, the others may take effect.
    <R> R send(Lane lane, IntSupplier writes, Budget budget, Function<Exchange, R> attempt) {
        while (true) {
            Operation operation = budget.operation(Repeat.SAME_WRITE, lane.isNumbered());
            if (!lane.isNumbered()) {
                Known session = current(budget);

                lane.join(session.id, session.lanes::getAndIncrement);
                lane.number(MICROS.between(Instant.EPOCH, wall.instant()), writes.getAsInt());
            }
            long id = lane.ticket().session();
            try {
                R result = calls.call(operation, attempt);
                usedNanos = calls.connections().nanoTime();
                return result;
            } catch (ConcordException e) {
                boolean isEvicted = operation.endedWith(Fault.Kind.NO_SESSION);
                if (isEvicted) {
                    known.updateAndGet(it -> it.id == id ? Known.nothing() : it);
                }
                lane.failed(operation);
                if (!isEvicted || operation.isInDoubt()) {
                    throw e;
                }
            }
        }
    }

    /// Returns the session for new writes. One thread at a time tries to open it.
    private Known current(Budget budget) {
        Known now = known.get();
        if (isUsable(now)) {
            return now;
        }
        awaitTurn(budget);
        try {
            now = known.get();
            if (!isUsable(now)) {
                now = replace(now, budget);
                known.set(now);
            }
            return now;
        } finally {
            openers.pass();
        }
    }

    private boolean isUsable(Known session) {
        return session.lasts.getAsBoolean() && !isCrowded(session);
    }

    /// Whether the lanes of a burst fill a session, although that burst is over.
    private boolean isCrowded(Known session) {
        return session.lanes.get() > MOST_LANES
                && lanes.lent() < MOST_LANES / 10
                && calls.connections().nanoTime() - leftCrowdedNanos >= BETWEEN_CROWDED_NANOS;
    }

    private void awaitTurn(Budget budget) {
        try {
            if (openers.take(budget)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Endings.interrupted(false, e);
        }
        Operation waiting = budget.operation(Repeat.BEFORE_WRITE, false);
        Operation awaited = opening;
        if (awaited != null) {
            calls.connections().tell((policy, now) -> policy.waitedFor(waiting, awaited));
        }
        throw Endings.of(waiting, calls.connections());
    }

    private Known replace(Known previous, Budget budget) {
        long id = open(budget);
        long now = calls.connections().nanoTime();

        usedNanos = now;
        if (previous.lanes.get() > MOST_LANES) {
            leftCrowdedNanos = now;
        }
        lanes.dropIdle();
        return new Known(id, Pulse.start(wall, () -> isInUse(id))::beat);
    }

    private boolean isInUse(long id) {
        return known.get().id == id
                && calls.connections().nanoTime() - usedNanos < IDLE_NANOS
                && !calls.connections().isClosed();
    }

    /// Returns the id of a new session.
    private long open(Budget budget) {
        Operation operation = budget.operation(Repeat.BEFORE_WRITE, false);
        opening = operation;
        try {
            return calls.call(operation, Session::open);
        } catch (ConcordException.InvalidRequest e) {
            throw Failures.isUnimplemented(e) ? notOpened() : e;
        }
    }

    private static long open(Exchange exchange) {
        var request = OpenSessionRequest.getDefaultInstance();
        return exchange.ask(SessionGrpc.getOpenMethod(), request, null).getId();
    }

    private ConcordException notOpened() {
        return new ConcordException.Unavailable(
                        "a server or a proxy at "
                                + calls.connections()
                                + " does not open a session: check that proxies pass the service"
                                + " concord.v1.Session")
                .withOutcome(NOT_APPLIED);
    }
}
