package concord.raft;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.raft.cluster.Endpoint;
import concord.raft.peer.Links;
import concord.raft.wire.PeerCall;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A caller from outside the cluster gets only a handshake, and a part in formation.
@Tag("long")
class StrangerTest {

    @Test
    void allOtherQuestionsAreRefused(@TempDir Path directory) {
        try (TestCluster cluster = TestCluster.of(3).start(directory);
                Links stranger = new Links("n2", () -> "another", null, 1 << 20)) {
            stranger.tolerate(Await.PATIENCE);
            Endpoint member = Endpoint.parse("address", cluster.address("n1"));
            for (PeerCall call : PeerCall.values()) {
                if (!call.isStream() && call != PeerCall.HELLO && call != PeerCall.FORM) {
                    var answer = stranger.ask(member, call, new byte[0], Await.PATIENCE);
                    String why = assertThrows(CompletionException.class, answer::join).toString();
                    assertTrue(why.endsWith("n2 in another"), call + ": " + why);
                }
            }
        }
    }
}
