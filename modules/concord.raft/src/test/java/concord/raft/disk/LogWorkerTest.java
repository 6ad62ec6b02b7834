package concord.raft.disk;

import static concord.raft.Hidden.field;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.DataBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The build's changes to Ratis' log worker, which only reflection reaches without a race.
class LogWorkerTest {

    private final Object worker;

    @TempDir Path directory;

    LogWorkerTest() throws ReflectiveOperationException {
        var id = RaftGroupMemberId.valueOf(RaftPeerId.valueOf("n1"), RaftGroupId.randomId());
        Constructor<?> create =
                Class.forName("org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogWorker")
                        .getDeclaredConstructors()[0];
        create.setAccessible(true);
        var metrics = new SegmentedRaftLogMetrics(id);
        worker = create.newInstance(id, null, null, null, null, new RaftProperties(), metrics);
    }

    @Test
    void aSegmentThatCannotBeSyncedFailsTheTaskThatClosesIt() throws Exception {
        var segment = openSegment();
        segment.write(LogEntryProto.newBuilder().setTerm(1).build());
        ((FileChannel) field(field(segment, "out"), "fileChannel")).close();

        Logger log = Logger.getLogger(SegmentedRaftLogOutputStream.class.getName());
        log.setLevel(Level.OFF);
        try {
            Method close = method("freeSegmentedRaftLogOutputStream");
            var failure = assertThrows(InvocationTargetException.class, () -> close.invoke(worker));
            assertInstanceOf(IOException.class, failure.getCause());
        } finally {
            log.setLevel(null);
        }
    }

    @Test
    void closingQueuesATaskThatWakesTheThread() throws Exception {
        method("close").invoke(worker);
        assertEquals(1, ((DataBlockingQueue<?>) field(worker, "queue")).getNumElements());
    }

    @Test
    void anEntryMayBeLargerThanTheSmallBuffer() throws Exception {
        assertEquals(1 << 20, ((ByteBuffer) field(worker, "writeBuffer")).capacity());
        LogEntryProto.Builder large = LogEntryProto.newBuilder().setTerm(1);
        large.getStateMachineLogEntryBuilder().setLogData(ByteString.copyFrom(new byte[2 << 20]));
        try (var segment = openSegment()) {
            segment.write(large.build());
        }
        assertTrue(Files.size(directory.resolve("segment")) > 2 << 20);
    }

    @Test
    @Tag("system")
    void zerosAreWrittenInSmallPieces() throws Exception {
        long before = writeCalls();
        openSegment().close();
        assertTrue(writeCalls() - before >= (4 << 20) / (32 << 10));
    }

    @Test
    void theSizeIsReadOnlyAfterAPreallocation() throws Exception {
        Path file = directory.resolve("segment");
        LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(1);
        entry.getStateMachineLogEntryBuilder().setLogData(ByteString.copyFrom(new byte[900 << 10]));
        try (var segment = openSegment()) {
            for (int i = 0; i < 6; i++) {
                segment.write(entry.build());
            }
            assertEquals(8 << 20, Files.size(file));

            try (FileChannel other = FileChannel.open(file, StandardOpenOption.WRITE)) {
                other.truncate(0);
            }
            segment.write(LogEntryProto.newBuilder().setTerm(1).build());
            assertEquals(0, Files.size(file));
        }
    }

    private static long writeCalls() throws IOException {
        return Long.parseLong(
                Files.readString(Path.of("/proc/thread-self/io"))
                        .replaceAll("(?s).*syscw: (\\d+).*", "$1"));
    }

    private SegmentedRaftLogOutputStream openSegment() throws ReflectiveOperationException {
        method("allocateSegmentedRaftLogOutputStream", File.class, boolean.class)
                .invoke(worker, directory.resolve("segment").toFile(), false);
        return (SegmentedRaftLogOutputStream) field(worker, "out");
    }

    private Method method(String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = worker.getClass().getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }
}
