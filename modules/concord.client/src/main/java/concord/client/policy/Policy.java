package concord.client.policy;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Decides when and where a client sends each call (ADR 40).
///
/// Every method is an event with its time in nanoseconds. An operation asks for its [#next] step,
/// and reports what becomes of each attempt. After any event, the caller carries out the
/// [actions][#nextAction] that concern connections. Equal events give equal decisions.
///
/// Not thread-safe.
public final class Policy {

    private static final long SHORTEST_PAUSE_NANOS = MILLISECONDS.toNanos(10);
    private static final long LONGEST_PAUSE_NANOS = MILLISECONDS.toNanos(500);
    private static final int MOST_DOUBLINGS = 10;

    /// A connection that has been idle for longer may have been forgotten by a firewall.
    private static final long IDLE_NANOS = SECONDS.toNanos(1);

    /// A shorter timeout says nothing about a connection, and neither does a younger connection's.
    private static final long TELLING_TIMEOUT_NANOS = SECONDS.toNanos(1);

    private static final long CONNECTING_NANOS = SECONDS.toNanos(2);

    private final int endpoints;
    private final RandomGenerator jitter;
    private final Failover failover;

    /// @param endpoints the number of endpoints
    /// @param jitter spreads the pauses between attempts
    public Policy(int endpoints, RandomGenerator jitter, long now) {
        this.endpoints = endpoints;
        this.jitter = jitter;
        this.failover = new Failover(endpoints, now);
    }

    /// Returns what an operation does now: at its start, and after a pause, a probe or a failure.
    public Step next(Operation operation, long now) {
        long left = operation.leftNanos(now);
        if (left <= 0 || operation.isOver() || failover.isClosed()) {
            return new Step.Stop();
        }
        long pause = pause(operation, now);
        if (pause > 0) {
            return new Step.Pause(Math.min(pause, left));
        }
        Link link = failover.current();
        if (operation.repeat().isRepeatable()) {
            return new Step.Send(attempt(operation, share(left), false, now));
        }
        // A call that cannot be repeated is not risked on a connection that may be dead.
        return operation.isProbed || link.wasHeardWithin(IDLE_NANOS, now)
                ? new Step.Send(attempt(operation, left, false, now))
                : new Step.Probe(attempt(operation, share(left), true, now));
    }

    private long pause(Operation operation, long now) {
        if (operation.notBeforeNanos - now > 0) {
            return operation.notBeforeNanos - now;
        }
        Link link = failover.current();
        if (operation.stepsForRivals > 0 && link.equals(operation.unready)) {
            operation.stepsForRivals--;
            failover.doubt(link, 0, now);
            return operation.stepNanos();
        }
        // Each call on a refused connection would dial again, so all calls wait for its successor.
        Fault refusal = link.refusal();
        if (refusal == null) {
            return 0;
        }
        long wait = failover.waitToConnect(now);
        operation.explain(refusal);
        failover.leave(link, false, now);
        return wait;
    }

    /// Returns the time for an attempt. With several endpoints it is half of the remaining time, so
    /// that a member that passes its health check and still does not answer cannot use all of it.
    private long share(long left) {
        return endpoints > 1 ? Math.max(left / 2, Math.min(left, TELLING_TIMEOUT_NANOS)) : left;
    }

    private Attempt attempt(Operation operation, long timeoutNanos, boolean isProbe, long now) {
        return new Attempt(operation, failover.current(), now, timeoutNanos, isProbe);
    }

    /// An attempt has had a response.
    public void answered(Attempt attempt, long now) {
        attempt.link().heard(now);
    }

    /// A probe has had a response. If its member is not ready, other connections get a moment to
    /// replace it. The call is then made in any case, since a full store must still take deletions.
    public void probed(Attempt probe, boolean isReady) {
        Operation operation = probe.operation;
        operation.isProbed = true;
        operation.unready = probe.link();
        operation.stepsForRivals = isReady ? 0 : Operation.STEPS_PER_TIMEOUT / 2;
    }

    /// An attempt has waited for its [time][Attempt#waitNanos] without a response.
    ///
    /// @param silentNanos since it began, or last received any bytes
    /// @param uploadBytes of the large requests that its own has shared the connection with
    /// @return false if the caller must cancel it, and report it as [Fault.Kind#ABANDONED]
    public boolean silent(Attempt attempt, long silentNanos, long uploadBytes, long now) {
        Attempt.Silence silence = attempt.judge(silentNanos, uploadBytes, now);
        if (silence == Attempt.Silence.DOUBT_THE_CONNECTION) {
            failover.doubt(attempt.link(), attempt.headStartNanos(), now);
        }
        return silence != Attempt.Silence.ABANDON_THE_ATTEMPT;
    }

    /// An attempt or a probe has failed.
    public void failed(Attempt attempt, Fault fault, long now) {
        Operation operation = attempt.operation;
        Link link = attempt.link();
        operation.failed(fault, attempt.isProbe());
        operation.isProbed = false;
        if (fault.isResponse()) {
            link.worked();
        }
        if (fault.kind() == Fault.Kind.DECLINED && link.hasWorked() && operation.failures() == 1) {
            // Proxies renew their connections in this way, so the call is sent again at once.
            return;
        }
        judge(attempt, fault, now);
        if (operation.failures() % endpoints == 0) {
            operation.notBeforeNanos = now + backoff(operation.failures() / endpoints);
        }
    }

    private void judge(Attempt attempt, Fault fault, long now) {
        Link link = attempt.link();
        switch (fault.kind()) {
            case UNAVAILABLE, DECLINED, FOREIGN -> {
                if (!link.hasWorked()) {
                    link.refused(fault);
                }
                failover.leave(link, false, now);
            }
            case LATE -> {
                if (now - attempt.startNanos >= TELLING_TIMEOUT_NANOS
                        && link.ageNanos(now) >= CONNECTING_NANOS) {
                    failover.leave(link, true, now);
                }
            }
            case OVERLOADED -> {
                if (!attempt.operation.isOver()) {
                    failover.leave(link, false, now);
                }
            }
            case ABANDONED, REJECTED, OUTDATED_TOKEN, RECORDED, NO_SESSION, INTERRUPTED -> {}
        }
    }

    /// Returns the pause after every endpoint has failed, which is longer in each round.
    private long backoff(int rounds) {
        long most =
                Math.min(
                        LONGEST_PAUSE_NANOS,
                        SHORTEST_PAUSE_NANOS << Math.min(rounds, MOST_DOUBLINGS));
        return jitter.nextLong(most / 2, most + 1);
    }

    /// An operation has spent its time waiting for another, whose failures so far explain its own.
    public void waitedFor(Operation operation, Operation awaited) {
        Fault reason = awaited.reason();
        if (reason != null && !awaited.isOver()) {
            operation.explain(reason);
        }
    }

    /// A health check that the policy has asked for has ended.
    public void checked(Link link, boolean passed, long now) {
        failover.checked(link, passed, now);
    }

    /// The client is closed. All operations stop, and no connection is opened any more.
    public void closed() {
        failover.close();
    }

    /// Removes and returns the next action, or null if no action waits.
    public @Nullable Action nextAction() {
        return failover.nextAction();
    }

    /// The connection for a call that the policy does not govern, because it is made only once.
    public Link current() {
        return failover.current();
    }
}
