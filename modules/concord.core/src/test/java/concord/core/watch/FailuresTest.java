package concord.core.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Eventually;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.request.SignallingWatcher;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A failure of one watch ends that watch. A failure of the thread of all watches stops the member.
class FailuresTest {

    private static Watcher asleep(Store store) {
        Watcher watcher = store.watch(Watch.all());
        assertEquals(Optional.empty(), watcher.poll(Duration.ofMillis(1)));
        return watcher;
    }

    @Test
    void aWatchThatFailsEndsAlone() {
        try (Concord member = Concord.inMemory();
                Watcher failing = asleep(member.store());
                Watcher other = asleep(member.store())) {
            ((SignallingWatcher) failing)
                    .onReady(() -> {
                        throw new StackOverflowError();
                    });
            long revision = member.store().put("key", Value.of(1)).revision();

            assertEquals(revision, other.poll(Eventually.LIMIT).orElseThrow().revision());
            assertThrows(ConcordException.Internal.class, () -> failing.poll(Eventually.LIMIT));
            assertTrue(member.status().ready());
        }
    }

    @Test
    void aThreadThatDiesStopsTheMemberAndEndsItsWatches() {
        try (Concord member = Concord.inMemory();
                Watcher failing = asleep(member.store());
                Watcher other = asleep(member.store())) {
            ((SignallingWatcher) failing)
                    .onReady(() -> {
                        if (Thread.currentThread().getName().equals("concord-hub")) {
                            throw new LinkageError("planted");
                        }
                    });
            member.store().put("key", Value.of(1));

            var ended =
                    assertThrows(
                            ConcordException.Unavailable.class, () -> other.poll(Eventually.LIMIT));
            assertFalse(member.status().ready());
            String why = member.status().problem().orElseThrow();
            assertTrue(why.contains("concord-hub has died (java.lang.LinkageError: planted)"), why);
            assertEquals(why, ended.getMessage());
        }
    }
}
