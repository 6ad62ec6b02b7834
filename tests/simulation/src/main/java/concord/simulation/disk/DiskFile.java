package concord.simulation.disk;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/// The methods of `RandomAccessFile` that the program uses, on a [Disk]. All others fail, because
/// the real file is closed.
public final class DiskFile extends RandomAccessFile {

    final DiskChannel channel;

    public DiskFile(File file, String mode) throws IOException {
        super(new File(System.getProperty("java.home"), "release"), "r");
        super.close();
        this.channel = new DiskChannel(file.toPath(), Set.of(StandardOpenOption.CREATE), false);
    }

    @Override
    public int read(byte[] bytes) throws IOException {
        return channel.read(ByteBuffer.wrap(bytes));
    }

    @Override
    public void write(byte[] bytes) throws IOException {
        channel.write(ByteBuffer.wrap(bytes));
    }

    @Override
    public void seek(long at) {
        channel.position(at);
    }

    @Override
    public void setLength(long size) throws IOException {
        channel.truncate(size);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
