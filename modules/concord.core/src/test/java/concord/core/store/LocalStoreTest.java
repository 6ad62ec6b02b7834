package concord.core.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Eventually;
import concord.core.Index;
import concord.core.Outcome;
import concord.core.Put;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.core.Written;
import concord.core.backup.LocalBackups;
import concord.core.command.Codec;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.engine.Image;
import concord.core.engine.Position;
import concord.core.engine.Proposal;
import concord.core.facade.StoreFacade;
import concord.core.machine.Pending;
import concord.core.machine.StoreMachine;
import concord.core.request.Context;
import concord.core.spi.StoreMemory;
import concord.core.thread.VitalThreads;
import concord.core.watch.WatchDispatcher;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/// The store on an engine that is slow, full, broken or silent.
class LocalStoreTest {

    private static final Value VALUE = Value.of("value");
    private static final Duration SHORT = Duration.ofMillis(20);
    private static final String UNKNOWN = "may or may not take effect";
    private static final String UNCHANGED = "nothing was written";

    private final StoreMachine machine = new StoreMachine();
    private final ScriptedEngine engine = new ScriptedEngine();
    private final Store store = store(Settings.defaults());
    private final Store impatient = store.timeout(SHORT);

    private Store store(Settings settings) {
        Calls calls = new Calls(engine, machine, settings);
        Context context = Context.of(settings);
        var handler =
                new LocalHandler(
                        machine,
                        calls,
                        new WatchDispatcher(machine, new VitalThreads((_, _) -> {})),
                        new Compressor(settings),
                        settings,
                        new LocalBackups(
                                calls, context, machine, settings, "test", _ -> {}, Instant::now),
                        Optional.empty(),
                        Instant::now,
                        () -> {
                            throw new IllegalStateException("nobody asks for it");
                        },
                        () -> new StoreMemory(0, 1));
        return new StoreFacade(handler, context);
    }

    @Test
    void aReadWaitsForASnapshotThatIsBeingLoaded() throws IOException {
        var snapshot = new ByteArrayOutputStream();
        try (Image image = machine.capture()) {
            image.writeTo(snapshot);
        }
        machine.release();
        assertThrows(ConcordException.Timeout.class, () -> impatient.get("key"));
        var waiting = store.async().get("key");

        machine.restore(new ByteArrayInputStream(snapshot.toByteArray()));

        assertEquals(Optional.empty(), waiting.join());
    }

    @Test
    void theBuildOfAUniqueIndexDoesNotHoldUpTheCreationOfAnother() throws InterruptedException {
        List<Pending<Reply>> puts =
                IntStream.range(0, 1_500)
                        .mapToObj(it -> new Command.Write(Put.of("k" + it, Value.of(it))))
                        .map(it -> new Pending<>(it, reply -> reply, null))
                        .toList();
        machine.apply(new Position(1, 0, 0), Codec.FORMAT, puts);
        Store patient = store.timeout(Eventually.LIMIT.multipliedBy(2));
        var unique = creation(patient, Index.of("unique", "").asUnique());
        commit(1, nextProposal());
        Proposal secondStep = nextProposal();

        var other = creation(patient, Index.of("other", "/field"));
        commit(2, nextProposal());
        Eventually.resultOf(other);

        commit(3, secondStep);
        commit(4, nextProposal());
        Eventually.resultOf(unique);
        assertEquals(2, machine.indexes().size());
    }

    private static CompletableFuture<Void> creation(Store store, Index index) {
        return CompletableFuture.runAsync(
                () -> store.indexes().create(index), Thread::startVirtualThread);
    }

    private Proposal nextProposal() throws InterruptedException {
        Eventually.await(() -> !engine.proposals.isEmpty());
        return engine.proposals.take();
    }

    private void commit(long index, Proposal proposal) {
        machine.apply(new Position(1, index, 0), List.of(proposal));
        proposal.complete();
    }

    /// Each value is within the limit, but the whole request is too large for an entry of the log.
    @Test
    void aRequestThatIsTooLargeAsAWholeIsRefusedBeforeItIsProposed() {
        int limit = 1 << 20;
        Store small = store(Settings.builder().set(Settings.VALUE_MAX_BYTES, (long) limit).build());
        byte[] bytes = new byte[limit];
        new Random(1).nextBytes(bytes); // random bytes cannot be compressed
        Value largest = Value.raw(bytes);
        Put swap = Put.of("key", largest).when(Condition.value(largest));
        Txn branches =
                Txn.when("key", Condition.PRESENT)
                        .then(Put.of("a", largest))
                        .otherwise(Put.of("b", largest));
        for (Executable call :
                List.<Executable>of(
                        () -> small.put(swap),
                        () -> small.async().put(swap),
                        () -> small.txn(branches),
                        () -> small.async().txn(branches))) {
            var refused = assertThrows(ConcordException.ValueTooLarge.class, call);
            String message = String.valueOf(refused.getMessage());
            assertTrue(message.contains("limits.value-max-bytes"), message);
        }
        assertTrue(engine.proposals.isEmpty());
    }

