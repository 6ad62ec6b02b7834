package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.util.DataBlockingQueue;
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
        method("allocateSegmentedRaftLogOutputStream", File.class, boolean.class)
                .invoke(worker, directory.resolve("segment").toFile(), false);
        var segment = (SegmentedRaftLogOutputStream) field(worker, "out");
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

    private Method method(String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = worker.getClass().getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }

    private static Object field(Object of, String name) throws ReflectiveOperationException {
        Field field = of.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(of);
    }
}
