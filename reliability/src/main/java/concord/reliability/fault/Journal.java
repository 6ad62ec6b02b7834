package concord.reliability.fault;

/// Receives events and anomalies during faults.
public interface Journal {

    /// Records an event.
    void event(String text);

    /// Records a violation.
    void anomaly(String text);
}
