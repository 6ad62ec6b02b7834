package concord.reliability.agent;

/// A bug that the agent injects, to prove that the checkers would detect it.
enum Fault {
    /// None.
    NONE,
    /// Strong reads skip the read barrier.
    NO_BARRIER,
    /// Expiry uses the wall clock of the serving member.
    WALL_CLOCK_EXPIRY,
    /// Locking a lost lock again succeeds.
    BLIND_REENTRY
}
