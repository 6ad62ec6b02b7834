package concord.raft.peer;

import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;

/// Reports the members that request votes, which shows that they do not hear a leader.
public final class VoteRequestInterceptor implements ServerInterceptor {

    private final Consumer<String> heard;

    /// @param heard receives each candidate's name; must not block
    public VoteRequestInterceptor(Consumer<String> heard) {
        this.heard = heard;
    }

    @Override
    public <I, O> ServerCall.Listener<I> interceptCall(
            ServerCall<I, O> call, Metadata headers, ServerCallHandler<I, O> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(I message) {
                if (message instanceof RequestVoteRequestProto vote) {
                    heard.accept(RaftHeader.from(vote.getServerRequest()));
                }
                super.onMessage(message);
            }
        };
    }
}