    @Test
    void aWriteWithoutAnAnswerTimesOutAndItsOutcomeIsUnknown() {
        timesOut("20 ms", UNKNOWN, () -> impatient.put("key", VALUE));
        timesOut("20 ms", UNKNOWN, () -> impatient.delete("key"));
        assertEquals(2, engine.proposals.size(), "it was proposed, and may yet be committed");
    }

    @Test
    void aReadWhoseBarrierNeverPassesTimesOut() {
        engine.barrier = new CompletableFuture<>();
        timesOut("20 ms", "no answer", () -> impatient.get("key"));
        timesOut("20 ms", "no answer", () -> impatient.async().get("key").join());
        assertEquals(2, engine.handedOut.size());
        assertTrue(engine.handedOut.stream().allMatch(CompletableFuture::isDone), "given up");
    }

    @Test
    void anAsynchronousWriteIsEndedByTheEngineWhenItsTimeIsOver() {
        CompletableFuture<Written> write = impatient.async().put("key", VALUE);
        Proposal proposal = engine.proposals.getFirst();
        assertEquals(SHORT.toNanos(), proposal.limitNanos());
        assertFalse(write.isDone());
        expire(proposal);
        timesOut("20 ms", UNKNOWN, write::join);
    }

    /// Times a proposal out, as an engine does after it has sent the proposal.
    private static void expire(Proposal proposal) {
        proposal.fail(ConcordException.Timeout.ofWrite(Duration.ofNanos(proposal.limitNanos())));
    }

    @Test
    void aWriteThatTheEngineHasNotSentYetIsKnownToHaveNoEffect() {
        engine.takesBack = true;
        timesOut("20 ms", UNCHANGED, () -> impatient.put("key", VALUE));
        interrupted(UNCHANGED, () -> store.put("key", VALUE));
    }

    @Test
    void aMissingLeaderIsDistinguishedFromSlowness() {
        engine.takesBack = true;
        engine.barrier = new CompletableFuture<>();
        engine.problem = Optional.of("there is no leader now");
        for (Executable call :
                List.<Executable>of(
                        () -> impatient.put("key", VALUE), () -> impatient.get("key"))) {
            var failure = assertThrows(ConcordException.Unavailable.class, call);
            String message = String.valueOf(failure.getMessage());
            assertTrue(message.startsWith("there is no leader now, for 20 ms"), message);
        }
    }

    @Test
    void anAnswerThatComesAfterTheTimeOutIsDropped() {
        CompletableFuture<Written> write = impatient.async().put("key", VALUE);
        Proposal proposal = engine.proposals.getFirst();
        expire(proposal);
        machine.apply(new Position(1, 0, 0), List.of(proposal));
        proposal.complete();
        timesOut("20 ms", UNKNOWN, write::join);
        assertTrue(impatient.get("key").isPresent(), "it did take effect");
    }

    @Test
    void anAnswerInTimeStays() {
        CompletableFuture<Written> write = impatient.async().put("key", VALUE);
        Proposal proposal = engine.proposals.getFirst();
        machine.apply(new Position(1, 0, 0), List.of(proposal));
        proposal.complete();
        expire(proposal);
        proposal.fail(new ConcordException.Unavailable("too late"));
        assertEquals(new Written(Outcome.DONE, 1, Optional.empty()), write.join());
    }

    @Test
    void aBlockingWriteWaitsForRoomAndAnAsynchronousOneAsItIsSet() {
        Settings.Builder settings = Settings.builder();
        Store waiting = store(settings.set(Settings.WHEN_FULL, Settings.WhenFull.WAIT).build());
        Store rejecting = store(settings.set(Settings.WHEN_FULL, Settings.WhenFull.REJECT).build());
        assertEquals(SHORT.toNanos(), patienceOf(() -> waiting.timeout(SHORT).put("key", VALUE)));
        assertEquals(SHORT.toNanos(), patienceOf(() -> rejecting.timeout(SHORT).put("key", VALUE)));
        assertEquals(
                SHORT.toNanos(),
                patienceOf(() -> waiting.timeout(SHORT).async().put("key", VALUE)));
        assertEquals(0, patienceOf(() -> rejecting.timeout(SHORT).async().put("key", VALUE)));
    }

    private long patienceOf(Executable call) {
        engine.refusal = new ConcordException.Overloaded("full");
        assertThrows(ConcordException.Overloaded.class, call);
        return engine.patienceNanos;
    }

