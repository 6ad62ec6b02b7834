package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.impl.DirectLog;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.StorageImplUtils;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Ratis' log, while its thread has not finished a truncation.
@Timeout(60)
class EvictionTest {

    private static final int ENTRIES = 8;

    /// Passes the log's events on as a member does, and can hold the log's thread in a sync.
    private static final class SlowDisk extends BaseStateMachine implements DirectLog.Machine {

        final CompletableFuture<Void> held = new CompletableFuture<>();
        final CompletableFuture<Void> released = new CompletableFuture<>();
        private final LogProgress progress;

        SlowDisk(LogProgress progress) {
            this.progress = progress;
        }

        @Override
        public CompletableFuture<Void> flush(long index) {
            if (index == 2 * ENTRIES) {
                held.complete(null);
                released.join();
            }
            return progress.afterSync(index);
        }

        @Override
        public CompletableFuture<Void> truncate(long index) {
            return assertDoesNotThrow(() -> progress.beforeTruncation(index));
        }

        @Override
        public long replacedFrom() {
            return progress.replacedFrom();
        }

        @Override
        public void applyCommitted(LogEntryProto entry) {}
    }

    /// Each term begins a segment.
    private static List<LogEntryProto> entries(long from, long to, long firstTerm, int perTerm) {
        return LongStream.range(from, to)
                .mapToObj(it ->
                        LogEntryProto.newBuilder()
                                .setIndex(it)
                                .setTerm(firstTerm + it / perTerm)
                                .setConfigurationEntry(RaftConfigurationProto.getDefaultInstance())
                                .build())
                .toList();
    }

    /// The log is cut at its start, at the start of a segment, and inside one.
    @ParameterizedTest
    @ValueSource(ints = {0, 4, 5})
    void everyEntryCanBeRead(int cut, @TempDir Path directory) throws Exception {
        var properties = new RaftProperties();
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        RaftServerConfigKeys.Log.StateMachineData.setSync(properties, false);

        var id = RaftGroupMemberId.valueOf(RaftPeerId.valueOf("n1"), RaftGroupId.randomId());
        try (var storage =
                StorageImplUtils.newRaftStorage(
                        directory.toFile(),
                        RaftServerConfigKeys.storageFreeSpaceMin(properties),
                        RaftStorage.StartupOption.FORMAT,
                        RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION)) {
            storage.initialize();
            var progress = new LogProgress(null, id.getGroupId(), directory);
            var machine = new SlowDisk(progress);
            try (progress;
                    SegmentedRaftLog log =
                            SegmentedRaftLog.newBuilder()
                                    .setMemberId(id)
                                    .setStateMachine(machine)
                                    .setStorage(storage)
                                    .setProperties(properties)
                                    .build()) {
                log.open(-1, _ -> {});
                log.append(entries(0, 2 * ENTRIES, 1, 2)).forEach(CompletableFuture::join);
                log.append(entries(2 * ENTRIES, 2 * ENTRIES + 1, 1, 2));
                machine.held.join();
                List<LogEntryProto> replacing = entries(cut, ENTRIES, 100, 1);
                Method evict = SegmentedRaftLog.class.getDeclaredMethod("checkAndEvictCache");
                evict.setAccessible(true);
                try {
                    log.append(replacing);
                    evict.invoke(log);

                    for (LogEntryProto entry :
                            Stream.concat(entries(0, cut, 1, 2).stream(), replacing.stream())
                                    .toList()) {
                        assertEquals(entry, log.get(entry.getIndex()));
                    }
                } finally {
                    machine.released.complete(null);
                }
            }
        }
    }
}
