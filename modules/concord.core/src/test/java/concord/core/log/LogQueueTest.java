package concord.core.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogQueueTest {

    private final LogQueue queue = new LogQueue();
    private final CompletableFuture<Thread> done = new CompletableFuture<>();

    @Test
    void aBlockedLogLosesItsOldestLinesAndSaysHowMany() throws InterruptedException {
        CompletableFuture<Boolean> isBlocked = new CompletableFuture<>();
        CompletableFuture<Boolean> isRead = new CompletableFuture<>();
        List<Object> written = new ArrayList<>();
        queue.add(() -> {
            isBlocked.complete(true);
            isRead.join();
        });
        isBlocked.join();
        IntStream.range(0, LogQueue.MAX_LINES + 2).forEach(it -> queue.add(() -> written.add(it)));
        queue.add(() -> done.complete(Thread.currentThread()));
        queue.flush();
        assertEquals(List.of(), written);

        Logger log = Logger.getLogger("concord");
        log.setFilter(line ->
                !line.getMessage().contains("log lines were dropped")
                        || written.add(List.of(line.getParameters())));
        try {
            isRead.complete(true);
            done.join().join();
        } finally {
            log.setFilter(null);
        }

        assertEquals(List.of(List.of(3L), 3, 4), written.subList(0, 3));
        assertEquals(LogQueue.MAX_LINES + 1, written.getLast());
    }

    @Test
    void aHandlerThatThrowsLosesOnlyItsOwnLine() {
        queue.add(() -> {
            throw new IllegalStateException("the appender is closed");
        });
        queue.add(() -> done.complete(Thread.currentThread()));

        assertEquals("concord-log-lines", done.join().getName());
    }

    @Test
    void anInterruptedThreadKeepsItsFlagWhenItFlushes() {
        Thread.currentThread().interrupt();
        queue.add(() -> done.complete(Thread.currentThread()));
        queue.flush();

        assertTrue(Thread.interrupted());
    }
}
