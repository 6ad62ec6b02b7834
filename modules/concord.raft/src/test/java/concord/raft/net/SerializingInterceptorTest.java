package concord.raft.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.Test;

/// A vote waits for the append that a follower is taking in, and the new leader's append with it.
final class SerializingInterceptorTest {

    private final SerializingInterceptor requests = new SerializingInterceptor();
    private final List<String> taken = new CopyOnWriteArrayList<>();

    @Test
    void aVoteWaitsForTheAppendThatIsBeingTakenIn() throws InterruptedException {
        CountDownLatch termIsChecked = new CountDownLatch(1);
        CountDownLatch goOn = new CountDownLatch(1);
        ServerCall.Listener<Object> append =
                call(
                        RaftServerProtocolServiceGrpc.getAppendEntriesMethod(),
                        () -> {
                            termIsChecked.countDown();
                            await(goOn);
                            taken.add("append of the old leader");
                        });
        ServerCall.Listener<Object> vote =
                call(
                        RaftServerProtocolServiceGrpc.getRequestVoteMethod(),
                        () -> taken.add("vote for the new leader"));

        Thread old = Thread.ofPlatform().start(() -> append.onMessage("entries"));
        termIsChecked.await();
        Thread next = Thread.ofPlatform().start(vote::onHalfClose);
        while (next.isAlive() && next.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        goOn.countDown();
        old.join();
        next.join();

        assertEquals(List.of("append of the old leader", "vote for the new leader"), taken);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @SuppressWarnings("unchecked")
    private ServerCall.Listener<Object> call(MethodDescriptor<?, ?> method, Runnable takeIn) {
        return requests.interceptCall(
                new Call((MethodDescriptor<Object, Object>) method),
                new Metadata(),
                (_, _) ->
                        new ServerCall.Listener<>() {
                            @Override
                            public void onMessage(Object message) {
                                takeIn.run();
                            }

                            @Override
                            public void onHalfClose() {
                                takeIn.run();
                            }
                        });
    }

    private static final class Call extends ServerCall<Object, Object> {
        private final MethodDescriptor<Object, Object> method;

        Call(MethodDescriptor<Object, Object> method) {
            this.method = method;
        }

        @Override
        public MethodDescriptor<Object, Object> getMethodDescriptor() {
            return method;
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(Object message) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return false;
        }
    }
}
