package concord.system.crash;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A scheduled `SIGKILL`: after a number of acknowledgements, or after a delay that hits startup.
final class Kill {
    private static final int NEVER = Integer.MAX_VALUE;
    private static final int OPENING_MILLIS = 2500;
    private static final int LIMIT_MILLIS = 120_000;

    private final int acknowledgements;
    private final int millis;
    private int acknowledged;
    private @Nullable ProcessHandle process;
    private volatile boolean hung;

    private Kill(int acknowledgements, int millis) {
        this.acknowledgements = acknowledgements;
        this.millis = millis;
    }

    static Kill none() {
        return new Kill(NEVER, NEVER);
    }

    /// @param missing how many documents are still to be acknowledged
    /// @param kills how many kills are to share them
    static Kill random(RandomGenerator random, int missing, int kills) {
        return missing < kills || random.nextInt(4) == 0
                ? new Kill(NEVER, random.nextInt(OPENING_MILLIS))
                : new Kill(random.nextInt(1, 1 + Math.min(missing, 2 * missing / kills)), NEVER);
    }

    /// Begins to count and to wait.
    void arm(ProcessHandle target) {
        process = target;
        Thread.ofVirtual().start(() -> await(target));
    }

    private void await(ProcessHandle target) {
        try {
            target.onExit().get(Math.min(millis, LIMIT_MILLIS), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException | InterruptedException e) {
            hung = millis > LIMIT_MILLIS;
            target.destroyForcibly();
        }
    }

    /// One more document was acknowledged.
    void acknowledged() {
        if (++acknowledged == acknowledgements && process != null) {
            process.destroyForcibly();
        }
    }

    /// The process did not end by itself and was killed for that.
    boolean hung() {
        return hung;
    }

    @Override
    public String toString() {
        if (acknowledgements != NEVER) {
            return "kill after " + acknowledgements + " acknowledgements";
        }
        return millis == NEVER ? "no kill" : "kill after " + millis + " ms";
    }
}
