package concord.reliability.application;

import concord.reliability.fault.Journal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// What the applications of one lap have in common, outside the store.
final class Shared {

    /// The start of all names and keys of this lap.
    final String prefix;

    final Progress progress = new Progress(System::nanoTime);
    final long startNanos = System.nanoTime();

    /// It changes several times a second.
    final Feed busy;

    /// It leaves the connections of its watchers idle.
    final Feed quiet;

    final AtomicLong additionsSent = new AtomicLong();
    final AtomicLong additionsAcknowledged = new AtomicLong();
    final AtomicLong admissions = new AtomicLong();

    /// The last barrier at which each application has arrived.
    final Map<Way, Long> arrivals = new ConcurrentHashMap<>();

    private final Map<String, Room> rooms = new ConcurrentHashMap<>();
    private final Journal journal;
    private volatile String phase = "start";

    Shared(String prefix, Feed busy, Feed quiet, Journal journal) {
        this.prefix = prefix;
        this.busy = busy;
        this.quiet = quiet;
        this.journal = journal;
    }

    /// Returns the start of the names that only one application uses.
    String prefix(Way way) {
        return prefix + way + "/";
    }

    /// Names what happens from now on, for the anomalies.
    void begin(Outage outage) {
        phase = outage.toString();
    }

    Room room(String name, int seats) {
        return rooms.computeIfAbsent(name, _ -> new Room(seats, it -> anomaly(name + ": " + it)));
    }

    void anomaly(String text) {
        journal.anomaly(phase + ", " + text);
    }
}