    @Test
    void aRefusalByTheEngineIsThrownByTheCallItself() {
        ConcordException full = new ConcordException.Overloaded("full");
        engine.refusal = full;
        for (Executable call :
                List.<Executable>of(
                        () -> store.put("key", VALUE),
                        () -> store.delete("key"),
                        () -> store.async().put("key", VALUE),
                        () -> store.async().delete("key"))) {
            var met = assertThrows(ConcordException.Overloaded.class, call);
            assertEquals("full; nothing was written", met.getMessage());
        }
    }

    @Test
    void aValueTooLargeIsNotProposed() {
        Store small = store(Settings.builder().set(Settings.VALUE_MAX_BYTES, 6L).build());
        for (Executable call :
                List.<Executable>of(
                        () -> small.put("key", VALUE), () -> small.async().put("key", VALUE))) {
            assertThrows(ConcordException.ValueTooLarge.class, call);
        }
        assertTrue(engine.proposals.isEmpty());
    }

    @Test
    void aWriteThatFailsLaterFailsWithTheEnginesReasonAndShowsTheCaller() throws Exception {
        var reason = new ConcordException.Unavailable("the disk is gone");
        Thread failing =
                Thread.startVirtualThread(() -> {
                    try {
                        engine.proposals.take().fail(reason);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
        var met = assertThrows(ConcordException.class, () -> store.put("key", VALUE));
        failing.join();
        assertSame(reason, met);
        assertEquals(1, met.getSuppressed().length);
    }

    @Test
    void aBarrierThatFailsFailsTheRead() {
        var reason = new ConcordException.Unavailable("no leader");
        engine.barrier = CompletableFuture.failedFuture(reason);
        assertSame(reason, assertThrows(ConcordException.class, () -> store.get("key")));
        var read = store.async().get("key");
        assertSame(reason, assertThrows(CompletionException.class, read::join).getCause());

        CompletableFuture<Void> later = new CompletableFuture<>();
        engine.barrier = later;
        var waiting = store.async().get("key");
        later.completeExceptionally(reason);
        assertSame(reason, assertThrows(CompletionException.class, waiting::join).getCause());
    }

    @Test
    void anUnexpectedExceptionIsABug() {
        IOException cause = new IOException("unexpected");
        engine.barrier = CompletableFuture.failedFuture(cause);
        var met = assertThrows(ConcordException.Internal.class, () -> store.get("key"));
        assertSame(cause, met.getCause());
    }

    @Test
    void anInterruptedCallerStaysInterruptedAndLearnsTheKnownOutcome() {
        interrupted(UNKNOWN, () -> store.put("key", VALUE));
        interrupted(UNKNOWN, () -> store.delete("key"));
        engine.barrier = new CompletableFuture<>();
        interrupted("interrupted while waiting", () -> store.get("key"));
    }

    @Test
    void aReadAsksForItsLevel() {
        store.get("key");
        assertEquals(Consistency.STRONG, engine.level);
        for (Consistency level : Consistency.values()) {
            store.reading(level).get("key");
            assertEquals(level, engine.level);
            store.reading(level).timeout(SHORT).async().get("key").join();
            assertEquals(level, engine.level);
        }
        Settings weaker =
                Settings.builder().set(Settings.READ_CONSISTENCY, Consistency.LEADER).build();
        store(weaker).get("key");
        assertEquals(Consistency.LEADER, engine.level);
    }

    @Test
    void aReadLooksOnlyBehindItsBarrier() {
        CompletableFuture<Void> barrier = new CompletableFuture<>();
        engine.barrier = barrier;
        CompletableFuture<Optional<Entry>> read = store.async().get("key");
        var _ = store.async().put("key", VALUE);
        machine.apply(new Position(1, 0, 0), List.of(engine.proposals.getFirst()));
        assertFalse(read.isDone());
        barrier.complete(null);
        assertEquals(Optional.of(VALUE), read.join().map(Entry::value));
    }

    private static void timesOut(String waited, String known, Executable call) {
        Throwable met = assertThrows(RuntimeException.class, call);
        Throwable failure = met instanceof CompletionException ? met.getCause() : met;
        String message =
                String.valueOf(
                        assertInstanceOf(ConcordException.Timeout.class, failure).getMessage());
        assertTrue(message.contains(waited), message);
        assertTrue(message.contains(known), message);
    }

    private static void interrupted(String known, Executable call) {
        Thread.currentThread().interrupt();
        var met = assertThrows(ConcordException.Unavailable.class, call);
        assertTrue(Thread.interrupted(), "the flag is for whoever is above");
        assertTrue(String.valueOf(met.getMessage()).contains(known), met::getMessage);
    }
}
