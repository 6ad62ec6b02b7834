package concord.reliability.application;

import java.time.Duration;

/// The pace of the applications.
final class Times {

    /// The TTL of all locks and leases.
    static final Duration TTL = Duration.ofSeconds(15);

    /// The pause of the idle client, and of the quiet feed.
    static final Duration IDLE = Duration.ofSeconds(5);

    /// So long that a waiter which misses its turn is not rescued by giving up.
    static final Duration PATIENCE = Duration.ofMinutes(1);

    /// How long a shared recipe is held, and the pause between plain calls.
    static final Duration SHORT = Duration.ofMillis(200);

    /// The pause between the steps of most works.
    static final Duration PAUSE = Duration.ofSeconds(1);

    private Times() {}
}
