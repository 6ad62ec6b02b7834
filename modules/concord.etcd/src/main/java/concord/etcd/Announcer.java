package concord.etcd;

import concord.core.ConcordException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Keeps this member's client URLs in the replicated state, where member lists find them. The first
/// announcement also takes an empty store to revision 1, at which etcd starts.
///
/// The thread `concord-announce` writes its progress, and any thread may read that.
final class Announcer implements AutoCloseable {

    private static final Duration RETRY = Duration.ofMillis(50);

    /// A restore replaces the announcements, so they are checked periodically.
    private static final Duration RECHECK = Duration.ofSeconds(1);

    private final Node node;
    private final ClientUrls urls;
    private final CountDownLatch announced = new CountDownLatch(1);
    private volatile String problem = "it is starting";
    private volatile @Nullable String death;
    private volatile @Nullable Thread thread;

    Announcer(Node node) {
        this.node = node;
        this.urls = new ClientUrls(node);
    }

    void start(List<String> own) {
        repeat(() -> announce(own));
    }

    /// @param attempt returns whether the announcement is current
    void repeat(BooleanSupplier attempt) {
        thread = Thread.ofVirtual().name("concord-announce").start(() -> run(attempt));
    }

    private void run(BooleanSupplier attempt) {
        try {
            while (true) {
                Thread.sleep(attempt.getAsBoolean() ? RECHECK : RETRY);
            }
        } catch (InterruptedException e) {
            // closed
        } catch (Throwable e) {
            String why = "the thread concord-announce has died (" + e + "): restart the member";
            System.getLogger("concord.etcd").log(Level.ERROR, why, e);
            death = why;
            announced.countDown();
        }
    }

    private boolean announce(List<String> own) {
        try {
            boolean isCurrent = urls.announce(own);
            if (isCurrent) {
                announced.countDown();
            }
            return isCurrent;
        } catch (ConcordException e) {
            problem = String.valueOf(e.getMessage());
            return false;
        }
    }

    /// Waits for the first announcement, before which only a survivor serves. The port is not ready
    /// either once announcing has failed for good.
    void await() {
        try {
            if (announced.getCount() > 0
                    && !node.isSurvivor()
                    && !announced.await(5, TimeUnit.SECONDS)) {
                throw new ConcordException.Unavailable(
                        "this member cannot serve etcd's API yet: " + problem);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConcordException.Unavailable("interrupted while the member was starting", e);
        }
        String why = death;
        if (why != null) {
            throw new ConcordException.Unavailable(why);
        }
    }

    @Override
    public void close() {
        Thread running = thread;
        if (running != null) {
            running.interrupt();
        }
    }
}
