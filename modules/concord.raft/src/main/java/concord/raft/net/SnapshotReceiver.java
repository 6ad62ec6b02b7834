package concord.raft.net;

import concord.core.log.QueuedLogger;
import concord.core.value.DiskReserve;
import concord.raft.disk.ReceivedSnapshots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/// Keeps at most one incoming snapshot on the disk, and only if it fits. Ratis writes each transfer
/// to a new directory, and deletes none that breaks.
public final class SnapshotReceiver implements ServerInterceptor {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");
    private static final long WARN_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final String METHOD =
            RaftServerProtocolServiceGrpc.getInstallSnapshotMethod().getFullMethodName();

    private final Path groups;
    private final DiskReserve reserve;

    /// Keeps a deletion apart from Ratis' handling of a chunk, and guards the fields below.
    private final ReentrantLock lock = new ReentrantLock();

    private long newest;
    private long quietUntilNanos = System.nanoTime();

    /// @param groups the directory of Ratis' groups
    public SnapshotReceiver(Path groups, DiskReserve reserve) {
        this.groups = groups;
        this.reserve = reserve;
    }

    @Override
    public <I, O> ServerCall.Listener<I> interceptCall(
            ServerCall<I, O> call, Metadata headers, ServerCallHandler<I, O> next) {
        ServerCall.Listener<I> ratis = next.startCall(call, headers);
        return METHOD.equals(call.getMethodDescriptor().getFullMethodName())
                ? new Transfer<>(call, ratis)
                : ratis;
    }

    private void warn(String message) {
        if (System.nanoTime() - quietUntilNanos >= 0) {
            quietUntilNanos = System.nanoTime() + WARN_AGAIN_NANOS;
            LOG.log(Level.WARNING, message);
        }
    }

    private final class Transfer<I> extends SimpleForwardingServerCallListener<I> {

        private final ServerCall<I, ?> call;
        private @Nullable ReceivedSnapshots files;
        private long number;
        private boolean isRefused;

        Transfer(ServerCall<I, ?> call, ServerCall.Listener<I> ratis) {
            super(ratis);
            this.call = call;
        }

        @Override
        public void onMessage(I message) {
            lock.lock();
            try {
                if (files == null && message instanceof InstallSnapshotRequestProto first) {
                    begin(first);
                }
                if (number != newest && !isRefused) {
                    refuse("a later transfer has begun");
                }
                if (!isRefused) {
                    super.onMessage(message);
                }
            } finally {
                lock.unlock();
            }
        }

        private void begin(InstallSnapshotRequestProto first) {
            RaftGroupId id = RaftGroupId.valueOf(first.getServerRequest().getRaftGroupId().getId());
            files = new ReceivedSnapshots(groups.resolve(id.getUuid().toString()));
            number = ++newest;
            deleteRemains();
            long bytes = first.getSnapshotChunk().getTotalSize();
            try {
                reserve.require(groups, bytes + reserve.lastBytes(), "or enlarge the disk");
            } catch (IOException e) {
                String why =
                        "Member %s has no room for a snapshot of %s bytes, so it cannot catch up: %s."
                                .formatted(
                                        first.getServerRequest().getReplyId().toStringUtf8(),
                                        bytes,
                                        e.getMessage());
                warn(why);
                refuse(why);
            }
        }

        private void refuse(String why) {
            isRefused = true;
            call.close(Status.ABORTED.withDescription(why), new Metadata());
        }

        private void deleteRemains() {
            lock.lock();
            try {
                if (files != null && number == newest) {
                    files.abandon();
                }
            } catch (IOException | UncheckedIOException e) {
                LOG.log(Level.DEBUG, "the remains of a snapshot stay until the next transfer", e);
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void onHalfClose() {
            if (!isRefused) {
                super.onHalfClose();
            }
        }

        @Override
        public void onCancel() {
            deleteRemains();
            super.onCancel();
        }

        @Override
        public void onComplete() {
            deleteRemains();
            super.onComplete();
        }
    }
}
