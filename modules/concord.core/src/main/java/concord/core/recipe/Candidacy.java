package concord.core.recipe;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.WARNING;

import concord.core.recipe.Election.Leadership;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// A campaign that runs in the background; see [Election#nominate]. Close it before its store.
public final class Candidacy implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger("concord");
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final LongConsumer onWon;
    private final Runnable onLost;
    private final Thread thread;

    private volatile boolean closed;
    private volatile @Nullable Leadership current;

    Candidacy(Election election, String candidate, LongConsumer onWon, Runnable onLost) {
        this.onWon = onWon;
        this.onLost = onLost;
        this.thread =
                Background.thread(
                        "concord-candidate " + candidate, () -> campaign(election, candidate));
        thread.start();
    }

    /// Returns whether this candidate leads, as [Leadership#isHeld] does.
    public boolean isLeader() {
        Leadership leadership = current;
        return leadership != null && leadership.isHeld();
    }

    private void campaign(Election election, String candidate) {
        boolean failing = false;
        while (!closed) {
            try {
                if (failing) {
                    Thread.sleep(RETRY);
                }
                Optional<Leadership> won =
                        election.campaign(candidate, ChronoUnit.FOREVER.getDuration());
                failing = false;
                try (Leadership leadership = won.orElse(null)) {
                    if (leadership != null && leadership.isHeld() && !closed) {
                        lead(leadership);
                    }
                }
            } catch (InterruptedException e) {
                // interrupted by close()
            } catch (RuntimeException e) {
                LOG.log(
                        failing || closed ? DEBUG : WARNING,
                        "The campaign of " + candidate + " failed. It is retried until closed.",
                        e);
                failing = true;
            }
        }
    }

    private void lead(Leadership leadership) throws InterruptedException {
        var lost = new CountDownLatch(1);
        leadership.onLost(lost::countDown);
        current = leadership;
        try {
            onWon.accept(leadership.token());
            if (!closed) { // the callback may have consumed the interrupt
                lost.await();
            }
        } finally {
            current = null;
            Thread.interrupted(); // lets the callback use the store
            onLost.run();
        }
    }

    /// Leaves the election, interrupting a running callback. A leader runs `onLost` and then
    /// resigns. Waits for both, unless called from a callback or interrupted.
    @Override
    public void close() {
        closed = true;
        if (thread.equals(Thread.currentThread())) {
            return;
        }
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
