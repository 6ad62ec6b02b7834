package concord.client.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The policy with a clock that only the test moves.
class PolicyTest {

    private static final long MILLISECOND = 1_000_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /// A monotonic clock may start anywhere, so this one overflows during a test.
    private long now = Long.MAX_VALUE - 300 * MILLISECOND;

    private final long start = now;
    private final Policy policy = new Policy(1, new SplittableRandom(1), now);

    private Operation operation(Repeat repeat) {
        return new Operation(repeat, now, TIMEOUT, false);
    }

    private static Fault fault(Fault.Kind kind, boolean mayTakeEffect, boolean isResponse) {
        return new Fault(kind, mayTakeEffect, isResponse, new IllegalStateException(kind.name()));
    }

    /// Sits out the pauses and passes the probes of an operation.
    private Step next(Operation operation) {
        while (true) {
            switch (policy.next(operation, now)) {
                case Step.Pause(long nanos) -> now += nanos;
                case Step.Probe(Attempt probe) -> policy.probed(probe, true);
                case Step other -> {
                    return other;
                }
            }
        }
    }

    private Attempt send(Operation operation) {
        return assertInstanceOf(Step.Send.class, next(operation)).attempt();
    }

    private List<Action> actions() {
        List<Action> all = new ArrayList<>();
        for (Action next = policy.nextAction(); next != null; next = policy.nextAction()) {
            all.add(next);
        }
        return all;
    }

    private long millis() {
        return (now - start) / MILLISECOND;
    }

    @ParameterizedTest
    @EnumSource
    void noLaterFailureEndsTheDoubtAboutAnAttempt(Fault.Kind later) {
        Operation write = operation(Repeat.SAME_WRITE);
        policy.failed(send(write), fault(Fault.Kind.UNAVAILABLE, true, false), now);
        policy.failed(send(write), fault(later, false, false), now);

        assertTrue(write.isInDoubt());
        assertTrue(write.hasEarlierAttemptInDoubt());
    }

    @Test
    void aChangeOutsideASessionIsRepeatedOnlyWhileNoServerMayHaveIt() {
        Operation change = operation(Repeat.UNSEEN_WRITE);
        policy.failed(send(change), fault(Fault.Kind.UNAVAILABLE, false, false), now);
        policy.failed(send(change), fault(Fault.Kind.UNAVAILABLE, true, false), now);

        assertInstanceOf(Step.Stop.class, next(change));
    }

    @Test
    void anOverloadedMemberIsAskedAgainOnlyToLearnAnEarlierAnswer() {
        Operation fresh = operation(Repeat.SAME_WRITE);
        policy.failed(send(fresh), fault(Fault.Kind.OVERLOADED, false, true), now);
        assertInstanceOf(Step.Stop.class, next(fresh));

        Operation doubtful = new Operation(Repeat.SAME_WRITE, now, TIMEOUT, true);
        policy.failed(send(doubtful), fault(Fault.Kind.OVERLOADED, false, true), now);
        assertInstanceOf(Step.Send.class, next(doubtful));
    }

    @Test
    void aHundredCallersDialARefusingServerFourTimesASecond() {
        List<Operation> reads = new ArrayList<>();
        while (reads.size() < 100) {
            reads.add(operation(Repeat.READ));
        }
        Fault full = fault(Fault.Kind.DECLINED, false, false);
        int dialled = 0;
        for (; millis() < TIMEOUT.toMillis(); now += MILLISECOND) {
            for (Operation read : reads) {
                if (policy.next(read, now) instanceof Step.Send(Attempt attempt)) {
                    dialled++;
                    policy.failed(attempt, full, now);
                }
            }
        }

        assertEquals(4 + 4 * TIMEOUT.toSeconds() - 1, dialled);
        reads.forEach(read -> assertEquals(full, read.reason()));
    }

    /// Reports the silence of an attempt until the policy has an action, and returns the actions.
    private List<Action> awaitActions(Attempt attempt) {
        List<Action> actions = List.of();
        while (actions.isEmpty()) {
            now += attempt.waitNanos(now - start, now);
            assertTrue(policy.silent(attempt, now - start, 0, now));
            actions = actions();
        }
        return actions;
    }

    @Test
    void aSilentCallMovesToTheRivalThatPassesItsCheckFirst() {
        Operation write = operation(Repeat.SAME_WRITE);
        Attempt first = send(write);
        actions();

        assertEquals(List.of(new Action(Action.Kind.CHECK, first.link())), awaitActions(first));
        assertEquals(250, millis());
        Link rival = awaitActions(first).getFirst().link();
        assertEquals(750, millis());
        policy.checked(rival, true, now + MILLISECOND);
        assertEquals(List.of(new Action(Action.Kind.RETIRE, first.link())), actions());

        now += 300 * MILLISECOND;
        assertFalse(policy.silent(first, now - start, 0, now));
        policy.failed(first, fault(Fault.Kind.ABANDONED, true, false), now);
        assertEquals(rival, send(write).link());
    }

    @Test
    void aSlowCallStaysWhileItsMemberPassesTheChecks() {
        Attempt slow = send(operation(Repeat.READ));
        actions();

        while (millis() < TIMEOUT.toMillis()) {
            assertEquals(List.of(new Action(Action.Kind.CHECK, slow.link())), awaitActions(slow));
            policy.checked(slow.link(), true, now);
        }
    }
}
