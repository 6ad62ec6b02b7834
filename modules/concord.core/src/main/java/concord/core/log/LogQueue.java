package concord.core.log;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Writes log lines on a thread of their own. A log handler can block, for example on a full pipe,
/// and a member that waited for it would stop voting.
///
/// A full queue drops its oldest line, so that the reason for a stop is kept. The thread runs only
/// while lines are waiting. A second one keeps the JVM alive for them, but only for a second.
public final class LogQueue {

    static final int MAX_LINES = 10_000;

    private static final Duration FLUSH_LIMIT = Duration.ofSeconds(1);
    private static final LogQueue SHARED = new LogQueue();

    @GuardedBy("this")
    private final Queue<Runnable> lines = new ArrayDeque<>();

    @GuardedBy("this")
    private long dropped;

    @GuardedBy("this")
    private @Nullable Thread writer;

    LogQueue() {}

    /// The queue of this process. All members share its log, and so its fate.
    public static LogQueue shared() {
        return SHARED;
    }

    /// Queues a call of a logger, and never waits.
    public synchronized void add(Runnable line) {
        if (lines.size() == MAX_LINES) {
            lines.remove();
            dropped++;
        }
        lines.add(line);
        if (writer == null) {
            try {
                writer = thread().daemon().start(this::writeAll);
                thread().daemon(false).start(this::flush);
            } catch (OutOfMemoryError e) {
                // The process has no thread to spare. The next line tries again.
            }
        }
    }

    private static Thread.Builder.OfPlatform thread() {
        return Thread.ofPlatform().name("concord-log-lines").inheritInheritableThreadLocals(false);
    }

    /// Whether the caller is the thread that writes the lines.
    public synchronized boolean isWriting() {
        return Thread.currentThread().equals(writer);
    }

    /// Waits until the queue is empty, but for at most a second.
    public void flush() {
        Thread running;
        synchronized (this) {
            running = isWriting() ? null : writer;
        }
        boolean wasInterrupted = Thread.interrupted(); // that is a common way to stop a member
        try {
            if (running != null) {
                running.join(FLUSH_LIMIT);
            }
        } catch (InterruptedException e) {
            wasInterrupted = true;
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeAll() {
        for (Runnable line = next(); line != null; line = next()) {
            try {
                line.run();
            } catch (Throwable e) {
                // A log that fails cannot be told so, and later lines may still get through.
            }
        }
    }

    private synchronized @Nullable Runnable next() {
        long count = dropped;
        dropped = 0;
        if (count > 0) {
            return () ->
                    System.getLogger("concord")
                            .log(
                                    System.Logger.Level.WARNING,
                                    "{0,number,#} log lines were dropped, because the log did not take them in time."
                                            + " Check whatever reads this output.",
                                    count);
        } else if (lines.isEmpty()) {
            writer = null;
        }
        return lines.poll();
    }
}
