package concord.raft.recovery;

import concord.core.ClusterSettings;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.log.QueuedLogger;
import concord.core.spi.Surroundings;
import concord.raft.bootstrap.Waiting;
import concord.raft.disk.DataDirectory;
import concord.raft.disk.DirectoryState;
import concord.raft.disk.SetAside;
import concord.raft.message.ClusterId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The autopilot's way back for a member with a bad directory: while the others have a majority,
/// and so all data, the member sets its files aside and joins as a new one.
///
/// A cluster of the same name that was recovered or formed anew may lack this member's writes, so
/// only the cluster of its log counts, and only once that has committed as much as this member.
public final class FreshStart {

    /// Long enough for members that start together to elect a leader.
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private FreshStart() {}

    /// Returns whether the files were set aside.
    ///
    /// @param settings those of a new member
    /// @param state that of the directory, which the caller has locked
    public static boolean prepare(
            Settings settings,
            DataDirectory directory,
            DirectoryState state,
            ConcordException refusal,
            Surroundings surroundings)
            throws IOException {
        String name = settings.get(Settings.CLUSTER_NAME);
        List<String> own = state.logs().stream().map(ClusterId::toString).toList();
        String why = String.valueOf(refusal.getMessage());
        Duration timeout = settings.get(ClusterSettings.OPEN_TIMEOUT);
        long limitNanos =
                (timeout.isZero() || timeout.compareTo(LIMIT) > 0 ? LIMIT : timeout).toNanos();
        long begun = System.nanoTime();
        Waiting waiting = new Waiting(Duration.ZERO);
        boolean hasMajority =
                new OtherMembers(settings, surroundings, List.of())
                        .awaitMajority(
                                it ->
                                        it.name().equals(name)
                                                && it.health().committed() >= state.committed()
                                                && (own.isEmpty() || own.contains(it.cluster())),
                                () -> {
                                    waiting.say(
                                            "Waiting for a majority of cluster "
                                                    + name
                                                    + ", to join it as a new member, since "
                                                    + why);
                                    return System.nanoTime() - begun < limitNanos;
                                });
        if (hasMajority) {
            directory.requireLocked();
            Path place = SetAside.move(state.root(), why);
            QueuedLogger.named("concord.raft")
                    .log(
                            System.Logger.Level.WARNING,
                            "This member has set its files aside in {0}, and joins as a new member. Delete them once you know the cause: {1}",
                            place,
                            why);
        }
        return hasMajority;
    }
}
