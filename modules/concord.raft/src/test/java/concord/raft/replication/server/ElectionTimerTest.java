package concord.raft.replication.server;

import static concord.raft.replication.server.ScriptedFollower.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.impl.ElectionTimer;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Ratis leaves the timer held after a chunk that it refuses. Once that is repaired, the follower
/// gives up on a silent leader.
@Timeout(60)
@Tag("long")
class ElectionTimerTest {
    private static final LogEntryProto VOTERS = entry(1, 0, "a", "b");

    private ScriptedFollower member;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        member = new ScriptedFollower(directory, TimeDuration.ONE_SECOND);
        member.append(1, null, VOTERS);
    }

    @AfterEach
    void stop() throws IOException {
        member.close();
    }

    /// The leader sends the second chunk before it learns that the first was refused.
    @Test
    void itTimesOutAfterAChunkOutOfOrder() throws Exception {
        InstallSnapshotRequestProto.Builder second = chunk(1);
        second.getSnapshotChunkBuilder().setRequestIndex(1);
        assertThrows(IOException.class, () -> member.install(second));
        assertRepaired();
    }

    @Test
    void itTimesOutAfterAChunkOfAnEarlierTransfer() throws Exception {
        assertEquals(InstallSnapshotResult.SUCCESS, member.install(chunk(2)));
        assertEquals(InstallSnapshotResult.SNAPSHOT_EXPIRED, member.install(chunk(1)));
        assertRepaired();
    }

    private InstallSnapshotRequestProto.Builder chunk(long call) throws NoSuchAlgorithmException {
        InstallSnapshotRequestProto.Builder chunk = member.chunk(1, entry(1, 9), VOTERS, false);
        chunk.getServerRequestBuilder().setCallId(call);
        return chunk;
    }

    private void assertRepaired() throws IOException {
        assertTrue(ElectionTimer.isStopped(member.division()), "Ratis has mended this");
        ElectionTimer.repair(member.division());
        DivisionInfo info = member.division().getInfo();
        Await.until("the end of its wait for the leader", () -> info.getLeaderId() == null);
    }
}
