package concord.raft;

import concord.core.ConcordException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Waits for what Ratis or another member answers to a change of the members, and says why there is
/// no answer, in words for the caller.
final class Answers {

    private Answers() {}

    /// @param what is waited for, as the subject of a sentence
    static <T> T await(CompletableFuture<T> future, Duration limit, String what) {
        try {
            return future.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConcordException.Unavailable("interrupted while waiting for " + what, e);
        } catch (TimeoutException e) {
            throw new ConcordException.Unavailable(
                    what + " took longer than " + limit.toSeconds() + " s; it may still complete",
                    e);
        } catch (ExecutionException e) {
            throw failure(what, e.getCause() == null ? e : e.getCause());
        }
    }

    private static ConcordException failure(String what, Throwable cause) {
        // Ratis puts stack traces into its messages.
        String said = String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
        return said.contains("current configuration") || said.contains("in progress")
                ? new ConcordException.ConditionFailed(
                        "another membership change is in progress; check the members"
                                + " and retry")
                : new ConcordException.Unavailable(what + " failed: " + said, cause);
    }
}
