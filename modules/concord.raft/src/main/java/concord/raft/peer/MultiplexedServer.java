package concord.raft.peer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.apache.ratis.thirdparty.io.grpc.stub.ServerCallStreamObserver;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;

/// The server side of a [MultiplexedClient].
final class MultiplexedServer implements StreamObserver<byte[]> {

    private static final List<PeerCall> CALLS = List.of(PeerCall.values());

    private final PeerService.Handler handler;
    private final StreamObserver<byte[]> back;
    private boolean ended;

    MultiplexedServer(PeerService.Handler handler, StreamObserver<byte[]> back) {
        this.handler = handler;
        this.back = back;
        if (back instanceof ServerCallStreamObserver<?> call) {
            call.setOnCancelHandler(this::end); // or a late answer would throw
        }
    }

    @Override
    public void onNext(byte[] message) {
        Request question = Request.read(message);
        ByteBuffer in = ByteBuffer.wrap(question.content());
        int call = Byte.toUnsignedInt(in.get());
        long number = in.getLong();
        byte[] content = Arrays.copyOfRange(question.content(), in.position(), in.limit());
        try {
            Request request = new Request(question.from(), question.cluster(), content);
            handler.answer(CALLS.get(call), request)
                    .whenComplete((reply, failure) -> {
                        if (failure == null) {
                            send(number, MultiplexedClient.ANSWERED, reply);
                        } else {
                            refuse(number, failure);
                        }
                    });
        } catch (RuntimeException e) {
            refuse(number, e);
        }
    }

    private void refuse(long number, Throwable failure) {
        byte[] why = PeerService.reason(failure).getBytes(StandardCharsets.UTF_8);
        send(number, MultiplexedClient.REFUSED, why);
    }

    private synchronized void send(long number, byte outcome, byte[] reply) {
        if (!ended) {
            back.onNext(
                    ByteBuffer.allocate(Long.BYTES + 1 + reply.length)
                            .putLong(number)
                            .put(outcome)
                            .put(reply)
                            .array());
        }
    }

    private synchronized void end() {
        ended = true;
    }

    @Override
    public void onError(Throwable failure) {
        end();
    }

    @Override
    public void onCompleted() {
        end();
        back.onCompleted();
    }
}
