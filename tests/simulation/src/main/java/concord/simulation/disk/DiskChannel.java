package concord.simulation.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/// An open file of a [Disk].
final class DiskChannel extends FileChannel {

    private final Disk disk = Disk.current();
    private final Inode file;
    private final boolean isInterruptible;
    private long position;

    /// @param isInterruptible whether an interrupt closes it, as it does a channel but not a stream
    DiskChannel(Path path, Set<? extends OpenOption> options, boolean isInterruptible)
            throws IOException {
        boolean creates =
                options.contains(StandardOpenOption.CREATE_NEW)
                        || (options.contains(StandardOpenOption.CREATE) && !disk.has(path));
        this.file = creates ? disk.create(path, false) : disk.require(path);
        this.isInterruptible = isInterruptible;
        if (options.contains(StandardOpenOption.TRUNCATE_EXISTING)) {
            disk.truncate(file, 0);
        }
        this.position = options.contains(StandardOpenOption.APPEND) ? file.size() : 0;
    }

    private void requireOpen() throws IOException {
        if (!isOpen()) {
            throw new ClosedChannelException();
        }
        if (isInterruptible && Thread.currentThread().isInterrupted()) {
            close();
            throw new ClosedByInterruptException();
        }
    }

    @Override
    public int read(ByteBuffer into, long at) throws IOException {
        if (at >= size()) {
            return -1;
        }
        int count = (int) Math.min(into.remaining(), file.size() - at);
        into.put(file.content, (int) at, count);
        return count;
    }

    @Override
    public int read(ByteBuffer into) throws IOException {
        int count = read(into, position);
        position += Math.max(0, count);
        return count;
    }

    @Override
    public long read(ByteBuffer[] into, int first, int count) throws IOException {
        return read(into[first]);
    }

    @Override
    public int write(ByteBuffer bytes, long at) throws IOException {
        requireOpen();
        return disk.write(file, (int) at, bytes);
    }

    @Override
    public int write(ByteBuffer bytes) throws IOException {
        int count = write(bytes, position);
        position += count;
        return count;
    }

    @Override
    public long write(ByteBuffer[] bytes, int first, int count) throws IOException {
        return write(bytes[first]);
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public FileChannel position(long at) {
        position = at;
        return this;
    }

    @Override
    public long size() throws IOException {
        requireOpen();
        return file.size();
    }

    @Override
    public FileChannel truncate(long size) throws IOException {
        requireOpen();
        disk.truncate(file, (int) size);
        return position(Math.min(position, size));
    }

    @Override
    public void force(boolean metadata) throws IOException {
        requireOpen();
        disk.sync(file);
        requireOpen();
    }

    @Override
    public long transferTo(long at, long count, WritableByteChannel target) throws IOException {
        return target.write(
                ByteBuffer.wrap(file.content, (int) at, (int) Math.min(count, size() - at)));
    }

    @Override
    public long transferFrom(ReadableByteChannel source, long at, long count) throws IOException {
        ByteBuffer part = ByteBuffer.allocate((int) Math.min(count, 4096));
        source.read(part);
        return write(part.flip(), at);
    }

    /// A copy, since the program maps files only to read them.
    @Override
    public MappedByteBuffer map(MapMode mode, long at, long size) {
        return (MappedByteBuffer)
                ByteBuffer.allocateDirect((int) size).put(0, file.content, (int) at, (int) size);
    }

    /// A disk has one process at a time.
    @Override
    public FileLock lock(long at, long size, boolean isShared) {
        return new FileLock(this, at, size, isShared) {
            @Override
            public boolean isValid() {
                return isOpen();
            }

            @Override
            public void release() {}
        };
    }

    @Override
    public FileLock tryLock(long at, long size, boolean isShared) {
        return lock(at, size, isShared);
    }

    @Override
    protected void implCloseChannel() {}
}
