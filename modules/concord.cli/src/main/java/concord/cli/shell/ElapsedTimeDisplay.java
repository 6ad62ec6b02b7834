package concord.cli.shell;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Shows the elapsed seconds on a terminal during a server operation of unknown length.
public final class ElapsedTimeDisplay implements AutoCloseable {

    private static final Duration STEP = Duration.ofMillis(200);

    private final Progress progress;
    private final ExecutorService clock = Executors.newVirtualThreadPerTaskExecutor();

    public ElapsedTimeDisplay(Terminal terminal, String what) {
        long start = System.nanoTime();
        progress = new Progress(terminal, what + ", seconds", 0);
        if (terminal.errIsScreen()) {
            clock.execute(() -> show(start));
        }
    }

    private void show(long start) {
        try {
            while (true) {
                Thread.sleep(STEP);
                progress.at(Duration.ofNanos(System.nanoTime() - start).toSeconds());
            }
        } catch (InterruptedException e) {
            // The operation has finished.
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
        clock.close();
        progress.close();
    }
}
