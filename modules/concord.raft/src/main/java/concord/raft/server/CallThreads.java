package concord.raft.server;

import concord.raft.net.AppendReceiver;
import concord.raft.net.SerializingInterceptor;
import concord.raft.peer.NetworkLoop;
import concord.raft.peer.PeerService;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;

/// Chooses the thread for each message from another member. Appends, forwarded entries and
/// questions stay on the [NetworkLoop] while nothing can make them wait. All else may block.
///
/// gRPC passes on one task of a call at a time, so its messages keep their order.
final class CallThreads implements ServerCallExecutorSupplier {

    private final Executor pool;
    private final PeerService service;
    private final AppendReceiver appends;
    private final SerializingInterceptor serializing;

    CallThreads(
            NetworkLoop loop,
            PeerService service,
            AppendReceiver appends,
            SerializingInterceptor serializing) {
        this.pool = loop.helpers();
        this.service = service;
        this.appends = appends;
        this.serializing = serializing;
    }

    @Override
    public <I, O> Executor getExecutor(ServerCall<I, O> call, Metadata headers) {
        MethodDescriptor<I, O> method = call.getMethodDescriptor();
        if (AppendReceiver.serves(method)) {
            BooleanSupplier isQuick = appends::isQuick;
            return task -> {
                if (!serializing.runIfFree(isQuick, task)) {
                    pool.execute(task);
                }
            };
        }
        BooleanSupplier isQuick = service.isQuick(method);
        return task -> {
            if (isQuick.getAsBoolean()) {
                task.run();
            } else {
                pool.execute(task);
            }
        };
    }
}
