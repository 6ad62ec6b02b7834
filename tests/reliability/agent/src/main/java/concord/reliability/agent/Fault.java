package concord.reliability.agent;

/// A bug that the agent injects, to prove that the checkers would detect it.
enum Fault {
    /// None.
    NONE,
    /// Strong reads skip the read barrier.
    NO_BARRIER
}
