package concord.reliability.kubernetes;

import concord.reliability.client.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.BooleanSupplier;

/// How all threads of a run log, wait and fail. The first failure of any thread ends the run.
final class Run {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private Run() {}

    static void log(String line) {
        IO.println(Instant.now().truncatedTo(ChronoUnit.SECONDS) + " " + line);
    }

    static void await(String what, BooleanSupplier condition) {
        require(Waiting.until(condition, TIMEOUT), "not within " + TIMEOUT + ": " + what);
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }
}
