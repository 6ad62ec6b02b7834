package concord.raft;

import concord.core.Concord;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.ProtoUtils;

/// Loses chosen appends of one cluster until it is closed. Ratis has one injection point for the
/// whole JVM, so this class shares it between the tests that run side by side.
public final class LostAppends implements AutoCloseable {

    private static final Map<String, BiPredicate<String, AppendEntriesRequestProto>> CHOICES =
            new ConcurrentHashMap<>();

    static {
        CodeInjectionForTesting.put(
                "RaftServerImpl.appendEntries",
                (to, _, arguments) ->
                        pass(to.toString(), (AppendEntriesRequestProto) arguments[1]));
    }

    private final String cluster;

    /// @param member any member of the cluster
    /// @param isLost gets the recipient's name and the append
    public LostAppends(Concord member, BiPredicate<String, AppendEntriesRequestProto> isLost) {
        cluster = member.cluster().identity().id();
        CHOICES.put(cluster, isLost);
    }

    private static boolean pass(String to, AppendEntriesRequestProto append) {
        var group = ProtoUtils.toRaftGroupId(append.getServerRequest().getRaftGroupId());
        if (CHOICES.getOrDefault(group.getUuid().toString(), (_, _) -> false).test(to, append)) {
            throw new IllegalStateException("the test loses this message");
        }
        return false;
    }

    @Override
    public void close() {
        CHOICES.remove(cluster);
    }
}
