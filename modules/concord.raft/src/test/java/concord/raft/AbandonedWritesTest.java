package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Key;
import concord.core.Store;
import concord.core.Value;
import concord.core.WriteOutcome;
import concord.core.Written;
import concord.core.facade.StoreFacade;
import concord.core.recipe.Lock;
import concord.core.request.Context;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationKind;
import concord.core.spi.OperationObserver;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member is cut off just as a write arrives, and returns after the caller has gone.
@Tag("long")
class AbandonedWritesTest {

    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Value OLD = Value.of("old");
    private static final Value NEW = Value.of("new");

    private TestCluster cluster;
    private Store cutOff;
    private Store guarded;
    private Store other;

    /// An observer, like a token, puts another future between the caller and its write.
    private static final class DeleteObserver implements Observer, OperationObserver {
        @Override
        public void on(Event event) {}

        @Override
        public Optional<OperationObserver> operations() {
            return Optional.of(this);
        }

        @Override
        public boolean hears(OperationKind kind) {
            return kind == OperationKind.KV_DELETE;
        }

        @Override
        public Observation begin(OperationCall call) {
            return end -> {};
        }
    }

    @BeforeEach
    void cutAFollowerOff(@TempDir Path directory) {
        cluster = TestCluster.of(3).observers(id -> List.of(new DeleteObserver())).start(directory);
        other = cluster.awaitLeader().store().timeout(LONG);
        String follower = ClusterFaultsTest.follower(cluster);
        cutOff = cluster.member(follower).store().timeout(LONG);
        Concord member = cluster.member(follower);
        guarded =
                member.as(member.access().tokens().create("test", List.of("admin")).secret())
                        .store();
        cutOff.put("key", Value.of("first"));
        cluster.network().isolate(follower);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aWriteThatHasTimedOutIsNotSentAgain() {
        assertThrows(ConcordException.class, () -> cutOff.timeout(SHORT).put("key", OLD));

        assertALaterWriteStays();
    }

    @Test
    void norIsOneWhoseThreadWasInterrupted() {
        Thread.currentThread().interrupt();
        assertThrows(ConcordException.Unavailable.class, () -> cutOff.put("key", OLD));
        assertTrue(Thread.interrupted());

        assertALaterWriteStays();
    }

    @Test
    void norIsOneWhoseFutureIsCancelled() {
        cutOff.async().put("key", OLD).cancel(false);
        guarded.async().put("key", OLD).cancel(false);
        cutOff.async().delete("key").cancel(false);

        assertALaterWriteStays();
    }

    @Test
    void norIsOneWhoseRemoteCallerHasLeft() {
        var hasLeft = new AtomicBoolean();
        var own = (StoreFacade) cutOff;
        Context remote = own.context().until(hasLeft::get);
        var write = new StoreFacade(own.handler(), remote).async().put("key", OLD);
        hasLeft.set(true);

        assertALaterWriteStays();
        assertEquals(WriteOutcome.NOT_APPLIED, failureOf(write).outcome());
    }

    /// The large value makes the member send its batch while the first is still in flight.
    @Test
    void theOtherWritesOfItsBatchAreSentAndAnswered() {
        Store impatient = cutOff.timeout(SHORT);
        var first = impatient.async().put("key", OLD);
        var before = cutOff.async().put("before", NEW);
        var gone = impatient.async().put("key", OLD);
        var after = cutOff.async().put("after", Value.raw(noise()));
        failureOf(first);
        failureOf(gone);

        assertALaterWriteStays();
        assertEquals(before.join().revision() + 1, after.join().revision());
        assertEquals(after.join().revision(), other.get("after").orElseThrow().modRevision());
    }

    @Test
    void theFailureOfALockSpeaksOfTheLock() {
        Lock lock = new Lock(cutOff.timeout(SHORT), "orders", LONG);

        var failure = assertThrows(ConcordException.class, () -> lock.acquire(Duration.ZERO));

        String message = failure.getMessage();
        assertTrue(message.startsWith("the lock 'orders' was not acquired: "), message);
        assertTrue(!message.contains("key") && !message.contains("the write"), message);
    }

    private static byte[] noise() {
        byte[] bytes = new byte[32 << 10];
        new Random(1).nextBytes(bytes);
        return bytes;
    }

    private static ConcordException failureOf(CompletableFuture<Written> write) {
        return assertInstanceOf(
                ConcordException.class,
                assertThrows(RuntimeException.class, write::join).getCause());
    }

    private void assertALaterWriteStays() {
        other.put("key", NEW);
        cluster.network().forget();
        cluster.network().heal();
        cutOff.put("behind all of its writes", NEW);
        assertEquals(
                NEW, cutOff.reading(Consistency.STRONG).get(Key.of("key")).orElseThrow().value());
    }
}
