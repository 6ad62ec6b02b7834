package concord.multicast;

import java.lang.System.Logger.Level;

/// The outcome of receiving a datagram.
enum Verdict {
    /// From a member of this cluster; its endpoint is known now.
    ACCEPTED(Level.OFF, "accepted"),

    /// This member's own announcement, looped back.
    OWN(Level.OFF, "sent by this member"),

    /// Other traffic on the same port, or a later version.
    MALFORMED(Level.DEBUG, "malformed or not of version " + AnnouncementFormat.VERSION),

    /// Another cluster may use the same group.
    OTHER_CLUSTER(Level.DEBUG, "from other clusters"),

    /// Networks occasionally duplicate datagrams, so this alone is not suspicious.
    REPLAYED(Level.DEBUG, "already received"),

    /// The sender has a different secret, or none.
    FORGED(Level.WARNING, "with a wrong signature: is cluster.secret the same on all members?"),

    /// Excessive clock skew, or an old recording.
    OUTSIDE_WINDOW(
            Level.WARNING,
            "sent more than "
                    + AnnouncementReceiver.WINDOW.toSeconds()
                    + " s before or after now: synchronize the clocks of all members with NTP"),

    /// Two members with the same id would be mistaken for one.
    SAME_ID(Level.WARNING, "from another member with the same node.id: give every member its own");

    private final Level level;
    private final String meaning;

    Verdict(Level level, String meaning) {
        this.level = level;
        this.meaning = meaning;
    }

    /// The log level; OFF is not logged.
    Level level() {
        return level;
    }

    /// The text that follows the count in the log summary.
    String meaning() {
        return meaning;
    }
}
