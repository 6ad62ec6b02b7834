package concord.web.http;

import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.file.OpenFiles;
import concord.core.hold.Layout;
import concord.core.hold.WaitingRoom;
import concord.core.spi.Surroundings;
import concord.web.http.connection.ConnectionLimiter;

/// What HTTP and gRPC share about the queues of locks and elections.
public final class Queues {

    private Queues() {}

    /// Returns a room for the waiting calls of one protocol. Each may occupy a connection, so they
    /// get at most a quarter of those.
    public static WaitingRoom room(Settings settings) {
        int connections = settings.get(ConnectionLimiter.CONNECTIONS_MAX);
        long open =
                Math.min(
                        ConnectionLimiter.limit(connections, true),
                        OpenFiles.limit().orElse(Long.MAX_VALUE) / 3);
        return new WaitingRoom((int) Math.max(1, open / 4), Surroundings.REAL::nanoTime);
    }

    /// Returns the prefix of a queue's keys.
    ///
    /// @throws ConcordException.InvalidRequest if the name is empty
    public static String prefix(Layout kind, String name) {
        if (name.isEmpty()) {
            throw new ConcordException.InvalidRequest("give the name of a lock or an election");
        }
        return kind.queue(name);
    }
}
