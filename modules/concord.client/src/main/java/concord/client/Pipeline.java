package concord.client;

import concord.client.policy.Lane;
import concord.client.policy.Repeat;
import concord.core.ConcordException;
import concord.core.request.Callbacks;
import concord.core.spi.TraceContext;
import concord.proto.v1.KvGrpc;
import concord.proto.v1.PipelineRequest;
import concord.proto.v1.PipelineResponse.Answer;
import concord.proto.v1.SessionGrpc;
import concord.proto.v1.TxnRequest;
import concord.proto.v1.TxnResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Sends one thread's asynchronous writes in batches, one batch at a time. The writes of a batch
/// have consecutive numbers in one lane, so the cluster applies them in order.
final class Pipeline {

    /// A transaction that waits for its answer.
    ///
    /// @param onlyReads if so, it gets no ticket, and is alone in its batch
    /// @param trace that of the thread that has made the write
    record Write(
            TxnRequest txn,
            boolean onlyReads,
            Budget budget,
            TraceContext trace,
            CompletableFuture<TxnResponse> answer) {}

    /// Writes whose timeouts end within this part of a timeout end together. Otherwise each of them
    /// would cause another attempt during an outage.
    private static final int TIMEOUT_PARTS = 8;

    private final Calls calls;
    private final Session session;
    private final Lane lane;
    private final Consumer<Write> onEnd;
    private final Callbacks callbacks;

    /// The writes of the current batch that have not ended.
    private final Deque<Write> unanswered = new ArrayDeque<>();

    /// @param onEnd runs for each write that has ended, without waiting for any callback
    Pipeline(Calls calls, Session session, Lane lane, Consumer<Write> onEnd, Callbacks callbacks) {
        this.calls = calls;
        this.session = session;
        this.lane = lane;
        this.onEnd = onEnd;
        this.callbacks = callbacks;
    }

    /// Returns when each write has its result or its failure.
    ///
    /// @param batch writes with the same timeout, in the order in which they were made
    void send(List<Write> batch) {
        unanswered.addAll(batch);
        while (!unanswered.isEmpty()) {
            try {
                end(unanswered.getFirst().trace.during(this::sendUnanswered));
            } catch (ConcordException e) {
                fail(e);
            } catch (Throwable e) {
                do {
                    abandonFirst(e);
                } while (!unanswered.isEmpty());
            }
        }
    }

    /// Returns the answer to the write that is then the first. Those before it have ended.
    private Answer sendUnanswered() {
        Write first = unanswered.getFirst();

        if (first.onlyReads) {
            TxnResponse read =
                    calls.ask(KvGrpc.getTxnMethod(), first.txn, Repeat.READ, first.budget);
            return Answer.newBuilder().setResult(read).build();
        }
        return session.send(lane, unanswered::size, budget(), this::attempt);
    }

    private Budget budget() {
        Budget first = unanswered.getFirst().budget;
        long spread = first.timeoutNanos() / TIMEOUT_PARTS;
        Budget last = first;
        for (Write write : unanswered) {
            if (write.budget.startNanos() - first.startNanos() <= spread) {
                last = write.budget;
            }
        }
        return last;
    }

    /// Ends all writes but the last, and returns the answer to that one.
    private Answer attempt(Exchange exchange) {
        var responses = exchange.start(SessionGrpc.getPipelineMethod(), request(), lane.ticket());
        while (true) {
            for (Answer answer : responses.required().getAnswersList()) {
                lane.answered(answer.getSerializedSize());
                if (unanswered.size() == 1) {
                    return answer;
                }
                end(answer);
            }
        }
    }

    private PipelineRequest request() {
        var request = PipelineRequest.newBuilder();
        TraceContext ofCall = unanswered.getFirst().trace;
        for (Write write : unanswered) {
            var sent = request.addWritesBuilder().setTxn(write.txn);
            if (!write.trace.equals(ofCall)) {
                sent.setTraceparent(write.trace.traceparent());
            }
        }
        return request.build();
    }

    private void end(Answer answer) {
        if (answer.hasFailure()) {
            failFirst(Failures.of(answer.getFailure()));
        } else {
            Write write = removeFirst();
            callbacks.execute(() -> write.answer.complete(answer.getResult()));
        }
    }

    /// Fails the first write, and those behind it for which another attempt is of no use. What the
    /// failure says of the first write holds for them too, since they are applied only after it.
    private void fail(ConcordException failure) {
        failFirst(failure);
        boolean isUnanswered =
                failure instanceof ConcordException.Timeout
                        || failure instanceof ConcordException.Unavailable;
        while (isUnanswered
                && !unanswered.isEmpty()
                && (unanswered.getFirst().budget.leftNanos() <= 0 || lane.isLost())) {
            abandonFirst(failure);
        }
    }

    /// Fails the first write without another attempt.
    private void abandonFirst(Throwable failure) {
        if (lane.isNumbered()) {
            lane.abandoned();
        }
        failFirst(failure);
    }

    private void failFirst(Throwable failure) {
        Write write = removeFirst();
        callbacks.execute(() -> write.answer.completeExceptionally(failure));
    }

    private Write removeFirst() {
        onEnd.accept(unanswered.getFirst());
        return unanswered.removeFirst();
    }
}
