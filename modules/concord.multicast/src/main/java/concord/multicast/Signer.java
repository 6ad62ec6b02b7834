package concord.multicast;

import java.util.function.LongSupplier;

/// Signs and verifies with one secret. It signs in version 1 only while it hears a holder of that
/// secret that reads nothing else, so an outsider cannot ask for the weaker signature. Not
/// thread-safe.
final class Signer {

    private final AnnouncementFormat bare;
    private final AnnouncementFormat derived;
    private final LongSupplier nanoTime;
    private long bareUntilNanos;

    Signer(String cluster, String secret, LongSupplier nanoTime) {
        this.bare = AnnouncementFormat.bare(secret);
        this.derived = AnnouncementFormat.derived(cluster, secret);
        this.nanoTime = nanoTime;
        this.bareUntilNanos = nanoTime.getAsLong();
    }

    byte[] write(Announcement announcement) {
        return (nanoTime.getAsLong() - bareUntilNanos < 0 ? bare : derived).write(announcement);
    }

    boolean isSigned(byte[] datagram) {
        return derived.isSigned(datagram) || bare.isSigned(datagram);
    }

    /// Takes note of a fresh announcement that was signed with this secret. Its version would not
    /// do: upgraded members would keep each other at version 1.
    void heard(Announcement announcement) {
        if (announcement.sequence() >= 0) {
            bareUntilNanos = nanoTime.getAsLong() + DiscoveredMembers.SILENCE.toNanos();
        }
    }
}
