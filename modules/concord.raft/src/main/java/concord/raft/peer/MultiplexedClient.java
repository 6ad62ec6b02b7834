package concord.raft.peer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/// Short requests to one member, all on one stream. A gRPC call for each would cost several times
/// as much in headers, timers and threads.
///
/// A question is a [Request] whose content is the number of the [PeerCall] (1 byte), its own number
/// (8) and that call's content. An answer is the number, [#ANSWERED] or [#REFUSED], and the reply
/// or the reason.
final class MultiplexedClient {

    static final byte ANSWERED = 0;
    static final byte REFUSED = 1;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Question(
            PeerCall call,
            byte[] content,
            Duration limit,
            long deadline,
            CompletableFuture<byte[]> answer) {}

    private final Connection connection;
    private final NetworkLoop loop;
    private final UnaryOperator<byte[]> toRequest;
    private final AtomicLong numbers = new AtomicLong();
    private final Map<Long, Question> open = new ConcurrentHashMap<>();
    private volatile long session;

    // Confined to the loop.
    private Connection.@Nullable Stream<byte[]> stream;
    private long sessions;
    private long heardNanos;

    private @Nullable Runnable timer;
    private long timerDeadline;

    /// @param toRequest wraps content in an encoded [Request]
    MultiplexedClient(Connection connection, NetworkLoop loop, UnaryOperator<byte[]> toRequest) {
        this.connection = connection;
        this.loop = loop;
        this.toRequest = toRequest;
    }

    /// See [Links#session].
    long session() {
        return session;
    }

    CompletableFuture<byte[]> ask(PeerCall call, byte[] content, Duration limit) {
        long number = numbers.incrementAndGet();
        long deadline = System.nanoTime() + limit.toNanos();
        Question question = new Question(call, content, limit, deadline, new CompletableFuture<>());
        open.put(number, question);
        loop.execute(() -> send(number, question));
        return question.answer;
    }

    private void send(long number, Question question) {

        if (stream == null) {
            sessions++;
            heardNanos = System.nanoTime();
            stream =
                    connection.open(
                            PeerCall.QUESTIONS.method(),
                            new Metadata(),
                            this::answered,
                            this::ended);
        }
        stream.send(
                toRequest.apply(
                        ByteBuffer.allocate(1 + Long.BYTES + question.content.length)
                                .put(question.call.number())
                                .putLong(number)
                                .put(question.content)
                                .array()));
        watch(question.deadline);
    }

    private void answered(byte[] message) {
        session = sessions;
        heardNanos = System.nanoTime();
        ByteBuffer in = ByteBuffer.wrap(message);
        long number = in.getLong();
        boolean isRefused = in.get() == REFUSED;
        byte[] reply = Arrays.copyOfRange(message, in.position(), message.length);
        if (isRefused) {
            String why = new String(reply, StandardCharsets.UTF_8);
            fail(number, Status.UNAVAILABLE.withDescription(why));
            return;
        }
        Question question = open.remove(number);
        if (question != null) {
            question.answer.complete(reply);
        }
    }

    private void ended(Status status) {
        stream = null;
        session = 0;
        failAll(status);
    }

    /// One timer serves all questions, and is not reset when they are answered.
    private void watch(long deadline) {
        if (timer == null || deadline - timerDeadline < 0) {
            if (timer != null) {
                timer.run();
            }
            timerDeadline = deadline;
            timer = loop.schedule(this::expire, deadline - System.nanoTime());
        }
    }

    private void expire() {
        timer = null;
        long now = System.nanoTime();
        boolean isLate = false;
        for (Map.Entry<Long, Question> each : Map.copyOf(open).entrySet()) {
            Question question = each.getValue();
            if (now - question.deadline < 0) {
                watch(question.deadline);
            } else {
                isLate = true;
                String why = "no answer within " + question.limit.toMillis() + " ms";
                fail(each.getKey(), Status.DEADLINE_EXCEEDED.withDescription(why));
            }
        }
        if (isLate && stream != null && now - heardNanos > Connection.SILENCE_NANOS) {
            stream.close();
            connection.renew();
            ended(Status.UNAVAILABLE.withDescription("no answer for a second"));
        }
    }

    private void fail(long number, Status status) {
        Question question = open.remove(number);
        if (question != null) {
            question.answer.completeExceptionally(connection.failure(status));
        }
    }

    private void failAll(Status status) {
        List.copyOf(open.keySet()).forEach(number -> fail(number, status));
    }

    /// Fails the questions that the loop has dropped at its end.
    void abandon() {
        failAll(Status.UNAVAILABLE.withDescription("this member is closed"));
    }
}
