package concord.simulation.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.FileLock;
import java.nio.channels.NonReadableChannelException;
import java.nio.channels.NonWritableChannelException;
import java.util.concurrent.Future;

/// The channel that a standalone member opens for its `force`, which no interrupt ends.
final class SyncChannel extends AsynchronousFileChannel {

    private final DiskChannel file;

    SyncChannel(DiskChannel file) {
        this.file = file;
    }

    @Override
    public void force(boolean metadata) throws IOException {
        file.force(metadata);
    }

    @Override
    public boolean isOpen() {
        return file.isOpen();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    @Override
    public long size() throws IOException {
        return file.size();
    }

    @Override
    public AsynchronousFileChannel truncate(long size) {
        throw new NonWritableChannelException();
    }

    @Override
    public <A> void lock(
            long at,
            long size,
            boolean isShared,
            A attachment,
            CompletionHandler<FileLock, ? super A> then) {
        throw new NonWritableChannelException();
    }

    @Override
    public Future<FileLock> lock(long at, long size, boolean isShared) {
        throw new NonWritableChannelException();
    }

    @Override
    public FileLock tryLock(long at, long size, boolean isShared) {
        throw new NonWritableChannelException();
    }

    @Override
    public <A> void read(
            ByteBuffer into, long at, A attachment, CompletionHandler<Integer, ? super A> then) {
        throw new NonReadableChannelException();
    }

    @Override
    public Future<Integer> read(ByteBuffer into, long at) {
        throw new NonReadableChannelException();
    }

    @Override
    public <A> void write(
            ByteBuffer bytes, long at, A attachment, CompletionHandler<Integer, ? super A> then) {
        throw new NonWritableChannelException();
    }

    @Override
    public Future<Integer> write(ByteBuffer bytes, long at) {
        throw new NonWritableChannelException();
    }
}
