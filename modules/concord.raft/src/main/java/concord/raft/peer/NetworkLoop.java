package concord.raft.peer;

import concord.core.log.QueuedLogger;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.Epoll;
import org.apache.ratis.thirdparty.io.netty.channel.epoll.EpollEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;
import org.apache.ratis.util.NettyUtils;

/// The one thread that serves all of a member's connections to the others.
///
/// Replication and read rounds run on it too, so that a message is handled where it arrives, and
/// their state needs no lock. Its tasks must not block, and must not run an application's code.
public final class NetworkLoop implements Executor, AutoCloseable {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");
    private static final long CLOSE_SECONDS = 5;

    private final EventLoopGroup group;
    private final ThreadPoolExecutor helpers =
            new ThreadPoolExecutor(
                    0,
                    Integer.MAX_VALUE,
                    1,
                    TimeUnit.SECONDS,
                    new SynchronousQueue<>(),
                    Thread.ofPlatform().daemon().name("concord-peer").factory(),
                    new ThreadPoolExecutor.DiscardPolicy());

    NetworkLoop() {
        ThreadFactory thread = new DefaultThreadFactory("concord-net", true);
        this.group =
                Epoll.isAvailable()
                        ? new EpollEventLoopGroup(1, thread)
                        : new NioEventLoopGroup(1, thread);
    }

    /// The threads for requests that may block.
    public Executor helpers() {
        return helpers;
    }

    /// Makes a server use this thread.
    public void serve(NettyServerBuilder server) {
        server.bossEventLoopGroup(group)
                .workerEventLoopGroup(group)
                .channelType(NettyUtils.getServerChannelClass(group));
    }

    void connect(NettyChannelBuilder client) {
        client.eventLoopGroup(group).channelType(NettyUtils.getSocketChannelClass(group));
    }

    /// Runs a task after the current one, or drops it if the member is closed.
    @Override
    public void execute(Runnable task) {
        try {
            group.execute(task);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.TRACE, "the member is closed", e);
        }
    }

    /// Runs a task later, or drops it if the member is closed by then.
    ///
    /// @return cancels the task
    public Runnable schedule(Runnable task, long nanos) {
        try {
            Future<?> scheduled = group.schedule(task, nanos, TimeUnit.NANOSECONDS);
            return () -> scheduled.cancel(false);
        } catch (RejectedExecutionException e) {
            return () -> {};
        }
    }

    /// Runs the queued tasks and ends the thread. The helpers end first, since they reply through
    /// it.
    @Override
    public void close() {
        helpers.shutdown();
        try {
            helpers.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        group.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
