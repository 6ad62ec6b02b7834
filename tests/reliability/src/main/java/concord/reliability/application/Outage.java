package concord.reliability.application;

import java.time.Duration;
import java.util.Locale;

/// The faults that applications meet. Each leaves a healthy majority that they can reach.
public enum Outage {
    CUT_OFF("a member loses its peers, but not its clients"),
    UNREACHABLE("a member keeps its peers, but the packets of its clients are dropped"),
    KILL("a member is killed"),
    PAUSE("a member is paused"),
    FORGET_PEERS("a member's connections to its peers are forgotten in silence; new ones work"),
    FORGET("all connections of clients are forgotten in silence; new ones work"),
    FORGET_IDLE("connections of clients and of members are forgotten after 3 idle seconds"),
    GOAWAY("nginx ends each connection of a client after 20 requests"),
    RESET("the connections of clients are reset every 2 seconds"),
    SLOW_CLIENTS("the clients share 1 Mbit/s"),
    SLOW_PEERS("each member sends 2 Mbit/s to its peers");

    private final String meaning;

    Outage(String meaning) {
        this.meaning = meaning;
    }

    /// Returns a short description.
    public String meaning() {
        return meaning;
    }

    /// Whether it hits one member. The others leave all members healthy, and so excuse no exception
    /// from an `acquire`.
    boolean hasVictim() {
        return compareTo(FORGET_PEERS) <= 0;
    }

    /// How long it lasts at least: longer than a lock, unless every connection is told of its end.
    Duration length() {
        return (this == GOAWAY || this == RESET ? Times.IDLE : Times.TTL).plusSeconds(3);
    }

    /// Returns the name used on the command line and in reports.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
