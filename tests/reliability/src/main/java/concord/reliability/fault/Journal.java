package concord.reliability.fault;

/// Receives events and anomalies during faults.
public interface Journal {

    /// Records an event.
    void event(String text);

    /// Counts a fault that took effect.
    void fault(FaultKind kind);

    /// Counts a change of the members by its outcome, such as "added".
    void memberChange(String outcome);

    /// Counts something else for the summary.
    void note(String what);

    /// Records a violation.
    void anomaly(String text);
}
